import { folded } from '../../kernel/folded.ts';

/** One condition of a filter. `anywhere`: in a name, an address or a reference. */
export interface Term {
  readonly where: 'anywhere' | 'customer' | 'arbiter' | 'tag' | 'state' | 'severity';
  readonly text: string;
  readonly isNegated: boolean;
}

/** The states by their words, also as the lists show them. `none`: not onboarded. */
const STATES = new Map([
  ...['ok', 'at-risk', 'lost', 'unknown'].map((state) => [state, state] as const),
  ['at risk', 'at-risk'],
  ['registered', 'none'],
  ['no vote', 'none'],
  ['no vote yet', 'none'],
]);
const SEVERITIES = ['critical', 'error', 'warning', 'info'];

/** A quote that is still open counts as closed, because a filter is read while it is being typed. */
const TERM =
  /(?=\S)(?<minus>-?)(?:(?<field>customer|arbiter|tag):\s*)?(?:["“„](?<quoted>[^"“”]*)["“”]?|(?<word>(?:at risk|no vote(?: yet)?)(?!\S)|\S*))/g;

/** The customer in `Hansen Bakery / bakery`, which counts as quoted. */
const BEFORE_SLASH = /^(?!-)([^:"“„]+)\//;

/** Reads `hansen at-risk -customer:"Spedition Krüger" arbiter:fra`. Any text is a valid filter. */
export const termsIn = (filter: string): Term[] =>
  [...folded(filter).replace(BEFORE_SLASH, '"$1" ').matchAll(TERM)].flatMap(({ groups = {} }): Term[] => {
    const { minus, field, quoted, word = '' } = groups;
    const isNegated = minus === '-';
    const state = !field && STATES.get(word);
    if (state) return [{ where: 'state', text: state, isNegated }];
    const where = (field as Term['where'] | undefined) ?? (SEVERITIES.includes(word) ? 'severity' : 'anywhere');
    const text = (quoted ?? word).trim();
    return text === '' ? [] : [{ where, text, isNegated }];
  });

/** Reads plain words, in which no character has a special meaning. */
export const wordsIn = (text: string): Term[] =>
  (folded(text).match(/\S+/g) ?? []).map((word) => ({ where: 'anywhere', text: word, isNegated: false }));
