import { setTimeout as wait } from 'node:timers/promises';
import { jobStep, type StepWork } from '../../engine/step.ts';
import { REARM_HA, SCRIPTS } from '../../../corosync/scripts.ts';
import { warning } from '../../../kernel/finding.ts';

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
export const disarmHa = jobStep({
  name: 'disarm-ha',
  title: 'Disarm the HA watchdogs',
  undoTitle: 'Arm them again',
  isUndoneBeforeFreeze: true,
  do: disarm,
  undo: armOnAll,
});

/** Arms HA again, if this job has disarmed it. */
export const armHa = jobStep({
  name: 'arm-ha',
  title: 'Arm the HA watchdogs',
  undoTitle: 'Disarm them',
  /** An undo of the job would only keep HA disarmed for longer. */
  ifItFails: ({ subject, message }) => warning('ha_not_armed', subject, { detail: message }),
  do: armOnAll,
  undo: disarm,
});
