import { Injectable } from '@nestjs/common';
import { RegularBackups } from '../backups/regular-backups.ts';
import { HostWork } from '../changes/engine/hosts/host-work.ts';
import { SCRIPTS } from '../corosync/scripts.ts';
import { ArbiterTestsStore } from '../failover/arbiter-tests.store.ts';
import { OwnStandby } from '../failover/own-standby.ts';
import { StandbyCopiesStore } from '../failover/standby-copies.store.ts';
import { TestArbiters } from '../failover/test-arbiters.ts';
import type { Arbiter } from '../inventory/arbiters/arbiter.entity.ts';
import { hostFailure } from '../inventory/hosts/host-session.ts';
import { Installation } from '../inventory/hosts/installation.ts';
import type { Caller } from '../kernel/caller.ts';
import { error } from '../kernel/finding.ts';
import { refused } from '../kernel/refusal.ts';
import { Clock, MINUTE_MS } from '../kernel/time.ts';
import { Database } from '../platform/database/database.ts';
import { VERSION } from '../platform/version.ts';
import type { NewStandby } from './standby.schema.ts';
import { UpdateCopy } from './update-copy.ts';

/** It includes a look into the database there. */
const SET_UP_MS = 5 * MINUTE_MS;

/** Turns the Umpire on another host into a stopped copy of this one. `UpdateCopy` then fills and tests it. */
@Injectable()
export class BeginCopy {
  constructor(
    private readonly database: Database,
    private readonly own: OwnStandby,
    private readonly installation: Installation,
    private readonly work: HostWork,
    private readonly backups: RegularBackups,
    private readonly copies: StandbyCopiesStore,
    private readonly results: ArbiterTestsStore,
    private readonly update: UpdateCopy,
    private readonly tests: TestArbiters,
    private readonly clock: Clock,
  ) {}

  async stopUmpireOn(asked: Omit<NewStandby, 'copiesKey'>, arbiter: Arbiter): Promise<void> {
    const { address, sshPort, via = null, credentialId, hostKeyFingerprint: confirmedKey } = asked;
    const host = { id: arbiter.id, hostKeyId: arbiter.hostKeyId, address, sshPort, via, credentialId, confirmedKey };
    const isFormer = (await this.own.qnetdsOf(arbiter)).some(({ formerHosts }) =>
      formerHosts.some(({ kind, hostKey }) => kind === 'taken-over' && hostKey === confirmedKey),
    );
    const args = [VERSION, await this.installation.id(), await this.own.serverId(arbiter), isFormer ? 'yes' : 'no'];
    const said = await this.work
      .together('standby', arbiter.id, [host], (sessionOf) =>
        sessionOf(host).change(SCRIPTS.becomeCopy, { args, timeoutMs: SET_UP_MS }),
      )
      .catch((thrown: unknown) => {
        throw refused([hostFailure(thrown)]);
      });
    if (said === null) throw refused([error('standby_copy_failed', address, { detail: 'it was interrupted.' })]);
  }

  /** Makes the first backup that knows the standby, and has everything copied and tested at once. */
  async request(caller: Caller, arbiter: Arbiter, standby: Arbiter, copiesKey: boolean): Promise<void> {
    const requestedAt = this.clock.now();
    await this.backups.request(caller);
    const untested = { hasKey: false, backupAt: null, tested: null, testedAt: null, finding: null };
    const qnetds = await this.own.qnetdsOf(arbiter);
    await this.database.write(async (tx) => {
      await this.copies.replace(tx, { standbyId: standby.id, copiesKey, requestedAt, ...untested });
      await this.results.forgetFailedCopies(tx, qnetds);
    });
    this.update.wake();
    this.tests.wake();
  }
}
