import type { Answer } from './answer.ts';

export type Answers = Readonly<Record<string, Answer>>;

/** Fields for people to read. Their wording may change. */
const WORDING = new Set(['description', 'detail', 'mend', 'message', 'remedy', 'summary', 'text', 'title', 'why']);

/** So may that of the sentences of a diagnosis. Elsewhere, fields with these names are not sentences. */
const SENTENCE = /\.diagnosis(\.translations\.\w+)?\.(what|meaning|next)$/;

/** A refusal names the request that it answers, and each request has its own id. */
const mayDiffer = (at: string, field: string): boolean =>
  WORDING.has(field) || SENTENCE.test(`${at}.${field}`) || field === 'requestId';

type Fields = Readonly<Record<string, unknown>>;

const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const idOf = (value: unknown): unknown => (isFields(value) ? (value['id'] ?? value['rule']) : undefined);

const shown = (value: unknown): string => (JSON.stringify(value) ?? 'missing').slice(0, 100);

const listDifferences = (was: readonly unknown[], is: readonly unknown[], at: string): string[] => {
  if (was.length > 0 && was.every((row) => idOf(row) !== undefined)) {
    const today = new Map(is.map((row) => [idOf(row), row]));
    return was.flatMap((row) => differences(row, today.get(idOf(row)), `${at}[${String(idOf(row))}]`));
  }
  if (was.length !== is.length) return [`${at} had ${was.length} entries and has ${is.length}`];
  return was.flatMap((entry, index) => differences(entry, is[index], `${at}[${index}]`));
};

export const differences = (was: unknown, is: unknown, at: string): string[] => {
  if (Array.isArray(was) && Array.isArray(is)) return listDifferences(was, is, at);
  if (isFields(was) && isFields(is))
    return Object.keys(was).flatMap((key) => {
      if (!(key in is)) return [`${at}.${key} is missing`];
      const isOtherText = mayDiffer(at, key) && typeof was[key] === 'string' && typeof is[key] === 'string';
      return isOtherText ? [] : differences(was[key], is[key], `${at}.${key}`);
    });
  return was === is ? [] : [`${at} was ${shown(was)} and is ${shown(is)}`];
};

/** One line for each difference: the question that a program asks, and what it no longer finds in the answer. */
export const answerDifferences = (was: Answers, is: Answers): string[] =>
  Object.entries(was).flatMap(([path, answer]) =>
    differences(answer, is[path], '').map((difference) => `GET ${path}: ${difference.slice(1)}`),
  );
