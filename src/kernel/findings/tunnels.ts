import type { Declarations } from './declaration.ts';

export const TUNNELS = {
  tunnels_off: {
    refusal: () => 'Nodes cannot call in, because the tunnel server is off.',
    remedy: 'Set `UMPIRE_TUNNEL_ADDRESS` to the name at which nodes reach Umpire, and restart it.',
    see: ['how-to/routers.md#let-nodes-call-in'],
  },
  tunnel_in_use: {
    refusal: () => 'A node is reached through this tunnel.',
    remedy: 'Delete the node, or give it another route. Its tunnel is then deleted too.',
  },
} satisfies Declarations;
