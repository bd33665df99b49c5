/** Characters that could end a line, move a cursor or reorder a line: C0, C1, Unicode separators, direction marks. */
const CONTROL_CHARACTERS = /[\u0000-\u001f\u007f-\u009f\u2028\u2029\u200e\u200f\u202a-\u202e\u2066-\u2069]+/gu;

export const inOneLine = (text: string): string => text.replace(CONTROL_CHARACTERS, ' ').trim();

/**
 * Checks the name of a customer, an arbiter, a credential, a token or a webhook. Names appear in mails, chats and terminals, where a line
 * of their own could pass for Umpire's.
 * @returns what is wrong, as the end of a sentence about the name; null if nothing is
 */
export const flawInName = (name: string): string | null => {
  const at = name.search(CONTROL_CHARACTERS);
  if (at < 0) return null;
  const code = name.charCodeAt(at).toString(16).toUpperCase().padStart(4, '0');
  return `must not contain line breaks or control characters, but has U+${code} at position ${at + 1}`;
};
