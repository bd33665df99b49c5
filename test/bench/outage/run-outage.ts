import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { MINUTE_MS } from '../../../src/kernel/time.ts';
import { confineToFirstCore } from '../fleet-load/cores.ts';
import { SimulatedHosts } from '../fleet-load/hosts.ts';
import { startMeasured } from '../fleet-load/measured-service.ts';
import { NODES_OF_ONE } from '../readings/fleet.ts';
import { Phases, secondsOf, type Phase } from './phases.ts';
import { Receivers, type Receiver } from './receivers.ts';
import { StoredRecord } from './record.ts';
import { seedOneArbiter } from './seed.ts';
import { layoutOf, OutageWorld, SILENT_HOSTS, type Fault } from './world.ts';

const HEALTHY_MS = MINUTE_MS / 2;
const PHASE_LIMIT_MS = 5 * MINUTE_MS;

export interface Outage {
  readonly fault: Fault;
  readonly clusters: number;
  readonly outageMs: number;
  readonly profile: boolean;
}

export interface Figures {
  readonly fault: Fault;
  readonly clusters: number;
  readonly phases: Readonly<
    Record<'starting' | 'healthy' | 'recording' | 'waiting' | 'recovering' | 'resolving', Phase>
  >;
  /** `seconds` count from the beginning of the outage. */
  readonly messages: readonly { readonly receiver: Receiver; readonly seconds: number; readonly text: string }[];
  readonly incidents: number;
  readonly alerts: Readonly<Record<string, number>>;
  /** Those that were opened after the hosts answered again. */
  readonly lateAlerts: Readonly<Record<string, number>>;
  readonly errors: readonly string[];
}

/** Takes a new service through one outage, from a healthy fleet until the last message. */
export const runOutage = async ({ fault, clusters, outageMs, profile }: Outage): Promise<Figures> => {
  const layout = layoutOf(clusters);
  const world = new OutageWorld(layout);
  using directory = mkdtempDisposableSync(join(tmpdir(), 'umpire-outage-'));
  using hosts = new SimulatedHosts(world);
  await using receivers = await Receivers.start();
  await seedOneArbiter(directory.path, layout, await hosts.listen());
  const measured = await startMeasured(directory.path, { ...receivers.env, UMPIRE_BENCH_STATEMENTS: 'yes' });
  const { service } = measured;
  try {
    confineToFirstCore(service.pid);
    using record = new StoredRecord(directory.path);
    await receivers.subscribe(service.client, record.firstCustomerId());
    const phases = new Phases(measured, hosts, profile ? `bench-results/outage-${fault}-${clusters}` : null);
    const isHealthy = (): boolean => record.healthyClusters() === clusters;
    const isRecorded = (): boolean =>
      (fault === 'uplink' ? record.unknownClusters() : record.clustersWithoutVote()) === clusters;

    // Once every node has been checked, the service has the connections that it would have on any day.
    const isWarm = (): boolean => hosts.looks.node >= clusters * NODES_OF_ONE && isHealthy();
    const starting = await phases.measure('starting', Date.now(), PHASE_LIMIT_MS, isWarm);
    const healthy = await phases.until('healthy', Date.now() + HEALTHY_MS);

    const failedAt = Date.now();
    hosts.silence(SILENT_HOSTS[fault]);
    if (fault !== 'uplink') world.loseArbiter();
    const recording = await phases.measure('recording', failedAt, outageMs, isRecorded);
    const waiting = await phases.until('waiting', failedAt + outageMs);

    const returnedAt = Date.now();
    hosts.silence([]);
    world.restoreArbiter();
    const recovering = await phases.measure('recovering', returnedAt, PHASE_LIMIT_MS, isHealthy);
    const resolving = await phases.measure('resolving', Date.now(), PHASE_LIMIT_MS, () => record.isQuiet());

    return {
      fault,
      clusters,
      phases: { starting, healthy, recording, waiting, recovering, resolving },
      messages: receivers.messages.map(({ at, ...rest }) => ({ ...rest, seconds: secondsOf(at - failedAt) })),
      incidents: record.incidents(),
      alerts: record.alertsSince(0),
      lateAlerts: record.alertsSince(returnedAt),
      errors: service.log.split('\n').filter((line) => line.includes('"level":50')),
    };
  } finally {
    await service.kill();
  }
};
