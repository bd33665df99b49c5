import { Injectable } from '@nestjs/common';
import { z } from 'zod';
import { answer } from '../../../corosync/facts/sections.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { GuestsStore } from '../../../guests/guests.store.ts';
import { validConfirmations } from '../../../guests/rules/confirmations.ts';
import { titleOf } from '../../../guests/rules/evidence/evidence.ts';
import { evidenceFrom, reportIn } from '../../../guests/rules/evidence/read-report.ts';
import type { Knowledge } from '../../../guests/rules/prediction/loss.ts';
import type { GuestDeparture } from '../../../guests/rules/prediction/migration.ts';
import { nodeName } from '../../../inventory/clusters/clusters.schema.ts';
import type { ClusterWithNodes } from '../../../inventory/clusters/clusters.store.ts';
import { namedNode } from '../../../inventory/clusters/rules/named-node.ts';
import type { DrainedGuest, Drain } from '../../../inventory/reboot-locks/rules/known-lock.ts';
import { RebootLocksStore } from '../../../inventory/reboot-locks/reboot-locks.store.ts';
import { lockHeld } from '../../../inventory/reboot-locks/rules/owner.ts';
import { error, hasError, info, type Finding } from '../../../kernel/finding.ts';
import { Clock } from '../../../kernel/time.ts';
import { Database } from '../../../platform/database/database.ts';
import { gatherFacts } from '../../engine/hosts/gather-facts.ts';
import { clusterOf, type JobKind, type PlanRequest } from '../../engine/job-kind.ts';
import { inStages, refusal, type Plan, type Stage } from '../../rules/jobs/plan.ts';
import { moveGuest, stopGuest } from '../../steps/reboot-lock/guest-steps.ts';
import { forecastFor, ReadNodes, LockWork } from '../../steps/reboot-lock/lock-work.ts';
import {
  nodesIn,
  whyNotAtRest,
  whyNotDrained,
  whyRebooting,
  whyHaHasNotLeft,
  whyNotOnline,
  type ReadNode,
} from '../../steps/reboot-lock/rules/evidence.ts';
import { decideGuests } from './rules/guests.ts';
import { hostFailure } from '../../../inventory/hosts/host-session.ts';
import { hostStep, jobStep, StepFailure, type HostStepWork, type StepWork } from '../../engine/step.ts';

const options = z.strictObject({
  node: nodeName,
  mayStop: z.array(z.int()).default([]).describe('The ids of guests that may be stopped if they cannot move.'),
});
type Options = z.output<typeof options>;

@Injectable()
export class DrainNode implements JobKind<Options> {
  readonly name = 'drain-node';
  readonly description =
    'Moves the guests away from a node, and grants its reboot lock. Only that lock starts it. Once the lock is granted, a dry run says whether the node may still go.';
  readonly about = 'cluster';
  readonly changes = true;
  readonly rebootLock = 'needs';
  readonly options = options;

  constructor(
    private readonly database: Database,
    private readonly locks: RebootLocksStore,
    private readonly guests: GuestsStore,
    private readonly read: ReadNodes,
    private readonly clock: Clock,
  ) {}

  withNodeIds(cluster: ClusterWithNodes, given: Options): Options {
    return { ...given, node: namedNode(cluster, given.node, 'options.node').id };
  }

  async plan(request: PlanRequest<Options>): Promise<Plan> {
    const cluster = clusterOf(request.target);
    if (cluster.state !== 'onboarded')
      return refusal([error('not_onboarded', cluster.name, { reason: 'nothing-to-check' })]);
    const held = await this.locks.heldOn(this.database.read, cluster.id);
    if (held && (held.state !== 'granted' || held.nodeId !== request.options.node)) return refusal([lockHeld(held)]);
    const reading = await this.read.fully(request, request.options.node);
    const quorum = forecastFor(request);
    if (held) {
      const findings = [...whyRebooting(reading, held), ...reading.faults, ...whyNotDrained(reading, held)];
      return { steps: [], findings, quorum };
    }

    const { node, peers } = reading;
    const obstacles = [...reading.faults, ...nodesIn(reading).flatMap(whyNotAtRest)];
    if (!node || peers.length < cluster.nodes.length - 1) return refusal(obstacles);
    const notes = cluster.kind === 'pve' ? [] : [info('drain_left_to_owner', node.name)];
    const guests =
      cluster.kind === 'pve' ? await this.planGuests(request, node, peers) : { departures: [], findings: [] };
    const findings = [...obstacles, ...guests.findings, ...notes];
    if (hasError(findings)) return refusal(findings);
    const grant = [grantLock(cluster.name, { findings })];
    return { steps: inStages(...stagesOf(node, peers, guests.departures), grant), findings, quorum };
  }

  private async planGuests(request: PlanRequest<Options>, node: ReadNode, peers: readonly ReadNode[]) {
    const nodes = [node, ...peers];
    const knowledge = await this.knowledgeOf(request, nodes);
    const unreadable: Finding = error('node_not_ready', node.name, { reason: 'unreadable' });
    const isKnown = (id: number): boolean => knowledge?.setup.guests.some((guest) => guest.id === id) ?? false;
    if (!knowledge || !node.running.every(isKnown)) return { departures: [], findings: [unreadable] };
    const running = nodes.flatMap((one) => one.running);
    return decideGuests(knowledge, { node: node.name, running, mayStop: request.options.mayStop });
  }

  /** @returns null unless every node has reported in full */
  private async knowledgeOf(
    { target, openHost }: PlanRequest<Options>,
    nodes: readonly ReadNode[],
  ): Promise<Knowledge | null> {
    const read = async ({ id, name }: ReadNode) => {
      const found = await gatherFacts(openHost(id, name), SCRIPTS.lookGuests, this.clock, (sections, at) =>
        reportIn(answer(sections, 'guestFacts') ?? '', at),
      );
      return 'facts' in found && typeof found.facts !== 'string' && found.facts.node.name === name ? [found.facts] : [];
    };
    const found = evidenceFrom((await Promise.all(nodes.map(read))).flat(), nodes.length);
    if (!found) return null;
    const state = await this.guests.state(this.database.read, clusterOf(target).id);
    const confirmed = validConfirmations(state?.confirmations ?? [], found.evidence.setup).map(
      ({ guestId }) => guestId,
    );
    return { ...found.evidence, ...found.figures, readAt: this.clock.now(), confirmed };
  }
}

const drained = ({ guest: { id, type, ha } }: GuestDeparture): DrainedGuest => ({ id, type, isUnderHa: ha !== null });

/** HA's guests stop before it tries to move them. The others stop last, so that a drain which gets stuck has not stopped them. */
const stagesOf = (node: ReadNode, peers: readonly ReadNode[], departures: readonly GuestDeparture[]): Stage[] => {
  const { id, name, bootId } = node;
  const stopped = departures.filter(({ target }) => target === null);
  const moved = departures.filter(({ guest, target }) => target !== null && !guest.ha);
  const stop = (one: GuestDeparture): Stage => [stopGuest(titleOf(one.guest), id, drained(one))];
  const usesHa = node.ha !== null;
  return [
    [noteDrain(name, { bootId, usesHa, moved: moved.map(drained), stopped: stopped.map(drained) })],
    [node, ...peers].map((one) => markLock(one.name, one.id, { replaces: one.mark?.lockId ?? null })),
    ...stopped.filter(({ guest }) => guest.ha).map(stop),
    usesHa ? [beginMaintenance(name, id, { node: name, peerIds: peers.map((peer) => peer.id) })] : [],
    ...moved.map((one) => [moveGuest(titleOf(one.guest), id, { ...drained(one), to: one.target ?? '' })]),
    ...stopped.filter(({ guest }) => !guest.ha).map(stop),
  ];
};

const noteDrain = jobStep({
  name: 'note-drain',
  title: 'Note what has to be brought back',
  needsNoWindow: true,
  uses: { locks: LockWork },
  do: ({ job, input }: StepWork<Drain>, { locks }) => locks.change(job, () => ({ drain: input })),
  undo: null,
});

const markLock = hostStep({
  name: 'mark-lock',
  title: 'Note the reboot lock on the node',
  needsNoWindow: true,
  uses: { locks: LockWork },
  async do({ job, host, input }: HostStepWork<{ readonly replaces: string | null }>, { locks }): Promise<void> {
    const { id, nodeName } = await locks.require(job);
    await host().change(SCRIPTS.markLock, { args: [id, nodeName, ...(input.replaces ? [input.replaces] : [])] });
  },
  /** The lock is held until `return-node` has ended. */
  undo: null,
});

type MaintenanceWork = HostStepWork<{ readonly node: string; readonly peerIds: readonly string[] }>;

const beginMaintenance = hostStep({
  name: 'begin-maintenance',
  title: 'Begin HA’s maintenance mode, and wait until its guests have left',
  undoTitle: 'End HA’s maintenance mode',
  uses: { locks: LockWork },

  async do(work: MaintenanceWork, { locks }): Promise<void> {
    // The plan may have waited in the queue.
    await locks.until(work, ({ peers }) => peers.flatMap(whyNotOnline));
    await work.host().change(SCRIPTS.setMaintenance, { args: ['enable', work.input.node] });
    // HA tries for ever. One failure may only have met a replication.
    const firstFailures = new Map<number, string>();
    await locks.until(work, ({ node }) => {
      const stuck = node.ha?.failedMoves.find(({ id, attempt }) => firstFailures.getOrInsert(id, attempt) !== attempt);
      if (stuck) throw new StepFailure(error('node_not_drained', node.name, { reason: 'moves', guestId: stuck.id }));
      return whyHaHasNotLeft(node);
    });
  },

  /** Any node can ask. If none answers, the job must not freeze: `return-node` asks again, and the lock is held until then. */
  async undo({ job, hostId, hostOf, input }: MaintenanceWork, { locks }): Promise<void> {
    // Somebody has cancelled the job during its last step, and the node may already be rebooting.
    if ((await locks.find(job))?.grantedAt) return;
    for (const id of [hostId, ...input.peerIds]) {
      const asked = hostOf(id).change(SCRIPTS.setMaintenance, { args: ['disable', input.node] });
      if (typeof (await asked.catch(hostFailure)) === 'string') return;
    }
  },
});

const grantLock = jobStep({
  name: 'grant-lock',
  title: 'Check all nodes and the arbiter again, and grant the lock',
  needsNoWindow: true,
  uses: { locks: LockWork },

  async do(work: StepWork<{ readonly findings: readonly Finding[] }>, { locks }): Promise<void> {
    if ((await locks.find(work.job))?.grantedAt) return;
    const { node } = await locks.until(work, whyNotDrained, 'fully');
    // A reboot before the grant is not the one that the release waits for.
    await locks.change(work.job, ({ drain }) => ({
      state: 'granted',
      drain: drain && { ...drain, bootId: node.bootId },
      findings: work.input.findings,
    }));
  },

  undo: null,
});
