import { Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import type { Actor } from '../../kernel/actor.ts';
import type { Caller } from '../../kernel/caller.ts';
import { requireMatch } from '../../kernel/expected-version.ts';
import { withIsoTimes } from '../../kernel/iso-times.ts';
import { conflict, notFound, unprocessable, type Refusal } from '../../kernel/refusal.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { Clock } from '../../kernel/time.ts';
import { randomUUIDv7 } from '../../platform/crypto/random.ts';
import { inspectPublicKey } from '../../platform/crypto/ssh-keygen.ts';
import { Database, type Transaction } from '../../platform/database/database.ts';
import { HostsStore } from '../hosts/hosts.store.ts';
import { CloseWindows } from './close-windows.ts';
import type { Signer } from './permit.entity.ts';
import type { NewSigner } from './permits.schema.ts';
import { PermitsStore } from './permits.store.ts';
import { Permits } from './permits.ts';
import { allOpenWindows } from './rules/windows.ts';

/** No options and no certificates: the line goes into a file in which they would have a meaning. */
const PUBLIC_KEY =
  /^((?:ssh-ed25519|ssh-rsa|ecdsa-sha2-nistp\d{3}|sk-(?:ssh-ed25519|ecdsa-sha2-nistp256)@openssh\.com) [A-Za-z0-9+/]+={0,2})(?: .*)?$/;
const MIN_RSA_BITS = 2_048;
/** A signer never changes. */
const VERSION = 1;

export const presentSigner = (signer: Signer) => ({ ...withIsoTimes(signer, 'createdAt'), version: VERSION });

const refuseKey = (flaw: string): Refusal => unprocessable('signer_key_refused', { flaw });

const readKey = async (line: string): Promise<Pick<Signer, 'publicKey' | 'fingerprint'>> => {
  const publicKey = PUBLIC_KEY.exec(line)?.[1];
  const facts = publicKey && (await inspectPublicKey(publicKey));
  if (!publicKey || !facts) throw refuseKey('is not one public SSH key of the type Ed25519, ECDSA or RSA');
  if (publicKey.startsWith('ssh-rsa ') && facts.bits < MIN_RSA_BITS) throw refuseKey('is too short');
  return { publicKey, fingerprint: facts.fingerprint };
};

/** The service's list of signers. A node gets it from a `restrict` job, in a window that one of its present signers has opened. */
@Injectable()
export class Signers {
  constructor(
    private readonly database: Database,
    private readonly store: PermitsStore,
    private readonly hosts: HostsStore,
    private readonly permits: Permits,
    private readonly closeWindows: CloseWindows,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  async add({ actor, newResourceId }: Caller, { name, publicKey }: NewSigner): Promise<Signer> {
    const key = await readKey(publicKey);
    const { fingerprint } = key;
    return this.database.write(async (tx) => {
      const same = (await this.store.holdSigners(tx)).find((one) => one.fingerprint === fingerprint);
      if (same?.id === newResourceId) return same;
      if (same) throw conflict('signer_exists', same);
      if ((await this.hosts.heldAmong(tx, [key])).length > 0)
        throw refuseKey('is one with which Umpire logs in, so anyone with access to the server could sign with it');
      const signer = { id: newResourceId ?? randomUUIDv7(), name, ...key, createdAt: this.clock.now() };
      await this.store.insertSigner(tx, signer);
      const data = { signerId: signer.id, name, fingerprint };
      await this.audit.record(tx, actor, null, { kind: 'signer.added', data });
      return signer;
    });
  }

  /** Also closes the windows that this signer has opened. */
  async remove({ actor }: Caller, id: string, ifMatch: string | undefined): Promise<void> {
    await this.database.write(async (tx) => {
      const signer = (await this.store.holdSigners(tx)).find((one) => one.id === id);
      if (!signer) throw notFound('signer');
      requireMatch(ifMatch, VERSION);
      const { routine } = await this.permits.stored(tx);
      const hasSigned = routine?.signerFingerprint === signer.fingerprint;
      if (hasSigned && (await this.store.restrictedClusters(tx, EVERYTHING)).length > 0)
        throw conflict('signer_in_use', signer);
      await this.delete(tx, actor, signer);
    });
  }

  /** Also ends all that this signer has signed. The caller holds the signers. */
  async delete(tx: Transaction, actor: Actor, { id, name, fingerprint }: Signer): Promise<void> {
    const { routine, windows } = await this.permits.stored(tx);
    if (routine?.signerFingerprint === fingerprint) await this.store.deleteRoutine(tx);
    for (const window of allOpenWindows(windows, this.clock.now()))
      if (window.signerFingerprint === fingerprint) await this.closeWindows.one(tx, actor, window);
    await this.store.deleteSigner(tx, id);
    await this.audit.record(tx, actor, null, { kind: 'signer.removed', data: { signerId: id, name, fingerprint } });
    tx.afterCommit(() => this.permits.forget());
  }
}
