import { Injectable } from '@nestjs/common';
import { HostWork } from '../changes/engine/hosts/host-work.ts';
import { listing, type Sections } from '../corosync/facts/sections.ts';
import { placeOf } from '../corosync/qnetd/instance-place.ts';
import { SCRIPTS } from '../corosync/scripts.ts';
import type { Arbiter, QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { DependenciesStore } from '../inventory/arbiters/dependencies.store.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Database } from '../platform/database/database.ts';
import { KeptConnections } from '../votes/read/kept-connections.ts';
import { TestResults } from './test-results.ts';

/** Looks at the standby of an arbiter between its tests. */
@Injectable()
export class CheckStandby {
  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly dependencies: DependenciesStore,
    private readonly work: HostWork,
    private readonly results: TestResults,
    private readonly connections: KeptConnections,
  ) {}

  closeIdle(): Promise<void> {
    return this.connections.closeIdle();
  }

  /** A standby that has died is noticed within a minute, not at the next test. */
  async look(standby: Arbiter, instances: readonly QnetdInstance[], stop: AbortSignal): Promise<Sections | null> {
    const read = await this.connections.read(standby, stop, (host) => host.read(SCRIPTS.lookStandby));
    if (stop.aborted) return null;
    if (read.ok) return read.value;
    const [finding = null] = read.findings;
    for (const { id: instanceId, arbiterId } of instances)
      await this.results.record(arbiterId, { instanceId, kind: 'sync-standby', jobId: null, finding, tested: null });
    return null;
  }

  /** Deletes the copies of qnetds that the arbiter no longer has. The retirement does not, because the standby may be off then. */
  async deleteRetired(arbiterId: string, standby: Arbiter, seen: Sections, stop: AbortSignal): Promise<void> {
    const kept = await this.keptPorts(arbiterId, standby);
    const retired = listing(seen, 'copies')
      .split('\n')
      .filter((port) => /^\d+$/.test(port) && !kept.includes(port));
    if (retired.length === 0) return;
    await this.work.run('copies', standby.id, stop, (visit) =>
      visit(standby, async (host) => {
        for (const port of retired) await host.change(SCRIPTS.deleteInstance, { args: [port] });
      }),
    );
  }

  /** A retirement that has not ended may still be undone, and a cluster may have been left behind on that host. */
  private async keptPorts(arbiterId: string, standby: Arbiter): Promise<string[]> {
    const instances = await this.arbiters.instancesOf(this.database.read, EVERYTHING, arbiterId);
    const needs = await this.dependencies.needsAt(this.database.read, standby);
    return [
      ...instances.filter(({ state, jobId }) => state === 'prepared' || jobId !== null).map((one) => placeOf(one).key),
      ...needs.flatMap(({ dependency }) => dependency.unit.match(/\d+/) ?? []),
    ];
  }
}
