import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { ServerCertificates } from '../changes/steps/former-hosts/server-certificates.ts';
import { RecordReplacement } from '../inventory/arbiters/record-replacement.ts';
import type { HostReplacement } from '../inventory/arbiters/rules/former-host.ts';
import type { Caller } from '../kernel/caller.ts';
import type { Transaction } from '../platform/database/database.ts';
import { ArbiterTestsStore } from './arbiter-tests.store.ts';
import type { Service } from './plan-replacement.ts';

/** Records what the old host of an arbiter leaves behind, and forgets what was only true of that host. */
@Injectable()
export class RecordSuccession {
  constructor(
    private readonly replacement: RecordReplacement,
    private readonly servers: ServerCertificates,
    private readonly tests: ArbiterTestsStore,
    private readonly audit: AuditStore,
  ) {}

  /** @param replacement null if the machine stays the same */
  async run(
    tx: Transaction,
    { actor }: Caller,
    { arbiter: { id: arbiterId, name, address, credentialId }, instances }: Service,
    replacement: HostReplacement | null,
    oldHostIsOff = false,
  ): Promise<void> {
    // The old host may have died after an earlier request, which wanted to stop it.
    if (oldHostIsOff) await this.replacement.confirmOff(tx, arbiterId);
    if (replacement) {
      await this.replacement.run(tx, arbiterId, replacement);
      for (const instance of instances) await this.servers.discardUnconfirmed(tx, instance);
      const data = { arbiterId, name, address, credentialId };
      if (replacement.old.stopAt) await this.audit.record(tx, actor, null, { kind: 'arbiter.stop-ordered', data });
    }
    await this.tests.forget(tx, instances);
  }
}
