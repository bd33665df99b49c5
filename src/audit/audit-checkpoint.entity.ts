import { count, id, instant, table, text, word, type Row } from '../platform/database/table.ts';

/** The key that signs the log's checkpoints: one row, created at the first start. */
export const AuditLogKeyRow = table('audit_log_key', {
  /** Always the same value, so that there can be no second row. */
  key: word<'this'>().primary(),
  /** The log's name and the first line of each checkpoint: `umpire/<UUID>`. */
  origin: word(),
  /** The 32 bytes of the Ed25519 key, in base64. */
  publicKey: word(),
  sealedPrivateKey: text(),
  createdAt: instant(),
});
export type AuditLogKeyRow = Row<typeof AuditLogKeyRow>;

/** A stored checkpoint: the signed state of the log at one size. */
export const AuditCheckpointRow = table('audit_checkpoints', {
  id: id().primary(),
  /** How many events it covers. */
  size: count().indexed({ unique: true }),
  /** The root hash of the tree at that size, in base64. */
  rootHash: word(),
  /** A signed note in the format of C2SP tlog-checkpoint. */
  text: text(),
  createdAt: instant().indexed({ name: 'audit_checkpoints_by_begin' }),
  /** When it was written to `UMPIRE_AUDIT_CHECKPOINT_DIR`; null if it was not, or no directory is configured. */
  filedAt: instant().nullable().indexed(),
});
export type AuditCheckpointRow = Row<typeof AuditCheckpointRow>;
