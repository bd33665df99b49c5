import { Injectable } from '@nestjs/common';
import { warning, type Finding } from '../../../kernel/finding.ts';
import { REARM_HA, SCRIPTS } from '../../../corosync/scripts.ts';
import { planned, type Step, type StepWork } from '../../engine/step.ts';

interface Input {
  readonly hostIds: readonly string[];
  /** When the nodes arm HA by themselves, if the job has not. */
  readonly afterSeconds: number;
}

/** The scripts wait two minutes for the HA manager. */
const HA_MS = 160_000;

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

/** Any node can arm, so one that has failed does not keep the others from it. */
const arm = async (work: StepWork<Input>): Promise<void> => {
  const options = { args: [nameOf(work)], timeoutMs: HA_MS };
  const tried = await Promise.allSettled(
    work.input.hostIds.map((id) => work.hostOf(id).change(SCRIPTS.armHa, options)),
  );
  const failures = tried.filter((one) => one.status === 'rejected');
  if (failures.length === tried.length) throw failures[0]?.reason;
};

export const disarmHa = (subject: string, input: Input) => planned('disarm-ha', subject, null, input);

/** Makes Proxmox VE release its watchdogs. */
@Injectable()
export class DisarmHa implements Step<Input> {
  readonly name = 'disarm-ha';
  readonly do = disarm;
  readonly undo = arm;
}

export const armHa = (subject: string, input: Input) => planned('arm-ha', subject, null, input);

/** Arms HA again, if this job has disarmed it. */
@Injectable()
export class ArmHa implements Step<Input> {
  readonly name = 'arm-ha';
  readonly do = arm;
  readonly undo = disarm;

  /** An undo of the job would only keep HA disarmed for longer. */
  ifItFails({ subject, message }: Finding): Finding {
    return warning('ha_not_armed', subject, { detail: message });
  }
}
