import { quoteScript, type Declarations } from './declaration.ts';

const SEE = ['how-to/routers.md#only-port-443'];

interface InUse {
  port: number;
  clusters: readonly string[];
}

export const REDIRECTS = {
  redirect_planned: {
    message: (_subject: string, { port, sources }: { port: number; sources: readonly string[] }) =>
      `Port ${port} will lead to this qnetd from ${sources.join(', ')}. A site that gets another address loses its vote until you declare that one.`,
    remedy: 'Nothing to do: this says from where the port will lead to the qnetd.',
  },
  redirect_needs_sources: {
    message: () => "Use --from to list the fixed addresses from which the customer's nodes reach the arbiter.",
    remedy: 'The arbiter tells customers on one port apart by their addresses. Declare the fixed ones with `--from`.',
    see: SEE,
  },
  redirect_port_taken: {
    script: quoteScript,
    message: (subject: string, { address, port, program }: { address: string; port: number; program: string }) =>
      `On "${subject}", the program "${program}" already has port ${port} of ${address}. If Umpire runs on that host, that is its tunnel server. Give the host a second address and bind the program to it (for Umpire, with UMPIRE_TUNNEL_LISTEN), or use another arbiter.`,
    remedy:
      'One port of one address cannot serve both the vote and another program, such as the tunnel server. Bind that program to a second address of the host, or use another arbiter.',
    see: SEE,
  },
  redirect_source_taken: {
    message: (subject: string, { source, port }: { source: string; port: number }) =>
      `On "${subject}", connections from ${source} already lead to another customer's qnetd, on port ${port}.`,
    remedy:
      'Two customers behind one address cannot share a port. Give one of them another `--port`, or another arbiter.',
    see: SEE,
  },
  redirect_misses_node: {
    message: (_subject: string, { cluster, address }: { cluster: string; address: string }) =>
      `A node of "${cluster}" connects from ${address}, which would not be redirected. If that address is fixed, add it to --from.`,
    remedy:
      'All clusters of the customer on this arbiter get the port. Add the address to `--from` if it is fixed, and otherwise move that cluster to another arbiter.',
    see: SEE,
  },
  redirect_in_use: {
    message: (_subject: string, { port, clusters }: InUse) =>
      `The redirect of port ${port} stays, because these clusters may still dial it: ${clusters.join(', ')}. With the redirect switched off, run "umpire reconcile" for each, and repeat this.`,
    remedy: 'Switch the redirect off with `--off`, run `umpire reconcile` for each cluster, and repeat the command.',
    see: SEE,
  },
  clusters_use_old_port: {
    message: (_subject: string, { port, clusters }: InUse) =>
      `These clusters keep dialling port ${port} until you run "umpire reconcile" for each: ${clusters.join(', ')}.`,
    remedy: 'Run `umpire reconcile` for each cluster of the customer on this arbiter.',
    see: SEE,
  },
} satisfies Declarations;
