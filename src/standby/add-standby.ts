import { isIP } from 'node:net';
import { Inject, Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { requireProvider } from '../changes/freeze/freeze-switch.ts';
import { FreezeStore } from '../changes/freeze/freeze.store.ts';
import { OwnStandby } from '../failover/own-standby.ts';
import type { Arbiter } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { Arbiters, hostTaken } from '../inventory/arbiters/arbiters.ts';
import { voteAddressOf } from '../inventory/arbiters/rules/vote-address.ts';
import type { Caller } from '../kernel/caller.ts';
import { warning, type Finding } from '../kernel/finding.ts';
import { conflict } from '../kernel/refusal.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { Database } from '../platform/database/database.ts';
import { NETWORK, type Network } from '../platform/outgoing/network.ts';
import { BeginCopy } from './begin-copy.ts';
import { SettingsFiles } from './settings-files.ts';
import type { NewStandby } from './standby.schema.ts';

const LONGEST_TTL_SECONDS = 300;

/** Makes a host the standby of Umpire's own server, with a stopped copy of Umpire. It can be repeated. */
@Injectable()
export class AddStandby {
  constructor(
    private readonly database: Database,
    private readonly own: OwnStandby,
    private readonly store: ArbitersStore,
    private readonly arbiters: Arbiters,
    private readonly settings: SettingsFiles,
    private readonly freezes: FreezeStore,
    private readonly audit: AuditStore,
    private readonly copy: BeginCopy,
    @Inject(NETWORK) private readonly network: Network,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  /** @returns with warnings @throws a refusal */
  async run(caller: Caller, { copiesKey, ...host }: NewStandby): Promise<{ standby: Arbiter; findings: Finding[] }> {
    requireProvider(caller);
    const arbiter = await this.own.localArbiter();
    if (!arbiter || (await this.settings.read()) === null) throw conflict('no_local_arbiter');
    if (this.config.backups === null) throw conflict('backups_off');
    await this.freezes.requireNone(this.database.read);
    const present = await this.presentStandby(arbiter, host);
    const data = { arbiterId: arbiter.id, address: host.address, copiesKey };
    await this.database.write((tx) =>
      this.audit.record(tx, caller.actor, null, { kind: 'standby-copy.requested', data }),
    );
    // Before it is registered, because jobs begin to stop the qnetds of a standby at once.
    await this.copy.stopUmpireOn(host, arbiter);
    const entry = { ...host, isolation: 'per-customer', standbyFor: arbiter.id } as const;
    const standby = present ?? (await this.arbiters.register(caller, entry)).arbiter;
    await this.copy.request(caller, arbiter, standby, copiesKey);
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
