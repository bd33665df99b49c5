import { Injectable, type OnModuleInit } from '@nestjs/common';
import { fromBase64 } from './rules/base64.ts';
import { verifierKey, type VerifierKey } from './rules/signed-note.ts';
import { Clock, type Instant } from '../kernel/time.ts';
import { sha256Bytes } from '../platform/crypto/digest.ts';
import { generateEd25519, signEd25519 } from '../platform/crypto/ed25519.ts';
import { Keyring, seal, unseal } from '../platform/crypto/sealing.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import type { Secret } from '../platform/crypto/secret.ts';
import { retryIfDuplicate } from '../platform/database/constraint.ts';
import { Database } from '../platform/database/database.ts';
import { conflict } from '../kernel/refusal.ts';
import type { AuditLogKeyRow } from './audit-checkpoint.entity.ts';
import { CheckpointsStore } from './checkpoints.store.ts';

const PLACE = { table: 'audit_log_key', column: 'sealed_private_key', id: 'this' };

/** The log's name and Ed25519 key. It is created at the first start, stored sealed, and shared by all processes of the database. */
@Injectable()
export class LogKey implements OnModuleInit {
  constructor(
    private readonly database: Database,
    private readonly store: CheckpointsStore,
    private readonly keyring: Keyring,
    private readonly clock: Clock,
  ) {}

  async onModuleInit(): Promise<void> {
    await this.row();
  }

  /** The public key. Its name is also the name of the log. */
  async verifier(): Promise<VerifierKey> {
    return verifierOf(await this.row());
  }

  async madeAt(): Promise<number> {
    return (await this.row()).createdAt;
  }

  /** @throws a problem: `audit_key_closed`, with the reason as a finding */
  async sign(bytes: Uint8Array): Promise<{ readonly signature: Uint8Array; readonly verifier: VerifierKey }> {
    const row = await this.row();
    const opened = unseal(row.sealedPrivateKey, PLACE, this.keyring);
    if (!opened.ok) throw conflict('audit_key_closed').withFindings(opened.findings);
    return { signature: signEd25519(opened.value, bytes), verifier: verifierOf(row) };
  }

  /** Not cached, because the key may have been sealed again in the meantime. */
  private row(): Promise<AuditLogKeyRow> {
    return retryIfDuplicate(async () => (await this.store.findKey(this.database.read)) ?? this.create());
  }

  private async create(): Promise<AuditLogKeyRow> {
    const { row } = generateLogKey(`umpire/${randomUUIDv7()}`, this.keyring, this.clock.now());
    await this.database.write((tx) => this.store.insertKey(tx, row));
    return row;
  }
}

export const generateLogKey = (
  origin: string,
  keyring: Keyring,
  createdAt: Instant,
): { readonly row: AuditLogKeyRow; readonly privateKeyPem: Secret } => {
  const { privateKeyPem, publicKey } = generateEd25519();
  const sealedPrivateKey = seal(privateKeyPem, PLACE, keyring);
  return { row: { key: 'this', origin, publicKey: publicKey.toBase64(), sealedPrivateKey, createdAt }, privateKeyPem };
};

export const verifierOf = ({ origin, publicKey }: AuditLogKeyRow): VerifierKey =>
  verifierKey(sha256Bytes, origin, fromBase64(publicKey) ?? new Uint8Array());
