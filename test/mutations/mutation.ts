/** A small mistake that somebody could make in the source. */
export interface Mutation {
  /** What the mistake does, in a few words. */
  readonly what: string;
  /** From the project's directory. */
  readonly file: string;
  /** Must occur exactly once in the file. */
  readonly from: string;
  readonly to: string;
}

/** @throws if the mutation does not fit this text, or changes nothing */
export const mutate = (text: string, { file, from, to }: Mutation): string => {
  const parts = text.split(from);
  if (parts.length !== 2) throw new Error(`${file} has this text ${parts.length - 1} times instead of once: ${from}`);
  if (from === to) throw new Error(`the mutation of ${file} changes nothing`);
  return parts.join(to);
};
