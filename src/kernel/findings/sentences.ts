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

type Sentence = string | ((subject: string, params: never) => string);

type ParamsOf<One> = One extends (subject: string, params: infer Params) => string ? Params : unknown;

/** A `reason`, with the parameters that its sentence takes. */
type WithReason<Sentences> = {
  [Reason in keyof Sentences]: { readonly reason: Reason } & ParamsOf<Sentences[Reason]>;
}[keyof Sentences];

/** For a finding with several sentences. */
export const messageByReason =
  <Sentences extends Readonly<Record<keyof Sentences, Sentence>>>(sentences: Sentences & Record<string, Sentence>) =>
  (subject: string, params: WithReason<Sentences>): string => {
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
