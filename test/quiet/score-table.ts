import type { RecordedEvent } from './accounts.ts';
import type { Mismatch } from './compare.ts';
import { countOf, disagrees, errorsOf, isTrueRecord, type SiteScore } from './score.ts';
import type { TrueEvent } from './truth.ts';

const ERRORS = ['missed', 'invented', 'misdated'] as const;

const timeText = (at: number): string => (at === Infinity ? 'no end' : new Date(at).toISOString().slice(11, 21));

const eventText = (event: RecordedEvent & Partial<Pick<TrueEvent, 'causes'>>): string => {
  const { kind, node, from, fromLatest, to, cause, causes, savedByVote } = event;
  const start = fromLatest === undefined ? timeText(from) : `${timeText(from)}…${timeText(fromLatest)}`;
  const length = to === Infinity ? '' : `(${((to - from) / 1_000).toFixed(1)} s)`;
  const details = [node, cause ?? causes?.join(', '), savedByVote && 'saved by the vote'];
  return [kind, start, 'to', timeText(to), length, ...details].filter(Boolean).join(' ');
};

const mismatchText = ({ error, why, truth, recorded }: Mismatch): string =>
  [
    `${error.toUpperCase()}${why === undefined ? '' : `: ${why}`}`,
    ...(truth ? [`  nodes:  ${eventText(truth)}`] : []),
    ...(recorded ? [`  Umpire: ${eventText(recorded)}`] : []),
  ].join('\n        ');

/** A mismatch is printed once, with all the places that have it. */
const mismatchLines = ({ accounts }: SiteScore): string[] => {
  const all = accounts.flatMap(({ source, mismatches }) =>
    mismatches.map((one) => ({ source, text: mismatchText(one) })),
  );
  return [...Map.groupBy(all, ({ text }) => text)].map(
    ([text, places]) => `${text}\n          in:     ${places.map(({ source }) => source).join(', ')}`,
  );
};

export const siteText = (score: SiteScore): string => {
  const { customer, truth, accounts, interruptions } = score;
  if (isTrueRecord([score])) return `ok      ${customer}`;
  const numbers = Object.entries(interruptions).map(([source, count]) => `${count} in ${source}`);
  return [
    `FAILED  ${customer}. Its nodes said:`,
    ...truth.map((event) => `  ${eventText(event)}`),
    ...mismatchLines(score),
    ...(disagrees(score) ? [`INTERRUPTIONS: ${numbers.join(', ')}`] : []),
    ...(accounts.length === 0 ? ['NOT SCORED: Umpire was not asked'] : []),
  ].join('\n        ');
};

const row = (name: string, cells: readonly (string | number)[]): string =>
  name.padEnd(20) + cells.map((cell) => String(cell).padStart(10)).join('');

export const scoreTableOf = (scores: readonly SiteScore[]): string => {
  const { missed, invented, misdated, disagreeing } = errorsOf(scores);
  const bySource = Map.groupBy(
    scores.flatMap(({ accounts }) => accounts),
    ({ source }) => source,
  );
  const sourceRows = [...bySource].map(([source, accounts]) =>
    row(source, [accounts.reduce((sum, { due }) => sum + due, 0), ...ERRORS.map((error) => countOf(accounts, error))]),
  );
  return [
    ...scores.map(siteText),
    '',
    row('RECORD', ['EVENTS', ...ERRORS.map((error) => error.toUpperCase())]),
    ...sourceRows,
    '',
    `missed events: ${missed}, invented: ${invented}, misdated: ${misdated}, sites whose numbers of interruptions differ: ${disagreeing}`,
  ].join('\n');
};
