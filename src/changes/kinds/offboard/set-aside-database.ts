import { Injectable } from '@nestjs/common';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { planned, type Step, type StepWork } from '../../engine/step.ts';

interface Input {
  /** Where the database is kept until it is deleted or put back. */
  readonly aside: string;
}

export const setAsideDatabase = (subject: string, hostId: string, input: Input) =>
  planned('set-aside-database', subject, hostId, input);

/** Moves the NSS database with the node's key out of the way. It is deleted only when nothing can fail any more. */
@Injectable()
export class SetAsideDatabase implements Step<Input> {
  readonly name = 'set-aside-database';

  async do({ host, input }: StepWork<Input>): Promise<void> {
    await host().change(SCRIPTS.setAsideDatabase, { args: [input.aside] });
  }

  async undo({ host, input }: StepWork<Input>): Promise<void> {
    await host().change(SCRIPTS.putBackDatabase, { args: [input.aside] });
  }
}
