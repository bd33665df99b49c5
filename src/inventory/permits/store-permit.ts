import { Injectable, Logger } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import { ROUTINE_DIGESTS } from '../../corosync/scripts.ts';
import { CustomersStore } from '../../customers/customers.store.ts';
import { THE_SERVICE, type Actor } from '../../kernel/actor.ts';
import type { Caller } from '../../kernel/caller.ts';
import type { Permit, SignedPermit } from '../../kernel/permit.ts';
import { notFound, unprocessable } from '../../kernel/refusal.ts';
import { Clock, isoOrNull } from '../../kernel/time.ts';
import { randomUUIDv7 } from '../../platform/crypto/random.ts';
import { verifyPermit } from '../../platform/crypto/ssh-keygen.ts';
import { Database, type Transaction } from '../../platform/database/database.ts';
import { Installation } from '../hosts/installation.ts';
import type { PermitRow, Signer } from './permit.entity.ts';
import { PermitsStore } from './permits.store.ts';
import { Permits } from './permits.ts';
import { customerIdOf, isLaterRoutine, refusalOfPermit } from './rules/stored-permits.ts';
import { parsePermit } from './rules/parse-permit.ts';
import { signersFile } from './rules/restriction.ts';

/** The gates do not rely on these checks. They tell the signer at once what a node would refuse later, and keep the audit log true. */
@Injectable()
export class StorePermit {
  private readonly log = new Logger('permits');
  /** All nodes show the same permit with each reading. If it cannot be adopted, its signature is checked only once. */
  private lastChecked = '';

  constructor(
    private readonly database: Database,
    private readonly store: PermitsStore,
    private readonly permits: Permits,
    private readonly customers: CustomersStore,
    private readonly installation: Installation,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /** A repeated request returns what the first one has stored. */
  async run(caller: Caller, signed: SignedPermit): Promise<PermitRow> {
    const permit = parsePermit(signed.text);
    if (!permit) throw unprocessable('permit_invalid', { flaw: 'is not written as the umpire command writes it' });
    const fingerprint = await verifyPermit(signed, signersFile(await this.permits.signers()));
    const installation = await this.installation.id();
    return this.database.write(async (tx) => {
      const signer = (await this.store.holdSigners(tx)).find((one) => one.fingerprint === fingerprint);
      if (!signer) throw unprocessable('permit_not_signed');
      const earlier = (await this.store.permits(tx)).find(
        (row) => row.text === signed.text && row.signerFingerprint === fingerprint && row.closedAt === null,
      );
      if (earlier) return earlier;
      const stored = await this.permits.stored(tx);
      const now = this.clock.now();
      const refusal = refusalOfPermit(permit, { installation, scripts: ROUTINE_DIGESTS, stored, now });
      if (refusal) throw refusal;
      return this.insert(tx, caller.actor, rowOf(permit, signed, signer));
    });
  }

  /**
   * After a rollback, the nodes have a later allow-list than the restored database, and refuse the scripts that it does not list. With
   * that permit on record, the service asks for a signature. A failure is only logged, so that it costs no reading.
   * @param file as the gate stores it: the signature, then the text
   */
  async adopt(file: string): Promise<void> {
    const [, signature = '', text = ''] = /^([A-Za-z0-9+/=]{1,4000})\n(.{1,20000})$/s.exec(file) ?? [];
    const permit = parsePermit(text);
    if (!permit || !isLaterRoutine(permit, await this.permits.recent(), this.clock.now())) return;
    await this.storeLater(permit, { text, signature }).catch((thrown: unknown) => {
      this.lastChecked = '';
      this.log.error(thrown);
    });
  }

  private async storeLater(permit: Permit, signed: SignedPermit): Promise<void> {
    const signers = signersFile(await this.permits.signers());
    const question = [signers, signed.signature, signed.text].join('\n');
    if (question === this.lastChecked) return;
    this.lastChecked = question;
    if (permit.installation !== (await this.installation.id())) return;
    const fingerprint = await verifyPermit(signed, signers);
    await this.database.write(async (tx) => {
      const signer = (await this.store.holdSigners(tx)).find((one) => one.fingerprint === fingerprint);
      if (signer && isLaterRoutine(permit, await this.permits.stored(tx), this.clock.now()))
        await this.insert(tx, THE_SERVICE, rowOf(permit, signed, signer));
    });
  }

  private async insert(tx: Transaction, actor: Actor, row: PermitRow): Promise<PermitRow> {
    const { id: permitId, customerId, signerName: signer, signerFingerprint: fingerprint } = row;
    if (customerId !== null && !(await this.customers.hold(tx, customerId))) throw notFound('customer');
    if (row.kind === 'routine') await this.store.deleteRoutine(tx);
    await this.store.insertPermit(tx, row);
    await this.audit.record(tx, actor, customerId, {
      kind: row.kind === 'routine' ? 'routine-scripts.signed' : 'access-window.opened',
      data: { permitId, signer, fingerprint, until: isoOrNull(row.endsAt) },
    });
    tx.afterCommit(() => this.permits.forget());
    return row;
  }
}

const rowOf = (permit: Permit, { text, signature }: SignedPermit, signer: Signer): PermitRow => ({
  id: randomUUIDv7(),
  kind: permit.kind,
  customerId: customerIdOf(permit),
  text,
  signature,
  signerName: signer.name,
  signerFingerprint: signer.fingerprint,
  issuedAt: permit.issuedAt,
  endsAt: permit.kind === 'window' ? permit.until : null,
  closedAt: null,
});
