import { Injectable } from '@nestjs/common';
import { checkpointBody, signedNote, type TreeHead } from './rules/signed-note.ts';
import { ed25519Pem } from '../platform/crypto/ed25519.ts';
import { Database } from '../platform/database/database.ts';
import { AuditTreeStore } from './audit-tree.store.ts';
import { CheckpointsStore } from './checkpoints.store.ts';
import { damaged, foundDamaged } from './damaged.ts';
import { LogKey } from './log-key.ts';
import { CheckpointFiles } from './checkpoint-files.ts';

/** A checkpoint with its text, a signed note. */
export interface SignedHead extends TreeHead {
  readonly text: string;
}

/** A signature by the log's key for something other than a checkpoint. */
export interface DetachedSignature {
  /** In base64. */
  readonly signature: string;
  /** Eight hexadecimal digits, as in the signatures of checkpoints. */
  readonly keyId: string;
  /** SubjectPublicKeyInfo in PEM. */
  readonly publicKey: string;
}

/** Signs the state of the audit log, and documents made from it. */
@Injectable()
export class AuditCheckpoints {
  /** The newest checkpoint that this process has signed. */
  private last: SignedHead | null = null;

  constructor(
    private readonly database: Database,
    private readonly tree: AuditTreeStore,
    private readonly checkpoints: CheckpointsStore,
    private readonly files: CheckpointFiles,
    private readonly key: LogKey,
  ) {}

  /** A checkpoint over all events on record, signed now. @throws a problem as `at` does */
  async current(): Promise<SignedHead> {
    return this.at(await this.tree.size(this.database.read));
  }

  /**
   * The checkpoint for a size. Its text is always the same.
   * @param size at most the size of the log
   * @throws a problem, and signs nothing: `audit_log_damaged` if the log contradicts its newest checkpoints or a row was changed; 503 if
   * the directory for checkpoints cannot be read
   */
  async at(size: number): Promise<SignedHead> {
    const { damage } = await this.tree.rechecked(this.database.read);
    if (damage !== null) throw foundDamaged(damage);
    // A log must not sign a checkpoint that is inconsistent with one that it signed before (C2SP tlog-checkpoint).
    const kept = await this.checkpoints.newest(this.database.read);
    if (kept) await this.verify(kept);
    // Somebody who rewrites the log can also delete its stored checkpoints, but not the following two.
    const filed = await this.files.newest();
    // Its signature is not compared, because it may be by a key that was lost since.
    if (filed) await this.verify({ ...filed, text: null }, `${filed.name} in UMPIRE_AUDIT_CHECKPOINT_DIR`);
    if (this.last) await this.verify(this.last, 'the newest checkpoint that this process has signed');
    const head = await this.signed(size);
    if (size > (this.last?.size ?? 0)) this.last = head;
    return head;
  }

  /**
   * Checks a known checkpoint against the log by signing it again. Ed25519 signatures are deterministic, so the result must be identical.
   * @param name what to call the checkpoint in an error
   * @throws a problem: `audit_log_damaged`
   */
  async verify(
    known: Pick<TreeHead, 'size' | 'rootHash'> & { readonly text: string | null },
    name = 'its checkpoint',
  ): Promise<void> {
    const size = await this.tree.size(this.database.read);
    if (size < known.size) throw damaged(`it has ${size} events, but ${name} covers ${known.size}`);
    const { rootHash, text } = await this.signed(known.size);
    if (rootHash !== known.rootHash || text !== (known.text ?? text))
      throw damaged(`its first ${known.size} events do not match ${name}`);
  }

  private async signed(size: number): Promise<SignedHead> {
    const rootHash = (await this.tree.head(this.database.read, { from: 0, to: size })).toBase64();
    const { name: origin } = await this.key.verifier();
    const head = { origin, size, rootHash };
    const body = checkpointBody(head);
    const { signature, verifier } = await this.key.sign(Buffer.from(body));
    return { ...head, text: signedNote(body, verifier, signature) };
  }

  /**
   * Signs anything but a checkpoint.
   * @throws if the bytes begin like a checkpoint of this log, because the result would be a valid checkpoint
   */
  async sign(bytes: Uint8Array): Promise<DetachedSignature> {
    const { name: origin } = await this.key.verifier();
    const head = Buffer.from(bytes.subarray(0, Buffer.byteLength(`${origin}\n`))).toString();
    if (head === `${origin}\n`) throw new Error('refusing to sign bytes that begin like a checkpoint');
    const { signature, verifier } = await this.key.sign(bytes);
    return { signature: signature.toBase64(), keyId: verifier.id, publicKey: ed25519Pem(verifier.publicKey) };
  }
}
