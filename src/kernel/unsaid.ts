/** A sentence is a repetition if this share of its words was already said. */
const REPEATED = 0.8;

/** Short words say little, except these. */
const wordsOf = (text: string): string[] => text.toLowerCase().match(/[\p{L}\d_-]{4,}|\bnot?\b/gu) ?? [];
const typedIn = (text: string): string[] => [...text.matchAll(/`([^`]+)`/g)].map(([, typed = '']) => typed);

/** The sentences of a remedy that tell the reader of a message something new. */
export const unsaid = (remedy: string, message: string): string => {
  const said = new Set(wordsOf(message));
  const isRepeated = (sentence: string): boolean => {
    const words = wordsOf(sentence);
    const share = words.filter((word) => said.has(word)).length / words.length;
    return share >= REPEATED && typedIn(sentence).every((typed) => message.includes(typed));
  };
  return remedy
    .split(/(?<=[.?]) (?=[A-Z`]|qnetd|corosync|sbd|sshd)/)
    .filter((sentence) => !isRepeated(sentence))
    .join(' ');
};
