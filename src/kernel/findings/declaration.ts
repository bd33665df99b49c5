import type { ActionMaker } from './actions.ts';

/** One sentence for each way in which a code is raised. The types of its parameters are what raising the code requires. */
export interface Sentences {
  /** What was found. The finding shows its parameters as `params`, except for `detail`, which is only for the sentence. */
  readonly message: (subject: string, params: never) => string;
  /** Why a request was refused with this code. */
  readonly refusal: (values: never) => string;
  /** Why a shell script ended with `refuse code 'said'`. */
  readonly script: (host: string, said: string) => string;
  /** What is true if the conformance check with this code is met. */
  readonly title: string;
}

type AtLeastOne<Of> = { [Key in keyof Of]: Pick<Of, Key> & Partial<Of> }[keyof Of];

interface Advice {
  /** What to do about it. It must be understandable alone, at a terminal and on a page. Backticks mark what is typed. */
  readonly remedy: string;
  /** The remedy with its real values. Only for a remedy that needs no decision of the user. */
  readonly action?: ActionMaker;
  /** Pages of the manual that say more, relative to `docs/`. */
  readonly see?: readonly string[];
  /** The HTTP status of a refusal, for the reference page. */
  readonly status?: number;
}

/** What the catalogue knows about a code. */
export type Declaration = AtLeastOne<Sentences> & Advice;

/** By code. A code is `snake_case`, and never changes its meaning, because programs switch on it. */
export type Declarations = Readonly<Record<string, Declaration>>;

/** The advice for what only a new version can fix. @param what is known about it, in whole sentences */
export const reportBug = (what: string): Advice => ({
  remedy: `${what} Report it as an issue in Umpire's repository, with this message, Umpire's version and its log.`,
  see: ['how-to/operate.md#report-a-bug'],
});

/** Declares several codes in the same way. */
export const each = <Code extends string, Shared extends Declaration>(
  codes: readonly Code[],
  declaration: Shared,
): Record<NoInfer<Code>, NoInfer<Shared>> =>
  Object.fromEntries(codes.map((code) => [code, declaration])) as Record<Code, Shared>;

/** Adds the same page of the manual to all codes of a subject. */
export const explainedIn = <Own extends Declarations>(page: string, declarations: Own): Own => ({
  ...declarations,
  ...Object.fromEntries(Object.entries(declarations).map(([code, own]) => [code, { ...own, see: [page] }])),
});

type WithRemedy<Own> = { [Code in keyof Own]: Own[Code] & Pick<Advice, 'remedy'> };

/** Declares several codes that have the same remedy, but their own sentences. */
export const sharing = <Own extends Readonly<Record<string, AtLeastOne<Sentences>>>>(
  advice: Advice,
  sentences: Own,
): NoInfer<WithRemedy<Own>> =>
  Object.fromEntries<object>(
    Object.entries(sentences).map(([code, own]) => [code, { ...advice, ...own }]),
  ) as WithRemedy<Own>;

/** Text that is worded elsewhere: by a script, a tool or a validator, or at each of many unrelated places. */
export interface Detail {
  readonly detail: string;
}

/** Follows from another finding: `cause` is its code, and `detail` its message. */
export interface Caused extends Detail {
  readonly cause: string;
}

export const detailAsMessage = (_subject: string, { detail }: Detail): string => detail;

export const detailAsRefusal = ({ detail }: Detail): string => detail;

/** A script knows best which of its commands failed, so its own words are the sentence. */
export const quoteScript = (host: string, said: string): string => `${host}: ${said}.`;

/** Declares a code that only scripts refuse with, in their own words. */
export const fromScript = (remedy: string): Pick<Sentences, 'script'> & Advice => ({ script: quoteScript, remedy });

type Sentence = string | ((subject: string, params: never) => string);

type ParamsOf<One> = One extends (subject: string, params: infer Params) => string ? Params : unknown;

/** A `reason`, with the parameters that its sentence takes. */
type WithReason<ByReason> = {
  [Reason in keyof ByReason]: { readonly reason: Reason } & ParamsOf<ByReason[Reason]>;
}[keyof ByReason];

/** For a finding with several sentences. */
export const messageByReason =
  <ByReason extends Readonly<Record<keyof ByReason, Sentence>>>(sentences: ByReason & Record<string, Sentence>) =>
  (subject: string, params: WithReason<ByReason>): string => {
    const sentence: Sentence = sentences[params.reason];
    return typeof sentence === 'string' ? sentence : sentence(subject, params as never);
  };

/** For a refusal with several fixed sentences. */
export const refusalByReason =
  <Reason extends string>(sentences: Readonly<Record<Reason, string>>) =>
  ({ reason }: { reason: Reason }): string =>
    sentences[reason];

/** What is wrong with a field, for a form that says so in its own words. */
export type Mistake = {
  minimum?: number;
  maximum?: number;
  mistake?: 'short' | 'long' | 'form' | 'subject';
  field?: string;
};
