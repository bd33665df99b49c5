import { setTimeout as wait } from 'node:timers/promises';
import { z } from 'zod';
import { restoreTimer } from '../../engine/config/config-change.ts';
import { configOf } from '../../rules/gates/node-config.ts';
import type { SeenNode } from '../../rules/gates/situation.ts';
import type { Stage } from '../../rules/jobs/plan.ts';
import type { ConfView } from '../../../corosync/conf/read.ts';
import { succeed, warning, type Finding } from '../../../kernel/finding.ts';
import { jobStep, type StepWork } from '../../engine/step.ts';
import { REARM_HA, SCRIPTS } from '../../../corosync/scripts.ts';
import { decideHa } from './rules/ha.ts';
import { lowerSbd, raiseSbd, sbdNodes, twoNodeFindings } from './rules/sbd-change.ts';
import { refreshSbd, sbdStages } from './sbd-steps.ts';

export const watchdogOptions = {
  adjustSbd: z
    .boolean()
    .optional()
    .describe(
      'Raise the timeouts of diskless sbd and Pacemaker if they are too short for a device. Both restart on one node at a time, and resources keep running.',
    ),
  disarmHa: z
    .boolean()
    .optional()
    .describe(
      'Disarm HA while corosync.conf changes, if Proxmox VE can. The guests of a node that fails meanwhile stay off. Defaults to false.',
    ),
};

/** What a job adds to its plan so that no watchdog resets a node. */
export interface WatchdogPlan {
  readonly findings: readonly Finding[];
  /** Before corosync.conf or a device is touched. */
  readonly before: readonly Stage[];
  /** Once the change is confirmed. */
  readonly after: readonly Stage[];
}

interface Change {
  readonly jobId: string;
  readonly cluster: string;
  readonly nodes: readonly SeenNode[];
  readonly options: z.output<z.ZodObject<typeof watchdogOptions>> & { readonly restoreAfterSeconds?: number };
  readonly changesConfig: boolean;
  readonly handsOver?: boolean;
}

const viewOf = ({ nodes: [first] }: Change): ConfView | null => {
  const config = first && configOf(first);
  return config?.ok ? config.value.view : null;
};

/** Time for HA to disarm, and for the nodes to revert an unconfirmed change before they arm it. */
const ARM_LATER_S = 180;

const aroundHa = ({ jobId, cluster, nodes, options, changesConfig, handsOver = false }: Change): WatchdogPlan => {
  if (!changesConfig && !handsOver) return { findings: [], before: [], after: [] };
  const mayDisarm = changesConfig && options.disarmHa === true;
  const { disarms, findings } = decideHa(cluster, nodes, { mayDisarm, handsOver });
  if (!disarms) return { findings, before: [], after: [] };
  const restore = restoreTimer(jobId, nodes.length, { afterSeconds: options.restoreAfterSeconds, device: 'stops' });
  const input = { hostIds: nodes.map(({ id }) => id), afterSeconds: restore.afterSeconds + ARM_LATER_S };
  return { findings, before: [[disarmHa(cluster, input)]], after: [[armHa(cluster, input)]] };
};

/** For a change that adds or keeps a device. Without `adjustSbd`, KEPT_DEVICE_GATES refuse a timeout that is too short. */
export const watchdogsWithDevice = (change: Change): WatchdogPlan => {
  const nodes = sbdNodes(change.nodes);
  const device = viewOf(change)?.quorum.device ?? null;
  const raised = change.options.adjustSbd ? raiseSbd(change.cluster, nodes, device) : succeed(null);
  const ha = aroundHa(change);
  return {
    findings: [...raised.findings, ...ha.findings],
    before: [...(raised.ok && raised.value ? sbdStages(raised.value, 'raise') : []), ...ha.before],
    // Nothing shows whether sbd needs a refresh after an earlier change, so `adjustSbd` always includes it.
    after: [...(change.changesConfig || change.options.adjustSbd ? [refreshSbd(nodes)] : []), ...ha.after],
  };
};

/** For a change that removes the device. `last` ends the job: with the short timeouts, no undo may bring the device back. */
export const watchdogsWithoutDevice = (
  change: Change,
  restoresTwoNode: boolean,
): WatchdogPlan & { readonly last: readonly Stage[] } => {
  const nodes = sbdNodes(change.nodes);
  const view = viewOf(change);
  // If another tool has removed the device, no gate has checked this.
  const isComplete =
    change.nodes.filter(({ facts }) => facts.runningVersion === String(view?.configVersion)).length ===
    view?.nodes.length;
  const lowered = lowerSbd(change.cluster, nodes, isComplete);
  const stages = lowered.change ? sbdStages(lowered.change, 'lower') : [];
  const ha = aroundHa(change);
  const ofTwoNode = restoresTwoNode ? twoNodeFindings(change.cluster, nodes, isComplete) : [];
  return {
    findings: [...ofTwoNode, ...lowered.findings, ...ha.findings],
    before: [restoresTwoNode ? refreshSbd(nodes) : [], ...ha.before],
    after: ha.after,
    last: stages.map((steps) => steps.map((step) => ({ ...step, lasting: true }))),
  };
};

interface Input {
  readonly hostIds: readonly string[];
  /** When the nodes arm HA by themselves, if the job has not. */
  readonly afterSeconds: number;
}

/** The scripts wait two minutes for the HA manager. */
const HA_MS = 160_000;

const RETRY_PAUSES_MS = [1_000, 4_000];

const nameOf = ({ job }: StepWork<Input>): string => `umpire-arm-ha-${job.id}`;

/** The last node disarms, so that every node has its timer by then. */
const disarm = async (work: StepWork<Input>): Promise<void> => {
  const { hostIds, afterSeconds } = work.input;
  for (const id of hostIds) {
    const args = [nameOf(work), id === hostIds.at(-1) ? 'leads' : 'follows', String(afterSeconds)];
    await work
      .hostOf(id)
      .change(SCRIPTS.disarmHa, { args, payload: { PAYLOAD_REARM: REARM_HA.text }, timeoutMs: HA_MS });
  }
};

/** @returns the failure of each node that has failed, by its id */
const armOn = async (work: StepWork<Input>, hostIds: readonly string[]): Promise<Map<string, unknown>> => {
  const options = { args: [nameOf(work)], timeoutMs: HA_MS };
  const failures = new Map<string, unknown>();
  const arm = (id: string): Promise<unknown> =>
    work
      .hostOf(id)
      .change(SCRIPTS.armHa, options)
      .catch((thrown: unknown) => failures.set(id, thrown));
  await Promise.all(hostIds.map(arm));
  return failures;
};

/**
 * Any node can arm, so one that has failed does not keep the others from it. That one is asked again, because it still has its timer.
 * If it stays away, the timer removes itself when it is due.
 */
export const armOnAll = async (work: StepWork<Input>): Promise<void> => {
  const { hostIds } = work.input;
  let failures = await armOn(work, hostIds);
  if (failures.size === hostIds.length) throw failures.get(hostIds[0] ?? '');
  for (const pauseMs of RETRY_PAUSES_MS) {
    if (failures.size === 0) return;
    await wait(pauseMs, undefined, { signal: work.signal });
    failures = await armOn(work, [...failures.keys()]);
  }
};

/** Makes Proxmox VE release its watchdogs. A job that continues after a freeze does so with HA armed. */
const disarmHa = jobStep({
  name: 'disarm-ha',
  title: 'Disarm the HA watchdogs',
  undoTitle: 'Arm them again',
  isUndoneBeforeFreeze: true,
  do: disarm,
  undo: armOnAll,
});

/** Arms HA again, if this job has disarmed it. */
const armHa = jobStep({
  name: 'arm-ha',
  title: 'Arm the HA watchdogs',
  undoTitle: 'Disarm them',
  /** An undo of the job would only keep HA disarmed for longer. */
  ifItFails: ({ subject, message }) => warning('ha_not_armed', subject, { detail: message }),
  do: armOnAll,
  undo: disarm,
});
