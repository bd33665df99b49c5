import { Injectable } from '@nestjs/common';
import { DependenciesStore } from '../../../inventory/arbiters/dependencies.store.ts';
import { Database } from '../../../platform/database/database.ts';
import { planned, type Step, type StepWork } from '../../engine/step.ts';

interface Input {
  readonly clusterId: string;
  /** Those that the plan knew. A promotion while the job runs adds another, which has to stay. */
  readonly dependencyIds: readonly string[];
}

/** The other qnetds may be stopped afterwards, so the job cannot go back to them. */
export const recordArrival = (subject: string, input: Input) => ({
  ...planned('record-arrival', subject, null, input),
  lasting: true,
});

/** Records that the devices and corosync.conf of a cluster need no qnetd but the one on its record. */
@Injectable()
export class RecordArrival implements Step<Input> {
  readonly name = 'record-arrival';
  readonly undo = null;

  constructor(
    private readonly database: Database,
    private readonly dependencies: DependenciesStore,
  ) {}

  do({ input }: StepWork<Input>): Promise<void> {
    return this.database.write((tx) => this.dependencies.remove(tx, input.clusterId, input.dependencyIds));
  }
}
