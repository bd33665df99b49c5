import type { Job } from './records/job.entity.ts';
import type { InstancePlace } from '../../corosync/qnetd/instance-place.ts';
import type { HostSession } from '../../inventory/hosts/host-session.ts';
import type { Finding } from '../../kernel/finding.ts';

/** What a step has to work with. */
export interface StepWork<Input, Output = void> {
  readonly job: Job;
  /** The name of the host or cluster that the step changes, for people. */
  readonly subject: string;
  readonly input: Input;
  /** The output of an earlier run of this step, or null. */
  readonly output: Output | null;
  /** Stores an output before the step is done, for a later run or an undo that has to know how far it got. */
  readonly remember: (soFar: Output) => Promise<void>;
  /** Any host of the job, by its id. */
  readonly hostOf: (hostId: string) => HostSession;
  /** The job's qnetd instance, and where it keeps its files. */
  readonly instanceId: string;
  readonly qnetd: InstancePlace;
  /** The output of another step of the job on this host; null before that step is done. */
  readonly outputOf: <Other>(step: StepWithOutput<Other>, hostId: string) => Other | null;
  /** Aborted when the work has to stop: the lease is lost, the service is stopping, or everything was frozen. */
  readonly signal: AbortSignal;
}

/** The same for a step that works on one host. */
export interface HostStepWork<Input, Output = void> extends StepWork<Input, Output> {
  readonly hostId: string;
  readonly host: () => HostSession;
}

/** A declared step (`declare-step.ts`), as far as a reader of its output has to know it. */
export interface StepWithOutput<Output> {
  readonly declaration: { readonly name: string; readonly do: (work: never, services: never) => Promise<Output> };
}

/** The output of a step that every plan has before this one, on the same host. */
export const requireOutput = <Output>(
  step: StepWithOutput<Output>,
  { outputOf, hostId }: Pick<HostStepWork<unknown>, 'outputOf' | 'hostId'>,
): Output => {
  const output = outputOf(step, hostId);
  if (output === null) throw new Error(`the step "${step.declaration.name}" has no output on host ${hostId}`);
  return output;
};

/** What the runner asks about a step before and after its work. */
export interface StepConduct<Input, Output> {
  /** Plans and journals store it, so it must never change. */
  readonly name: string;
  /** If true, the gates are checked again right before the step takes effect (step-gates.ts). Steps without it cannot affect quorum. */
  readonly touchesQuorum?: (direction: 'do' | 'undo', input: Input, output: Output | null) => boolean;
  /** If true, the step takes dead nodes off the list. Its command counts the votes against the quorum that follows from that. */
  readonly lowersQuorum?: (input: Input) => boolean;
  /** Turns a failure into a warning, for a step that is not worth undoing the job for. The job continues. */
  readonly ifItFails?: (cause: Finding) => Finding;
  /** For an effect that must not last while a job waits for a person: `undo` also runs before the job freezes, and the step stays as it is. */
  readonly isUndoneBeforeFreeze?: true;
}

/** A step that has its services, and is ready to run. Without type arguments, as the journal knows it: JSON in, JSON out. */
export interface Step<Input = unknown, Output = unknown> extends StepConduct<Input, Output> {
  readonly do: (work: StepWork<Input, Output>) => Promise<Output>;
  readonly undo: ((work: StepWork<Input, Output>) => Promise<void>) | null;
}

/** Part of the output of a step that is done but has a warning to report. */
export interface PassedOn {
  readonly passedOn?: Finding;
}

export const passedOn = (finding: Finding): Required<PassedOn> => ({ passedOn: finding });

/** The step cannot continue; the finding says why. Any other error counts as a bug in this service. */
export class StepFailure extends Error {
  constructor(readonly finding: Finding) {
    super(`${finding.subject}: ${finding.code}`);
  }
}
