import type { Permit } from '../../kernel/permit.ts';
import { id, instant, table, text, word, type Row } from '../../platform/database/table.ts';

/** A person whose SSH key may sign permits. A node learns of a change only through a `restrict` job. */
export const Signer = table('signers', {
  id: id().primary(),
  name: word(),
  /** `SHA256:…`, as ssh-keygen prints it. */
  fingerprint: word().indexed({ unique: true }),
  /** The type and the key, without a comment. */
  publicKey: text(),
  createdAt: instant(),
});
export type Signer = Row<typeof Signer>;

/** The newest allow-list, and the windows of the last days. A window for all is closed for one customer by a closed copy of it. */
export const PermitRow = table('permits', {
  id: id().primary(),
  kind: word<Permit['kind']>(),
  /** Null for a window for all customers, and for the allow-list. */
  customerId: id().nullable(),
  text: text(),
  signature: text(),
  signerName: word(),
  signerFingerprint: word(),
  issuedAt: instant(),
  /** Null for the allow-list. */
  endsAt: instant().nullable(),
  closedAt: instant().nullable(),
});
export type PermitRow = Row<typeof PermitRow>;
