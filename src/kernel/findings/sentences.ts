/** Text that is worded elsewhere: by a script, a tool or a validator, or at each of many unrelated places. */
export interface Detail {
  readonly detail: string;
}

export const detailAsMessage = (_subject: string, { detail }: Detail): string => detail;

export const detailAsRefusal = ({ detail }: Detail): string => detail;

/** For a code that only shell scripts raise, with `refuse code 'sentence'`. */
export const fromScript = (subject: string, { detail }: Detail): string => `${subject}: ${detail}.`;

/** For a finding with several fixed sentences. */
export const messageByReason =
  <Reason extends string>(sentences: Readonly<Record<Reason, string>>) =>
  (_subject: string, { reason }: { reason: Reason }): string =>
    sentences[reason];

/** For a refusal with several fixed sentences. */
export const refusalByReason =
  <Reason extends string>(sentences: Readonly<Record<Reason, string>>) =>
  ({ reason }: { reason: Reason }): string =>
    sentences[reason];
