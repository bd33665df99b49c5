import { command } from './actions.ts';
import { quoteScript, fromScript, type Declarations } from './declaration.ts';

/** `names` are clusters, and nodes that are in none yet. */
type OldAddresses = { readonly addresses: readonly string[]; readonly names: readonly string[]; readonly more: number };

const tunnelsOff = (): string => 'Nodes cannot connect, because the tunnel server is off.';

export const TUNNELS = {
  tunnels_off: {
    message: tunnelsOff,
    refusal: tunnelsOff,
    remedy:
      'Set `UMPIRE_TUNNEL_ADDRESS` to the name at which nodes reach Umpire: with `sudo umpire set` on its server, or in the environment of its container.',
    see: ['how-to/routers.md#connect-through-a-tunnel'],
  },
  tunnel_in_use: {
    refusal: () => 'A node is reached through this tunnel.',
    remedy: 'Delete the node, or give it another route. Its tunnel is then deleted too.',
  },
  tunnel_keys_not_proven: {
    script: quoteScript,
    remedy:
      'The node trusts the same keys as before. See why it cannot connect with `ssh -v -F /etc/umpire-tunnel/ssh_config umpire` there, then run `umpire tunnels replace-keys` again.',
    see: ['how-to/routers.md#replace-the-keys-of-the-tunnel-server'],
  },
  tunnel_keys_not_written: fromScript(
    'Make `/etc/umpire-tunnel` on the node writable, then run `umpire tunnels replace-keys` again.',
  ),
  tunnels_use_old_address: {
    message: (_subject: string, { addresses, names, more }: OldAddresses) =>
      `These still connect to ${addresses.join(' or ')}, which is no longer the address of the tunnel server: ${names.join(', ')}${more > 0 ? ` and ${more} more` : ''}.`,
    remedy: 'Keep the old address working until they have moved. Each node tests the new one first.',
    action: command('tunnels', 'move'),
    see: ['how-to/routers.md#change-the-name-or-the-port'],
  },
  tunnel_address_not_proven: {
    script: quoteScript,
    remedy:
      'The node still uses the old address. Check that its site resolves the new name and lets the port out, then run `umpire tunnels move` again.',
    see: ['how-to/routers.md#change-the-name-or-the-port'],
  },
  tunnel_address_not_written: fromScript(
    'Make `/etc/umpire-tunnel` on the node writable, then run `umpire tunnels move` again. If its files were edited, give it a new invitation command with `umpire invite --cluster`.',
  ),
  tunnel_keys_still_needed: {
    refusal: () => 'A node or an invitation that you have not named still needs the old keys of the tunnel server.',
    remedy: 'Run `umpire tunnels replace-keys --force` again. It lists them, and asks.',
    see: ['how-to/routers.md#replace-the-keys-of-the-tunnel-server'],
  },
} satisfies Declarations;
