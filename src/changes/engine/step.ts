import type { Finding } from '../../kernel/finding.ts';
import type { PlannedStep } from '../rules/jobs/plan.ts';
import type { InstancePlace } from '../../corosync/qnetd/instance-place.ts';
import type { Job } from './records/job.entity.ts';
import type { HostSession } from '../../inventory/hosts/host-session.ts';

/** What a step has to work with. */
export interface StepWork<Input, Output = unknown> {
  readonly job: Job;
  /** The name of the host or cluster that the step changes, for people. */
  readonly subject: string;
  /** null if the step works on no host. */
  readonly hostId: string | null;
  readonly input: Input;
  /** The output of an earlier run of this step, or null. */
  readonly output: Output | null;
  /** Stores an output before the step is done, for a later run or an undo that has to know how far it got. */
  readonly remember: (output: Readonly<Record<string, unknown>>) => Promise<void>;
  /** The host that the step works on. */
  readonly host: () => HostSession;
  /** Any other host of the job, by its id. */
  readonly hostOf: (hostId: string) => HostSession;
  /** Where the job's qnetd instance keeps its files. */
  readonly qnetd: InstancePlace;
  /** The output of another step of the job for this host; null before that step is done. */
  readonly outputOf: (step: string, hostId: string | null) => unknown;
  /** Aborted when the work has to stop: the lease is lost, the service is stopping, or everything was frozen. */
  readonly signal: AbortSignal;
}

/** Picked from a method, so that steps with different inputs fit into one list. */
type Undo<Input, Output> = { undo(work: StepWork<Input, Output>): Promise<void> }['undo'];

export interface Step<Input = never, Output = unknown> {
  readonly name: string;
  /** If true, the gates are checked again right before the step takes effect (step-gates.ts). Steps without it cannot affect quorum. */
  touchesQuorum?(direction: 'do' | 'undo', input: Input, output: Output | null): boolean;
  /** If true, the step takes dead nodes off the list. Its command counts the votes against the quorum that follows from that. */
  lowersQuorum?(input: Input): boolean;
  /** Turns a failure into a warning, for a step that is not worth undoing the job for. The job continues. */
  ifItFails?(cause: Finding): Finding;
  /** Does only what is still missing, so running it twice has the same result as running it once. */
  do(work: StepWork<Input, Output>): Promise<Output>;
  /** Restores the previous state, whether `do` took effect fully, partly or not at all. null if there is nothing to undo, or no way to. */
  readonly undo: Undo<Input, Output> | null;
}

/** Part of the output of a step that is done but has a warning to report. */
export interface PassedOn {
  readonly passedOn?: Finding;
}

export const passedOn = (finding: Finding): Required<PassedOn> => ({ passedOn: finding });

/** A step as the journal knows it, which reads inputs and outputs back from JSON. */
export type AnyStep = Step<unknown>;

/** The step cannot continue; the finding says why. Any other error counts as a bug in this service. */
export class StepFailure extends Error {
  constructor(readonly finding: Finding) {
    super(`${finding.subject}: ${finding.code}`);
  }
}

/** A step for a plan, with its input typed by the step's own definition. */
export const planned = <Input extends object>(
  name: string,
  subject: string,
  hostId: string | null,
  input: Input,
): Omit<PlannedStep, 'stage'> => ({ name, subject, hostId, input: input as Readonly<Record<string, unknown>> });
