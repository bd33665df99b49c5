import { count, id, instant, table, word, type Row } from '../../platform/database/table.ts';

/** An SSH server that forwards the service's connections to hosts behind it. It is always reached directly. */
export const JumpHost = table('jump_hosts', {
  id: id().primary(),
  name: word(),
  /** The customer whose nodes it leads to; null if it leads to arbiters. */
  customerId: id().nullable().indexed(),
  address: word(),
  sshPort: count(),
  credentialId: id(),
  hostKeyId: id(),
  version: count(),
  createdAt: instant(),
});
export type JumpHost = Row<typeof JumpHost>;
