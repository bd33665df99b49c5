import { Injectable } from '@nestjs/common';
import { z } from 'zod';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { titleOf } from '../../../guests/rules/evidence/evidence.ts';
import type { Node } from '../../../inventory/clusters/cluster.entity.ts';
import { nodeName } from '../../../inventory/clusters/clusters.schema.ts';
import type { ClusterWithNodes } from '../../../inventory/clusters/clusters.store.ts';
import { namedNode } from '../../../inventory/clusters/rules/named-node.ts';
import type { RebootLock } from '../../../inventory/reboot-locks/reboot-lock.entity.ts';
import type { DrainedGuest } from '../../../inventory/reboot-locks/rules/known-lock.ts';
import { RebootLocksStore } from '../../../inventory/reboot-locks/reboot-locks.store.ts';
import { lastStateOf } from '../../../inventory/reboot-locks/rules/states.ts';
import { error, type Finding } from '../../../kernel/finding.ts';
import { Clock } from '../../../kernel/time.ts';
import { Database } from '../../../platform/database/database.ts';
import { glanceAt } from '../../engine/hosts/gather-facts.ts';
import { clusterOf, type JobKind, type PlanRequest } from '../../engine/job-kind.ts';
import { hostStep, jobStep, type HostStepWork, type StepWork } from '../../engine/step.ts';
import { quorateFinding } from '../../rules/gates/node-gates.ts';
import { inStages, refusal, type Plan } from '../../rules/jobs/plan.ts';
import { isHostAway } from '../../rules/jobs/resumption.ts';
import { moveGuestBack, startGuest } from '../../steps/reboot-lock/guest-steps.ts';
import { LockWork, forecastFor, nameOf, ReadNodes } from '../../steps/reboot-lock/lock-work.ts';
import {
  guestsLeftBehind,
  movedGuestsOff,
  nodesIn,
  whyNotBack,
  whyNotRebooted,
} from '../../steps/reboot-lock/rules/evidence.ts';

const options = z.strictObject({
  node: nodeName,
  peerIsDown: z.boolean().default(false).describe('Only end the maintenance mode, because another node has failed.'),
});
type Options = z.output<typeof options>;

/* No step has an undo, so a failure ends the job, and the lock requests another. */

const endMaintenance = hostStep({
  name: 'end-maintenance',
  title: 'End HA’s maintenance mode',
  uses: { locks: LockWork },
  async do({ job, host, input }: HostStepWork<{ readonly peerIsDown: boolean }>, { locks }): Promise<void> {
    const { nodeName } = await locks.require(job);
    await host().change(SCRIPTS.setMaintenance, { args: ['disable', nodeName] });
    if (input.peerIsDown) await locks.change(job, ({ drain }) => ({ drain: drain && { ...drain, usesHa: false } }));
  },
  undo: null,
});

const awaitReturn = jobStep({
  name: 'await-return',
  title: 'Wait until HA and the guests are at rest',
  needsNoWindow: true,
  uses: { locks: LockWork },
  do: async (work: StepWork<object>, { locks }) => void (await locks.until(work, whyNotBack)),
  undo: null,
});

const unmarkLock = hostStep({
  name: 'unmark-lock',
  title: 'Remove the note of the reboot lock from the node',
  needsNoWindow: true,
  uses: { locks: LockWork },
  async do({ job, host }: HostStepWork<object>, { locks }): Promise<void> {
    await host().change(SCRIPTS.markLock, { args: [(await locks.require(job)).id] });
  },
  undo: null,
});

const releaseLock = jobStep({
  name: 'release-lock',
  title: 'Check all nodes and the arbiter again, and end the lock',
  needsNoWindow: true,
  uses: { locks: LockWork },
  async do(work: StepWork<object>, { locks }): Promise<void> {
    // This step has run before. No other lock can be taken while its job runs.
    if (!(await locks.find(work.job))) return;
    const reading = await locks.until(work, whyNotBack, 'fully');
    await locks.change(work.job, (lock) => ({
      state: lastStateOf(lock),
      findings: [...guestsLeftBehind(reading, lock), ...movedGuestsOff(reading, lock)],
    }));
  },
  undo: null,
});

const titled = (guest: DrainedGuest): string => titleOf({ ...guest, name: null });

@Injectable()
export class ReturnNode implements JobKind<Options> {
  readonly name = 'return-node';
  readonly description =
    'Ends the maintenance mode of a node that is back, brings its guests back, and ends its reboot lock. Only that lock starts it.';
  readonly about = 'cluster';
  readonly changes = true;
  readonly rebootLock = 'needs';
  readonly options = options;

  constructor(
    private readonly database: Database,
    private readonly locks: RebootLocksStore,
    private readonly read: ReadNodes,
    private readonly clock: Clock,
  ) {}

  withNodeIds(cluster: ClusterWithNodes, given: Options): Options {
    return { ...given, node: namedNode(cluster, given.node, 'options.node').id };
  }

  nodesToProve({ nodes }: ClusterWithNodes, { node, peerIsDown }: Options): readonly Node[] {
    return peerIsDown ? nodes.filter(({ id }) => id === node) : nodes;
  }

  async plan(request: PlanRequest<Options>): Promise<Plan> {
    const cluster = clusterOf(request.target);
    const node = namedNode(cluster, request.options.node, 'options.node');
    const lock = await this.locks.heldOn(this.database.read, cluster.id);
    if (lock?.nodeId === node.id) {
      if (request.options.peerIsDown && lock.state !== 'draining' && lock.drain?.usesHa)
        return this.planRescue(request, node);
      if (!request.options.peerIsDown && lock.state === 'returning') return this.planReturn(request, lock);
    }
    return refusal([error('lock_missing', cluster.name)]);
  }

  private async planReturn(request: PlanRequest<Options>, lock: RebootLock): Promise<Plan> {
    const { name, nodes } = clusterOf(request.target);
    const { nodeId, nodeName: to, drain } = lock;
    const reading = await this.read.fully(request, nodeId);
    const unread = nodes.filter(({ id }) => !nodesIn(reading).some((read) => read.id === id));
    // How a connection fails changes several times during a reboot.
    const steadily = (fault: Finding): Finding => {
      const away = isHostAway(fault) && unread.find(({ address }) => address === fault.subject);
      return away ? error('node_not_back', nameOf(away), { reason: 'away' }) : fault;
    };
    const obstacles = [...whyNotRebooted(reading, lock), ...reading.faults.map(steadily)];
    if (obstacles.length > 0) return refusal(obstacles);
    const steps = inStages(
      drain?.usesHa ? [endMaintenance(to, nodeId, { peerIsDown: false })] : [],
      // These come first, because they are off.
      ...(drain?.stopped ?? []).map((guest) => [startGuest(titled(guest), nodeId, guest)]),
      ...(drain?.moved ?? []).map((guest) => [moveGuestBack(titled(guest), nodeId, { ...guest, to })]),
      [awaitReturn(name)],
      nodes.map((node) => unmarkLock(nameOf(node), node.id)),
      [releaseLock(name)],
    );
    return { steps, findings: [], quorum: forecastFor(request) };
  }

  /** HA recovers no guest on a node that is in maintenance mode. */
  private async planRescue({ target, openHost }: PlanRequest<Options>, node: Node): Promise<Plan> {
    const name = nameOf(node);
    const found = await glanceAt(openHost(node.id, node.address), name, this.clock);
    if ('unreachable' in found) return refusal([found.unreachable]);
    const { quorum } = found.facts;
    if (quorum.kind !== 'known') return refusal([quorum.finding]);
    const isWhole = quorum.value.members.length >= clusterOf(target).nodes.length;
    const obstacle = quorateFinding(quorum.value, name) ?? (isWhole ? error('no_peer_down', name) : null);
    if (obstacle) return refusal([obstacle]);
    return { steps: inStages([endMaintenance(name, node.id, { peerIsDown: true })]), findings: [], quorum: null };
  }
}
