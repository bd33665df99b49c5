import { setTimeout as sleep } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import type { QnetdInstance } from '../../inventory/arbiters/arbiter.entity.ts';
import type { Node } from '../../inventory/clusters/cluster.entity.ts';
import type { ClusterWithNodes } from '../../inventory/clusters/clusters.store.ts';
import type { ToolOutput } from '../../kernel/tool-output.ts';
import { clockOffsetIn } from '../../corosync/facts/host-facts.ts';
import { answer, section, type Sections } from '../../corosync/facts/sections.ts';
import {
  placeOf,
  STOCK_INSTANCE,
  type InstanceIdentity,
  type InstancePlace,
} from '../../corosync/qnetd/instance-place.ts';
import type { Device } from '../rules/arithmetic.ts';
import type { ClusterViews } from '../rules/views.ts';
import type { VoteState } from '../rules/vote-state.ts';
import { Clock, SECOND_MS } from '../../kernel/time.ts';
import { hostFailure, type HostSession, type ReadOptions } from '../../inventory/hosts/host-session.ts';
import { StorePermit } from '../../inventory/permits/store-permit.ts';
import { listingAll } from '../../corosync/compose-scripts.ts';
import { SCRIPTS } from '../../corosync/scripts.ts';
import type { SshFailureCode } from '../../platform/ssh/ssh-failure.ts';
import type { Script } from '../../platform/ssh/script.ts';
import { EvaluateVotes } from '../evaluate/evaluate-votes.ts';
import { EvaluatedClusters } from '../evaluate/evaluated-clusters.ts';
import { ProcessReadings } from '../evaluate/process-readings.ts';
import { withoutUptime, type RawReading } from '../store/raw-reading.ts';
import { nodeSource, stockSource, instanceSource, type InstanceSource, type NewReading } from '../store/source.ts';
import type { Answered } from './read-journals.ts';
import { ReadingSessions } from './reading-sessions.ts';

/**
 * A healthy arbiter answers within tenths of a second, one whose qnetd hangs within three seconds (`look-arbiter.sh`). One that takes longer
 * has no power or no network, and that must be known before the next reading begins.
 */
const INSTANCES_LOOK_MS = 5 * SECOND_MS;
/** Two hanging daemons take six seconds (`look-node.sh`). The other nodes of the cluster are not read again before that. */
const NODE_LOOK_MS = 8 * SECOND_MS;
/** Certificates are backdated, so a smaller error of an arbiter's clock costs no vote, and is not worth a new reading. */
const WRONG_CLOCK_MS = 300 * SECOND_MS;

interface ReadContext {
  readonly hostOf: (hostId: string) => HostSession;
  readonly qnetd: InstancePlace;
}

/** An instance to read, with the key by which the script knows it. */
interface AskedInstance {
  readonly source: InstanceSource;
  readonly key: InstancePlace['key'];
}

/** An open login has broken. That also happens to a healthy host, when a router forgets the connection or Umpire itself stalls. */
const BROKEN: readonly string[] = ['ssh_connection_lost', 'ssh_command_timeout'] satisfies SshFailureCode[];
/** Enough for a new login. A host that is really gone must not be known much later. */
const SECOND_ATTEMPT_MS = 3 * SECOND_MS;

const hasBroken = (reading: NewReading | undefined): boolean =>
  reading !== undefined && 'unreachable' in reading.raw && BROKEN.includes(reading.raw.unreachable.code);

/** Reads a host again at once if its login has broken, so that a single failure blames nobody. */
const withSecondAttempt = async <Result>(
  read: () => Promise<Result>,
  readingOf: (result: Result) => NewReading | undefined,
): Promise<Result> => {
  const first = await read();
  return hasBroken(readingOf(first)) ? Promise.race([read(), sleep(SECOND_ATTEMPT_MS, first, { ref: false })]) : first;
};

/** Reads arbiters and nodes over SSH, and stores what they print. */
@Injectable()
export class ReadVotes {
  /** What `sshd-stamp.sh` last printed, by the id of the node. */
  private readonly stamps = new Map<string, string>();
  private readonly restartListeners: ((cluster: ClusterWithNodes) => void)[] = [];

  constructor(
    private readonly sessions: ReadingSessions,
    private readonly readings: ProcessReadings,
    private readonly evaluate: EvaluateVotes,
    private readonly evaluated: EvaluatedClusters,
    private readonly storePermit: StorePermit,
    private readonly clock: Clock,
  ) {}

  /** Listeners hear each cluster with a node whose sshd has started anew, as it does when the node was restored from a backup. */
  onRestart(listener: (cluster: ClusterWithNodes) => void): void {
    this.restartListeners.push(listener);
  }

  /**
   * Reads some instances of an arbiter, with all their clusters.
   * @returns the clusters whose nodes should be read soon
   */
  async ofInstances(
    instances: readonly Pick<QnetdInstance, 'arbiterId' | 'id' | keyof InstanceIdentity>[],
    session: HostSession,
  ): Promise<readonly string[]> {
    const asked = instances.map((instance) => ({ source: instanceSource(instance), key: placeOf(instance).key }));
    const readings = await withSecondAttempt(
      () => this.probeInstances(asked, session),
      ([first]) => first,
    );
    await Promise.all(readings.map((reading) => this.readings.run([reading])));
    const isReached = readings.some(wasReached);
    for (const { id } of instances) this.evaluated.noteArbiterCheck(id, isReached);
    return instances.flatMap(({ id }) => this.evaluated.claimChecksOf(id));
  }

  /** Reads the stock qnetd of an arbiter. @returns whether it runs */
  async ofStockQnetd(arbiterId: string, session: HostSession): Promise<boolean> {
    const readings = await this.probeInstances([{ source: stockSource(arbiterId), key: STOCK_INSTANCE.key }], session);
    await this.readings.run(readings);
    return readings.some(({ raw }) => 'tools' in raw && raw.tools['status']?.exitCode === 0);
  }

  /**
   * Reads some nodes of a cluster.
   * @returns those that answered
   */
  async ofNodes(cluster: ClusterWithNodes, nodes: readonly Node[]): Promise<Answered[]> {
    // Each reading is stored as soon as it arrives, so that it does not wait for a node that does not answer.
    const reached = await Promise.all(
      nodes.map(async (node) => {
        const probe = (): ReturnType<ReadVotes['probeNode']> => this.probeNode(node, this.sessions.to(node));
        const { reading, boot } = await withSecondAttempt(probe, (result) => result.reading);
        await this.readings.run([reading]);
        this.noteStamp(cluster, node, reading);
        return wasReached(reading) ? [{ node, boot, from: reading.askedAt ?? reading.at, to: reading.at }] : [];
      }),
    );
    if (!this.evaluated.isEvaluated(cluster)) await this.readings.reevaluate([cluster.id]);
    return reached.flat();
  }

  /**
   * Reads the arbiter and all nodes of a cluster at once.
   * @param device the device that the cluster should have; it may not be stored yet
   */
  async readNow(
    cluster: ClusterWithNodes,
    { hostOf, qnetd }: ReadContext,
    device: Device,
  ): Promise<VoteState & { views: ClusterViews }> {
    const { instanceId, arbiterId } = cluster;
    const asked = { source: instanceSource({ id: instanceId, arbiterId }), key: qnetd.key };
    const readings = await Promise.all([
      this.probeInstances([asked], hostOf(arbiterId)),
      ...cluster.nodes.map(async (node) => (await this.probeNode(node, hostOf(node.id))).reading),
    ]);
    await this.readings.run(readings.flat());
    const { vote, views } = await this.evaluate.run({ ...cluster, device });
    return { ...vote, views };
  }

  private noteStamp(cluster: ClusterWithNodes, { id }: Node, { raw }: NewReading): void {
    const stamp = 'tools' in raw ? raw.tools['sshd']?.stdout : undefined;
    if (stamp === undefined) return;
    if (stamp !== (this.stamps.get(id) ?? stamp)) for (const listener of this.restartListeners) listener(cluster);
    this.stamps.set(id, stamp);
  }

  private async probeInstances(asked: readonly AskedInstance[], session: HostSession): Promise<NewReading[]> {
    const options = { args: asked.map(({ key }) => key), timeoutMs: INSTANCES_LOOK_MS };
    const askedAt = this.clock.now();
    const raw = await rawOf(session, listingAll(SCRIPTS.lookArbiter, asked.length), options);
    const at = this.clock.now();
    if ('unreachable' in raw) return asked.map(({ source }) => ({ source, at, raw }));
    const sections = new Map(Object.entries(raw.tools));
    const clockOffsetMs = clockOffsetIn(sections, at) ?? 0;
    const clock = Math.abs(clockOffsetMs) >= WRONG_CLOCK_MS && { clockOffsetMs };
    return asked.map(({ source, key }) => ({ source, at, askedAt, raw: { tools: outputOf(key, sections), ...clock } }));
  }

  private async probeNode(node: Node, session: HostSession): Promise<{ reading: NewReading; boot?: string }> {
    const askedAt = this.clock.now();
    const raw = await rawOf(session, SCRIPTS.lookNode, { timeoutMs: NODE_LOOK_MS });
    const reading = { source: nodeSource(node), at: this.clock.now(), askedAt, raw };
    if ('unreachable' in raw) return { reading };
    const { permit, ...tools } = raw.tools;
    if (permit) await this.storePermit.adopt(permit.stdout);
    return { reading: { ...reading, raw: { tools: withoutUptime(tools) } }, boot: tools['boot']?.stdout };
  }
}

/** The output of one instance. A missing section reads like a failed command. */
const outputOf = (key: string, sections: Sections): Readonly<Record<string, ToolOutput>> => ({
  status: section(sections, `status.${key}`),
  clients: section(sections, `clients.${key}`),
  ...(sections.has(`outdated.${key}`) && { outdated: section(sections, `outdated.${key}`) }),
  ...(sections.has(`started.${key}`) && { started: section(sections, `started.${key}`) }),
  ...(sections.has(`failure.${key}`) && { failure: section(sections, `failure.${key}`) }),
  ...(lacksRedirect(key, sections) && { redirectMissing: { exitCode: 0, stdout: '', stderr: '' } }),
});

const lacksRedirect = (key: string, sections: Sections): boolean =>
  (answer(sections, 'missingRules') ?? '').split('\n').includes(`umpire-redirect@${key}.service`);

const wasReached = ({ raw }: NewReading): boolean => 'tools' in raw;

/** An unreachable host is a reading, too. */
const rawOf = async (session: HostSession, script: Script, options: ReadOptions): Promise<RawReading> => {
  try {
    return { tools: Object.fromEntries(await session.read(script, options)) };
  } catch (thrown) {
    return { unreachable: hostFailure(thrown) };
  }
};
