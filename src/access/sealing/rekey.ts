import { Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import type { AuditEvent } from '../../audit/rules/event.ts';
import { type Finding, error, warning } from '../../kernel/finding.ts';
import { Keyring, reseal } from '../../platform/crypto/sealing.ts';
import { Database } from '../../platform/database/database.ts';
import type { Caller } from '../../kernel/caller.ts';
import { conflict, forbidden } from '../../kernel/refusal.ts';
import { SealedStore, type SealedColumn, type SealedText } from './sealed.store.ts';
import type { Rekeyed, Sealing, SealingKeyState } from './sealing.schema.ts';
import { SharedKeys } from './shared-keys.ts';

/** Few enough that no other writer waits long: sealing them takes less than a millisecond, their commit one fsync. */
const TEXTS_AT_ONCE = 50;
/** Only this many are listed; `unreadable` counts all. */
const MAX_FINDINGS = 20;

interface Progress {
  resealed: number;
  unreadable: number;
  findings: Finding[];
}

/**
 * Seals every stored secret with the first key of the file, while the service runs. Each sealed text names its key, so after an
 * interruption a new run continues with the rest.
 */
@Injectable()
export class Rekey {
  constructor(
    private readonly database: Database,
    private readonly store: SealedStore,
    private readonly keyring: Keyring,
    private readonly shared: SharedKeys,
    private readonly audit: AuditStore,
  ) {}

  /** @throws a problem, with nothing changed: 403 for a customer's token, `kek_file_unusable`, `kek_not_everywhere` */
  async run(caller: Caller): Promise<Rekeyed> {
    if (caller.scope.kind === 'customer')
      throw forbidden('forbidden', { detail: 'A customer’s token cannot change the sealing of all secrets.' });
    const refreshed = this.keyring.refresh();
    if (!refreshed.ok)
      throw conflict('kek_file_unusable', { cause: refreshed.findings[0]?.message }).withFindings(refreshed.findings);
    await this.requireEverywhere(this.keyring.current.id);
    const before = await this.state();
    await this.record(caller, { kind: 'sealing.rekey-begun', data: { keyId: before.keyId, left: leftOf(before) } });
    const resealed: Record<string, number> = {};
    let unreadable = 0;
    const findings: Finding[] = [];
    for (const column of this.store.columns(this.database.read)) {
      const done = await this.rekey(column);
      resealed[`${column.table}.${column.column}`] = done.resealed;
      unreadable += done.unreadable;
      findings.push(...done.findings);
    }
    const after = await this.state();
    const counts = { resealed, unreadable, left: leftOf(after) };
    await this.record(caller, { kind: 'sealing.rekeyed', data: { keyId: after.keyId, ...counts } });
    return { ...after, findings: [...after.findings, ...findings.slice(0, MAX_FINDINGS)], resealed, unreadable };
  }

  /** Lists the key-encryption keys, and how many stored secrets need each. */
  async state(): Promise<Sealing> {
    const { findings } = this.keyring.refresh();
    const sealedBy = await this.store.byKey(this.database.read);
    const ids = new Set([...this.keyring.all.map(({ id }) => id), ...sealedBy.keys()]);
    const keys = [...ids].map((id) => ({ id, role: this.roleOf(id), sealed: sealedBy.get(id) ?? 0 }));
    return { keyId: this.keyring.current.id, keys, findings: [...findings, ...keys.flatMap(findingsOf)] };
  }

  private roleOf(id: string): SealingKeyState['role'] {
    if (id === this.keyring.current.id) return 'seals';
    if (this.keyring.find(id) === null) return 'missing';
    return this.keyring.isForgotten(id) ? 'forgotten' : 'opens';
  }

  private async requireEverywhere(keyId: string): Promise<void> {
    const lacking = await this.shared.lacking(keyId);
    if (lacking.length > 0) throw conflict('kek_not_everywhere', { hosts: lacking.join(', '), keyId });
  }

  private async rekey(column: SealedColumn): Promise<Progress> {
    const progress: Progress = { resealed: 0, unreadable: 0, findings: [] };
    for (;;) {
      const batch = { skipped: progress.unreadable, limit: TEXTS_AT_ONCE };
      const texts = await this.store.notSealedWith(this.database.read, column, this.keyring.current.id, batch);
      if (texts.length === 0) return progress;
      await this.replace(column, texts, progress);
    }
  }

  private async replace(column: SealedColumn, texts: readonly SealedText[], progress: Progress): Promise<void> {
    const renewed: (readonly [SealedText, string])[] = [];
    for (const text of texts) {
      const again = reseal(text.sealed, text.place, this.keyring);
      if (again.ok) renewed.push([text, again.value]);
      else {
        progress.unreadable += 1;
        progress.findings.push(...again.findings.slice(0, MAX_FINDINGS - progress.findings.length));
      }
    }
    await this.database.write(async (tx) => {
      for (const [text, again] of renewed)
        if (await this.store.replace(tx, column, text, again)) progress.resealed += 1;
    });
  }

  private async record({ actor }: Caller, event: AuditEvent): Promise<void> {
    await this.database.write((tx) => this.audit.record(tx, actor, null, event));
  }
}

/** How many secrets are not sealed with the current key. */
const leftOf = ({ keyId, keys }: Sealing): number =>
  keys.filter(({ id }) => id !== keyId).reduce((sum, { sealed }) => sum + sealed, 0);

const findingsOf = ({ id, role, sealed }: SealingKeyState): readonly Finding[] => {
  if (sealed === 0 || role === 'seals') return [];
  const params = { keyId: id, sealed };
  switch (role) {
    case 'opens':
      return [warning('kek_still_needed', 'kek', params)];
    case 'forgotten':
      return [error('kek_forgotten', 'kek', params)];
    case 'missing':
      return [error('kek_missing', 'kek', params)];
  }
};
