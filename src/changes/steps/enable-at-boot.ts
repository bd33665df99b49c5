import { Injectable } from '@nestjs/common';
import { SCRIPTS } from '../../corosync/scripts.ts';
import { planned, type Step, type StepWork } from '../engine/step.ts';

interface QnetdInput {
  /** What the nodes have as `host:`. */
  readonly address: string;
}

export const enableQnetd = (subject: string, hostId: string, input: QnetdInput) =>
  planned('enable-qnetd', subject, hostId, input);

/** Makes a qnetd start at boot, without touching its process. */
@Injectable()
export class EnableQnetd implements Step<QnetdInput> {
  readonly name = 'enable-qnetd';
  /** The clusters of this qnetd need that, however the job ends. */
  readonly undo = null;

  async do({ host, qnetd, input }: StepWork<QnetdInput>): Promise<void> {
    await host().change(SCRIPTS.enableQnetd, { args: [qnetd.key, input.address] });
  }
}

export const enableQdevice = (subject: string, hostId: string) => planned('enable-qdevice', subject, hostId, {});

/** Makes a node's device start at boot, without touching its process. */
@Injectable()
export class EnableQdevice implements Step<object> {
  readonly name = 'enable-qdevice';
  /** The node needs that, however the job ends. */
  readonly undo = null;

  async do({ host }: StepWork<object>): Promise<void> {
    await host().change(SCRIPTS.enableQdevice);
  }
}
