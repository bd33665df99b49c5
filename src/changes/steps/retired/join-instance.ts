import { Injectable } from '@nestjs/common';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import type { Step, StepWork } from '../../engine/step.ts';
import type { ConfigText } from '../../engine/config/config-change.ts';
import { awaitRunning } from '../../engine/config/running-config.ts';
import type { NssPlace } from '../certificates/host-certificate.ts';
import { StartQdevice } from '../device/qdevice.ts';

interface Input extends Pick<NssPlace, 'stage' | 'live'> {
  /** The configuration that corosync has to run first, because it tells the device where qnetd is. */
  readonly config: Pick<ConfigText, 'sha256' | 'version'>;
  /** Node votes that must be online, so that the cluster keeps quorum whatever the device does. */
  readonly votes: number;
}

/**
 * No plan has this step any more. It finishes moves that an earlier version began.
 *
 * Connects the stopped device of one node to its new qnetd instance, with the key and certificate that were prepared for it. This is a
 * single step for each node, so that no node waits for another one, which may have died.
 */
@Injectable()
export class JoinInstance implements Step<Input> {
  readonly name = 'join-instance';

  constructor(private readonly device: StartQdevice) {}

  touchesQuorum(direction: 'do' | 'undo'): boolean {
    return this.device.touchesQuorum(direction);
  }

  async do(work: StepWork<Input>): Promise<void> {
    const { stage, live, config } = work.input;
    await awaitRunning(work.host(), config);
    await work.host().change(SCRIPTS.swapDatabase, { args: [stage, live] });
    return this.device.do(work);
  }

  async undo(work: StepWork<Input>): Promise<void> {
    const { stage, live } = work.input;
    await this.device.undo(work);
    await work.host().change(SCRIPTS.removeCertificates, { args: [stage, live] });
  }
}
