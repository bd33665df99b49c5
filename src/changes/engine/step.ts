import type { InstancePlace } from '../../corosync/qnetd/instance-place.ts';
import type { HostSession } from '../../inventory/hosts/host-session.ts';
import type { Finding } from '../../kernel/finding.ts';
import type { StepWords, UnstagedStep } from '../rules/jobs/plan.ts';
import type { Job } from './records/job.entity.ts';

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

/** A declared step, as far as a reader of its output has to know it. */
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

type ClassOf<Service> = abstract new (...services: never[]) => Service;

/** The injection tokens of the services that a step needs, by the names under which it gets them. */
export type Tokens = Readonly<Record<string, ClassOf<unknown>>>;

export type ServicesOf<Uses> = {
  readonly [Name in keyof Uses]: Uses[Name] extends ClassOf<infer Service> ? Service : never;
};

/** Everything about a step. */
interface StepDeclaration<Input, Output, Work, Uses> extends StepConduct<Input, Output> {
  /** What it does, for people who read a plan. */
  readonly title: string;
  /** How it is undone, for the same readers. Another step's `undo` may do that. */
  readonly undoTitle?: string;
  /** It cannot be undone: once it has begun, the job can only move forward. */
  readonly lasting?: true;
  /** On nodes, it and its undo run only routine scripts, or none. Any other step on a restricted node makes its job need a window. */
  readonly needsNoWindow?: true;
  readonly uses?: Uses;
  /** Does only what is still missing, so running it twice has the same result as running it once. */
  readonly do: (work: Work, services: ServicesOf<Uses>) => Promise<Output>;
  /** Restores the previous state, whether `do` took effect fully, partly or not at all. null if there is nothing to undo, or no way to. */
  readonly undo: ((work: Work, services: ServicesOf<Uses>) => Promise<void>) | null;
}

/** A declaration as the engine knows it, which reads inputs and outputs back from JSON. */
export type AnyDeclaration = StepDeclaration<unknown, unknown, StepWork<unknown, unknown>, Tokens>;

/** Filled as the files are imported. A plan has to import its steps, so it cannot have one that is missing here. */
const DECLARED = new Map<string, AnyDeclaration>();

/** An input without required fields may be left out. */
type InputArgument<Input> = object extends Input ? [input?: Input] : [input: Input];

/** Declares a step that works on one host. @returns the function that puts it into a plan */
export const hostStep = <Input extends object, Output, Uses extends Tokens = Record<never, never>>(
  declaration: StepDeclaration<Input, Output, HostStepWork<Input, Output>, Uses>,
) => {
  const plan = register(declaration);
  const onHost = (subject: string, hostId: string, ...[input]: InputArgument<Input>) => plan(subject, hostId, input);
  return Object.assign(onHost, { declaration });
};

/** Declares a step that works on the records, or on several hosts. @returns the function that puts it into a plan */
export const jobStep = <Input extends object, Output, Uses extends Tokens = Record<never, never>>(
  declaration: StepDeclaration<Input, Output, StepWork<Input, Output>, Uses>,
) => {
  const plan = register(declaration);
  const onNoHost = (subject: string, ...[input]: InputArgument<Input>) => plan(subject, null, input);
  return Object.assign(onNoHost, { declaration });
};

const register = (declaration: Pick<AnyDeclaration, 'name' | 'lasting'>) => {
  const { name, lasting } = declaration;
  if (DECLARED.has(name)) throw new Error(`two steps are named "${name}"`);
  DECLARED.set(name, declaration as AnyDeclaration);
  return (subject: string, hostId: string | null, input: object = {}): UnstagedStep => ({
    name,
    subject,
    hostId,
    input: input as UnstagedStep['input'],
    // The digest of an approved plan covers this, and tells a missing key from `false`.
    ...(lasting && { lasting }),
  });
};

/** Sorted by name. */
export const declaredSteps = (): AnyDeclaration[] =>
  [...DECLARED.values()].toSorted((one, other) => one.name.localeCompare(other.name, 'en'));

export const needsWindow = ({ name }: { readonly name: string }): boolean => !DECLARED.get(name)?.needsNoWindow;

/** Steps that no longer exist, but that finished jobs still show. A migration makes sure that no unfinished job has one. */
export const FORMER_STEPS: ReadonlyMap<string, StepWords> = new Map([
  ['guard-devices', { title: 'Note which qnetd each node uses', undo: 'Return every node to it' }],
  ['hand-over', { title: 'Hand the vote over to the new device', undo: 'Hand it back' }],
  ['join-instance', { title: 'Connect the node to the new qnetd', undo: 'Connect it to the old one' }],
  ['remove-draft', { title: 'Remove the corosync.conf.new of an earlier job', undo: null }],
]);

/** An unknown step is called by its name. */
export const wordsFor = (name: string): StepWords => {
  const declaration = DECLARED.get(name);
  if (declaration) return { title: declaration.title, undo: declaration.undoTitle ?? null };
  return FORMER_STEPS.get(name) ?? { title: name, undo: null };
};
