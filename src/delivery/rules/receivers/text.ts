import { factsOf, WHAT_TO_DO, type Message } from './message.ts';

/**
 * Escapes a text and cuts it to a limit, never inside a character or an escape.
 * @param bytes a limit in bytes also keeps one in characters, however the receiver counts them
 */
export const fitted = (text: string, bytes: number, escape = (letter: string): string => letter): string => {
  const letters = Array.from(text, (letter) => escape(letter));
  let length = Buffer.byteLength(letters.join(''));
  if (length <= bytes) return letters.join('');
  while (length > bytes - Buffer.byteLength('…')) length -= Buffer.byteLength(letters.pop() ?? '');
  return `${letters.join('')}…`;
};

const ENTITIES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;' };

export const inHtml = (letter: string): string => ENTITIES[letter] ?? letter;

/** A backslash does not stop `@channel` or `<!here>`, but a space without width does. */
export const inMarkdown = (letter: string): string =>
  letter.replace(/[\\`*_~|[\]<>#&]/, '\\$&').replace(/[@<]/, '$&\u200b');

/** Chats turn a bare address into a link, unless a space without width interrupts it. @param own Umpire's link, which stays one */
export const withoutLinks = (text: string, own: string | null = null): string =>
  (own === null ? [text] : text.split(own))
    .map((part) => part.replace(/:(?=\/\/)|www(?=\d*\.)|mailto(?=:)/gi, '$&\u200b'))
    .join(own ?? '');

/** Everything in one text. If that is too long, the findings are cut, and not the remedy or the link. */
export const wholeText = (message: Message, bytes: number, escape?: (letter: string) => string): string => {
  const { text, remedy, action, link } = message;
  const facts = factsOf(message).map(([name, value]) => `${name}: ${value}`);
  const parts = [remedy && `${WHAT_TO_DO}: ${remedy}`, action !== 'inform' && link, facts.join('\n')];
  const end = fitted(parts.flatMap((part) => (part ? [`\n\n${part}`] : [])).join(''), bytes / 2, escape);
  return fitted(text, bytes - Buffer.byteLength(end), escape) + end;
};
