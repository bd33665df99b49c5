import type { HostStepWork, StepConduct, StepWork } from './step.ts';
import type { StepWords, UnstagedStep } from '../rules/jobs/plan.ts';
import type { Clock } from '../../kernel/time.ts';
import type { CLOCK } from '../../platform/clock/clock.ts';

type ClassOf<Service> = abstract new (...services: never[]) => Service;

/** The injection tokens of the services that a step needs, by the names under which it gets them. */
export type Tokens = Readonly<Record<string, ClassOf<unknown> | typeof CLOCK>>;

export type ServicesOf<Uses> = {
  readonly [Name in keyof Uses]: Uses[Name] extends ClassOf<infer Service> ? Service : Clock;
};

/** Everything about a step. */
export interface StepDeclaration<Input, Output, Work, Uses> extends StepConduct<Input, Output> {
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
