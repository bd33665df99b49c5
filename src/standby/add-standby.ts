import { isIP } from 'node:net';
import { Inject, Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { RegularBackups } from '../backups/regular-backups.ts';
import { HostWork } from '../changes/engine/hosts/host-work.ts';
import { requireProvider } from '../changes/freeze/freeze-switch.ts';
import { FreezeStore } from '../changes/freeze/freeze.store.ts';
import { refusedByFreeze } from '../changes/freeze/service-frozen.ts';
import { SCRIPTS } from '../corosync/scripts.ts';
import { ArbiterTestsStore } from '../failover/arbiter-tests.store.ts';
import { OwnStandby } from '../failover/own-standby.ts';
import { StandbyCopiesStore } from '../failover/standby-copies.store.ts';
import { TestArbiters } from '../failover/test-arbiters.ts';
import type { Arbiter } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { Arbiters, hostTaken } from '../inventory/arbiters/arbiters.ts';
import { voteAddressOf } from '../inventory/arbiters/rules/vote-address.ts';
import { hostFailure } from '../inventory/hosts/host-session.ts';
import { Installation } from '../inventory/hosts/installation.ts';
import type { Caller } from '../kernel/caller.ts';
import { error, warning, type Finding } from '../kernel/finding.ts';
import { conflict, refused } from '../kernel/refusal.ts';
import { MINUTE_MS, type Clock } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { Database } from '../platform/database/database.ts';
import { NETWORK, type Network } from '../platform/outgoing/network.ts';
import { VERSION } from '../platform/version.ts';
import { CopyContents } from './copy-contents.ts';
import { SettingsFiles } from './settings-files.ts';
import type { NewStandby } from './standby.schema.ts';
import { UpdateCopy } from './update-copy.ts';

const LONGEST_TTL_SECONDS = 300;
/** It includes a look into the database there. */
const SET_UP_MS = 5 * MINUTE_MS;

/** Makes a host the standby of Umpire's own server, with a stopped copy of Umpire. It can be repeated. */
@Injectable()
export class AddStandby {
  constructor(
    private readonly database: Database,
    private readonly own: OwnStandby,
    private readonly store: ArbitersStore,
    private readonly arbiters: Arbiters,
    private readonly copies: StandbyCopiesStore,
    private readonly contents: CopyContents,
    private readonly settings: SettingsFiles,
    private readonly backups: RegularBackups,
    private readonly work: HostWork,
    private readonly freezes: FreezeStore,
    private readonly installation: Installation,
    private readonly update: UpdateCopy,
    private readonly tests: TestArbiters,
    private readonly results: ArbiterTestsStore,
    private readonly audit: AuditStore,
    @Inject(NETWORK) private readonly network: Network,
    @Inject(CONFIG) private readonly config: Config,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  /** @returns with warnings @throws a refusal */
  async run(caller: Caller, { copiesKey, ...host }: NewStandby): Promise<{ standby: Arbiter; findings: Finding[] }> {
    requireProvider(caller);
    const arbiter = await this.own.localArbiter();
    if (!arbiter || (await this.settings.read()) === null) throw conflict('no_local_arbiter');
    if (this.config.backups === null) throw conflict('backups_off');
    if ((await this.freezes.find(this.database.read)).frozen) throw refusedByFreeze();
    const present = await this.presentStandby(arbiter, host);
    const data = { arbiterId: arbiter.id, address: host.address, copiesKey };
    await this.database.write((tx) =>
      this.audit.record(tx, caller.actor, null, { kind: 'standby-copy.requested', data }),
    );
    // Before it is registered, because jobs begin to stop the qnetds of a standby at once.
    await this.stopUmpireOn(host, arbiter);
    const entry = { ...host, isolation: 'per-customer', standbyFor: arbiter.id } as const;
    const standby = present ?? (await this.arbiters.register(caller, entry)).arbiter;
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
    return { standby, findings: await this.hardToMove(arbiter) };
  }

  /** @returns the entry of this host, if it is the standby already */
  private async presentStandby(arbiter: Arbiter, host: Omit<NewStandby, 'copiesKey'>): Promise<Arbiter | null> {
    const { address, sshPort: port, via = null, hostKeyFingerprint: fingerprint } = host;
    const present = await this.store.standbyOf(this.database.read, arbiter.id);
    const same = await this.arbiters.onSameHost(this.database.read, { address, port, via, fingerprint });
    if (same && same.id !== present?.id) throw hostTaken(same);
    if (present && !same) throw conflict('standby_exists', { name: present.name });
    return present;
  }

  private async stopUmpireOn(asked: Omit<NewStandby, 'copiesKey'>, arbiter: Arbiter): Promise<void> {
    const { address, sshPort, via = null, credentialId, hostKeyFingerprint: confirmedKey } = asked;
    const host = { id: arbiter.id, hostKeyId: arbiter.hostKeyId, address, sshPort, via, credentialId, confirmedKey };
    const isFormer = (await this.own.qnetdsOf(arbiter)).some(({ formerHosts }) =>
      formerHosts.some(({ kind, hostKey }) => kind === 'taken-over' && hostKey === confirmedKey),
    );
    const args = [
      VERSION,
      await this.installation.id(),
      await this.contents.serverId(arbiter),
      isFormer ? 'yes' : 'no',
    ];
    const said = await this.work
      .together('standby', arbiter.id, [host], (sessionOf) =>
        sessionOf(host).change(SCRIPTS.becomeCopy, { args, timeoutMs: SET_UP_MS }),
      )
      .catch((thrown: unknown) => {
        throw refused([hostFailure(thrown)]);
      });
    if (said === null) throw refused([error('standby_copy_failed', address, { detail: 'it was interrupted.' })]);
  }

  /** Warns of what nodes dial, if they would not follow it to the standby soon. */
  private async hardToMove(arbiter: Arbiter): Promise<Finding[]> {
    const names = new Set([voteAddressOf(arbiter), this.config.tunnels?.address.host ?? voteAddressOf(arbiter)]);
    const findings: Finding[] = [];
    for (const name of names) {
      if (isIP(name)) findings.push(warning('nodes_dial_address', name));
      const seconds = isIP(name) ? 0 : ((await this.network.ttlOf(name)) ?? 0);
      if (seconds > LONGEST_TTL_SECONDS) findings.push(warning('vote_name_ttl_long', name, { seconds }));
    }
    return findings;
  }
}
