import { folded } from '../../kernel/folded.ts';

/** One condition of a filter. `anywhere`: in a name, an address or a reference. */
export interface Term {
  readonly where: 'anywhere' | 'customer' | 'arbiter' | 'tag' | 'state';
  readonly text: string;
  readonly isNegated: boolean;
}

const STATES = ['ok', 'at-risk', 'lost', 'unknown'];

/** A quote that is still open counts as closed, because a filter is read while it is being typed. */
const TERM = /(?=\S)(?<minus>-?)(?:(?<field>customer|arbiter|tag):\s*)?(?:["“„](?<quoted>[^"“”]*)["“”]?|(?<word>\S*))/g;

/** Reads `hansen at-risk -customer:"Spedition Krüger" arbiter:fra`. Any text is a valid filter. */
export const termsIn = (filter: string): Term[] =>
  [...folded(filter).matchAll(TERM)].flatMap(({ groups: { minus, field, quoted, word = '' } = {} }) => {
    const where = (field as Term['where'] | undefined) ?? (STATES.includes(word) ? 'state' : 'anywhere');
    const text = (quoted ?? word).trim();
    return text === '' ? [] : [{ where, text, isNegated: minus === '-' }];
  });

/** Reads plain words, in which no character has a special meaning. */
export const wordsIn = (text: string): Term[] =>
  (folded(text).match(/\S+/g) ?? []).map((word) => ({ where: 'anywhere', text: word, isNegated: false }));
