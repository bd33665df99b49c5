import { setTimeout as wait } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { ChangeLock } from '../../../inventory/reboot-locks/change-lock.ts';
import type { RebootLock } from '../../../inventory/reboot-locks/reboot-lock.entity.ts';
import { RebootLocksStore } from '../../../inventory/reboot-locks/reboot-locks.store.ts';
import { isHeld, type LockChange } from '../../../inventory/reboot-locks/rules/states.ts';
import { theJob } from '../../../kernel/actor.ts';
import { error, findingsKey, type Finding } from '../../../kernel/finding.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Clock, MINUTE_MS, SECOND_MS } from '../../../kernel/time.ts';
import { Database } from '../../../platform/database/database.ts';
import { clusterIdOf, clusterOf, type PlanRequest } from '../../engine/job-kind.ts';
import { JobContext } from '../../engine/plan/job-context.ts';
import type { Job } from '../../engine/records/job.entity.ts';
import { StepFailure, type StepWork } from '../../engine/step.ts';
import { nodesIn, whyHaIsOff, type LockReading, type ReadNode } from './rules/evidence.ts';
import { drainFacts } from '../../../corosync/facts/drain-facts.ts';
import { placeOf } from '../../../corosync/qnetd/instance-place.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import type { Node } from '../../../inventory/clusters/cluster.entity.ts';
import { ReadVotes } from '../../../votes/read/read-votes.ts';
import { deviceFor, figures } from '../../../votes/rules/arithmetic.ts';
import { evidenceIn } from '../../../votes/rules/evidence.ts';
import { unsettledNodes } from '../../../votes/rules/readiness.ts';
import { gatherFacts } from '../../engine/hosts/gather-facts.ts';
import { probeCluster } from '../../engine/hosts/probe-hosts.ts';
import { gateFindings } from '../../rules/gates/gates.ts';
import type { QuorumForecast } from '../../rules/jobs/plan.ts';
import { isHostAway } from '../../rules/jobs/resumption.ts';

export type Hosts = Pick<PlanRequest<unknown>, 'target' | 'openHost'>;

/** A lock is taken because a node needs a reboot, and which node may be in maintenance mode depends on its state. */
const OTHER_GATES: readonly string[] = ['reboot_required', 'host_in_maintenance'] satisfies Finding['code'][];

export const nameOf = ({ name, address }: Node): string => name ?? address;

/** The jobs of a lock change no votes. With a forecast, a plan also has to prove that all nodes are one cluster. */
export const forecastFor = ({ target }: Hosts): QuorumForecast => {
  const { nodes, device } = clusterOf(target);
  const shape = { nodeCount: nodes.length, device, twoNode: false };
  const now = figures({ ...shape, arbiter: 'up' });
  return { now, after: now, afterWithoutQdevice: figures({ ...shape, arbiter: 'down' }) };
};

/** Takes the readings that the jobs of a reboot lock decide on. */
@Injectable()
export class ReadNodes {
  constructor(
    private readonly database: Database,
    private readonly locks: RebootLocksStore,
    private readonly votes: ReadVotes,
    private readonly clock: Clock,
  ) {}

  /** One small script on each node, for a step that waits. */
  async briefly({ target, openHost }: Hosts, nodeId: string): Promise<LockReading> {
    const cluster = clusterOf(target);
    const read = async (node: Node): Promise<ReadNode | Finding> => {
      const { id, address } = node;
      const name = nameOf(node);
      const found = await gatherFacts(openHost(id, address), SCRIPTS.lookDrain, this.clock, (sections) =>
        drainFacts(sections, name, cluster.kind === 'pve'),
      );
      if ('unreachable' in found) return found.unreachable;
      return found.facts ? { ...found.facts, id, name } : error('node_not_ready', name, { reason: 'unreadable' });
    };
    const all = await Promise.all(cluster.nodes.map(read));
    const nodes = all.filter((one) => 'bootId' in one);
    return {
      node: nodes.find(({ id }) => id === nodeId) ?? null,
      peers: nodes.filter(({ id }) => id !== nodeId),
      faults: all.flatMap((one) => ('bootId' in one ? whyHaIsOff(one) : [one])),
    };
  }

  /** Also the gates of any job, the arbiter, and the vote. That is `ok` only if the cluster survives the loss of any node. */
  async fully(hosts: Hosts, nodeId: string): Promise<LockReading> {
    const { target, openHost } = hosts;
    const cluster = clusterOf(target);
    const addressOf = (id: string): string => (cluster.nodes.find((node) => node.id === id) ?? target.arbiter).address;
    const context = { hostOf: (id: string) => openHost(id, addressOf(id)), qnetd: placeOf(target.instance) };
    const [reading, situation, vote] = await Promise.all([
      this.briefly(hosts, nodeId),
      probeCluster(hosts, cluster, this.clock),
      this.votes.readNow(cluster, context, cluster.device ?? deviceFor(cluster.nodes.length)),
    ]);
    // All else would follow from that.
    if (reading.faults.some(isHostAway)) return reading;
    const ofVote = vote.state === 'ok' ? [] : vote.findings.filter(({ severity }) => severity !== 'info');
    const faults = [
      ...reading.faults,
      ...unsettledNodes(evidenceIn(vote.views)),
      ...gateFindings(situation).filter(({ code, severity }) => severity === 'error' && !OTHER_GATES.includes(code)),
      ...(vote.state === 'ok' || ofVote.length > 0
        ? []
        : [error('node_not_ready', cluster.name, { reason: 'unreadable' })]),
      ...ofVote.map((finding): Finding => ({ ...finding, severity: 'error' })),
      ...(await this.unknownMarks(reading, cluster.id)),
    ];
    return { ...reading, faults: [...new Map(faults.map((one) => [one.message, one])).values()] };
  }

  private async unknownMarks(reading: LockReading, clusterId: string): Promise<Finding[]> {
    const findings: Finding[] = [];
    for (const { name, mark } of nodesIn(reading)) {
      const lock = mark && (await this.locks.find(this.database.read, EVERYTHING, mark.lockId));
      const isKnown = lock && (lock.clusterId === clusterId || !isHeld(lock.state));
      if (mark && !isKnown) findings.push(error('lock_unknown', name, mark));
    }
    return findings;
  }
}

export type Work = Pick<StepWork<unknown>, 'job' | 'hostOf' | 'signal'>;

/** A reading in which every node is alive. */
export type SoundReading = LockReading & { readonly node: ReadNode };

/** Enough for a new connection, and far less than HA takes to fence a node whose guests would then have nowhere to go. */
const FAULT_MS = 30 * SECOND_MS;
/** HA takes half a minute to act on a request. */
const IDLE_MS = 2 * MINUTE_MS;
/** While tasks run, a step waits until the lock is due, but at least this long. */
const BUSY_MS = 30 * MINUTE_MS;
/** HA shows a failed migration for one round of 10 s. */
const LONGEST_PAUSE_MS = 2 * SECOND_MS;
const MOST_SHOWN = 5;

/** What the steps of both jobs do with their lock. */
@Injectable()
export class LockWork {
  constructor(
    private readonly database: Database,
    private readonly locks: RebootLocksStore,
    private readonly changeLock: ChangeLock,
    private readonly context: JobContext,
    private readonly read: ReadNodes,
    private readonly clock: Clock,
  ) {}

  /** @returns null once the lock has ended */
  find(job: Job): Promise<RebootLock | null> {
    return this.locks.heldOn(this.database.read, clusterIdOf(job));
  }

  /** @throws StepFailure if its owner has withdrawn it, or a person has broken it */
  async require(job: Job): Promise<RebootLock> {
    return requireOwn(await this.find(job), job);
  }

  async change(job: Job, decide: (lock: RebootLock) => LockChange): Promise<void> {
    const { id } = await this.require(job);
    await this.database.write(async (tx) => {
      const lock = requireOwn(await this.locks.hold(tx, EVERYTHING, id), job);
      await this.changeLock.run(tx, theJob(job.id), lock, decide(lock));
    });
  }

  /**
   * Reads the nodes until all are alive and nothing is missing. The lock shows what is.
   * @throws StepFailure if a fault lasts, if nothing happens any more, or at the deadline
   */
  async until(
    { job, hostOf, signal }: Work,
    missingIn: (reading: SoundReading, lock: RebootLock) => readonly Finding[],
    how: 'briefly' | 'fully' = 'briefly',
  ): Promise<SoundReading> {
    const target = await this.context.targetOf(job);
    if (!target) throw new Error(`the cluster of job ${job.id} no longer exists`);
    const begunAt = this.clock.now();
    let [soundAt, busyAt] = [begunAt, begunAt];
    for (let pauseMs = 50; ; pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS)) {
      const lock = await this.require(job);
      const { node, peers, faults } = await this.read[how]({ target, openHost: hostOf }, lock.nodeId);
      signal.throwIfAborted();
      const sound = node && faults.length === 0 ? { node, peers, faults } : null;
      const missing = (sound ? missingIn(sound, lock) : faults).slice(0, MOST_SHOWN);
      if (sound && missing.length === 0) return sound;
      const now = this.clock.now();
      if (sound) soundAt = now;
      if (sound && nodesIn(sound).some(isAtWork)) busyAt = now;
      const deadline = Math.min(soundAt + FAULT_MS, busyAt + IDLE_MS, Math.max(lock.dueAt, begunAt + BUSY_MS));
      if (now > deadline) throw new StepFailure(inVain(lock, missing, !sound));
      const findings = missing.map((finding): Finding => (sound ? { ...finding, severity: 'info' } : finding));
      if (findingsKey(findings) !== findingsKey(lock.findings)) await this.change(job, () => ({ findings }));
      await wait(pauseMs, undefined, { signal });
    }
  }
}

const isAtWork = ({ commands, tasks, copied }: ReadNode): boolean => commands.length + tasks.length + copied.length > 0;

const inVain = ({ nodeName }: RebootLock, missing: readonly Finding[], isFault: boolean): Finding =>
  error('waited_in_vain', nodeName, {
    isFault,
    codes: missing.map(({ code }) => code),
    detail: missing.map(({ message }) => message).join(' '),
  });

const requireOwn = (lock: RebootLock | null, { id, kind }: Job): RebootLock => {
  const states = kind === 'drain-node' ? ['draining'] : ['granted', 'returning'];
  if (lock?.jobId === id && states.includes(lock.state)) return lock;
  throw new StepFailure(error('lock_taken_back', kind));
};
