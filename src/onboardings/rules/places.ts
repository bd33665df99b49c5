import type { SshEndpoint } from '../../inventory/hosts/rules/ssh-endpoint.ts';

/** As in a discovery, the jump host of the first node also serves the others. */
export const placesOf = (nodes: readonly SshEndpoint[] = []): Required<SshEndpoint>[] =>
  nodes.map(({ address, sshPort, via = nodes[0]?.via ?? null }) => ({ address, sshPort, via }));
