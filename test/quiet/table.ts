import { BUDGET } from './budget.ts';
import type { Condition } from './record.ts';
import { countsOf, hasPassed, type CheckedMessage, type Verdict } from './verdict.ts';

const inSeconds = (ms: number): string => `${Math.round(ms / 1_000)} s`;

const conditionText = ({ state, hosts, from, until }: Condition): string =>
  [state, ...hosts, until === null ? 'to the end' : inSeconds(until - from)].join(' ');

const messageLines = (message: CheckedMessage): string[] => [
  `${inSeconds(message.delayMs).padStart(6)} to ${message.to ?? 'the provider'}: ${message.subject}`,
  ...(message.needless === undefined ? [] : [`       NEEDLESS: ${message.needless}`]),
  ...(message.false === undefined ? [] : [`       FALSE: ${message.false}`]),
];

/** A busy machine can be slow to bring a fault about, which then looks like a late message. */
const missedLine = ({ state, from, begunAt }: Condition): string => {
  const beginning = begunAt === undefined ? '' : `; the run took ${inSeconds(begunAt - from)} to begin it`;
  return `MISSED: no true message about ${state} within ${BUDGET[state].due} s${beginning}`;
};

/** An event, and below it its messages with their delay. */
export const rowOf = (verdict: Verdict): string => {
  const { event, messages, missed, unclosed, untold } = verdict;
  const cells = [
    (hasPassed([verdict]) ? 'ok' : 'FAILED').padEnd(6),
    new Date(event.startedAt).toISOString().slice(11, 19),
    (event.customer ?? 'all sites').padEnd(11),
    event.name.padEnd(54),
    String(messages.length).padStart(2),
    event.conditions.map(conditionText).join(', '),
  ];
  const details = [
    ...messages.flatMap(messageLines),
    ...missed.map(missedLine),
    ...untold.map((to) => `MISSED: ${to ?? 'the provider'} was not told afterwards what had happened`),
    ...unclosed.map((to) => `FALSE: ${to ?? 'the provider'} was not told that it is over`),
    ...(event.error === undefined ? [] : [`NOT PLAYED: ${event.error}`]),
  ];
  return [cells.join('  ').trimEnd(), ...details].join('\n        ');
};

export const tableOf = (verdicts: readonly Verdict[]): string => {
  const counts = countsOf(verdicts);
  const messages = verdicts.flatMap((verdict) => verdict.messages).length;
  const broken = verdicts.filter(({ event }) => event.error !== undefined).length;
  return [
    `RESULT  UTC       SITE         ${'EVENT'.padEnd(48)}  MESSAGES  WHAT THE RUN DID`,
    ...verdicts.map(rowOf),
    '',
    `${verdicts.length - 1} events after the installation, ${messages} messages${broken > 0 ? `, ${broken} not played` : ''}`,
    `needless messages: ${counts.needless}, missed faults: ${counts.missed}, false first sentences: ${counts.false}`,
  ].join('\n');
};
