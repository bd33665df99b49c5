import type { AuditStore } from '../../audit/audit.store.ts';
import { THE_SERVICE } from '../../kernel/actor.ts';
import { sha256 } from '../../platform/crypto/digest.ts';
import type { Database, Transaction } from '../../platform/database/database.ts';
import type { TestKind } from '../rules/jobs/proof.ts';

interface Subject {
  readonly arbiterId: string;
  readonly jobKind: TestKind;
}

/** The audit events of proofs that run one after the other on an arbiter: one before the first, and one after the last. */
export class ProofSeries implements AsyncDisposable {
  private readonly serials: string[] = [];
  private passed = 0;
  private commands = 0;

  constructor(
    private readonly database: Database,
    private readonly audit: AuditStore,
    private readonly subject: Subject,
  ) {}

  /** No host is changed before the audit log has the intent (invariant 22). */
  async announce(tx: Transaction): Promise<void> {
    if (this.serials.length > 0) return;
    await this.audit.record(tx, THE_SERVICE, null, { kind: 'proofs.started', data: { ...this.subject } });
  }

  /** Call it once the proof's row is committed. */
  countStarted(serial: string): void {
    this.serials.push(serial);
  }

  countEnded(hasPassed: boolean, commands: number): void {
    this.passed += Number(hasPassed);
    this.commands += commands;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const { subject, serials, passed, commands } = this;
    if (serials.length === 0) return;
    const serialsSha256 = sha256(serials.map((serial) => `${serial}\n`).join(''));
    const data = { ...subject, total: serials.length, passed, commands, serialsSha256 };
    await this.database.write((tx) => this.audit.record(tx, THE_SERVICE, null, { kind: 'proofs.ended', data }));
  }
}
