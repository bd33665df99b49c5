import type { Behaviour } from './behaviour.ts';

type Values = Readonly<Record<string, string | number | null>>;

const changed = (title: string, was: Values, is: Values, isKept = Object.is): string[] =>
  Object.entries(was)
    .filter(([key, value]) => !isKept(value, is[key]))
    .map(([key, value]) => `${title} ${key} was ${value} and is ${is[key] ?? 'missing'}`);

const missing = (title: string, was: readonly string[], is: readonly string[]): string[] =>
  was.filter((one) => !is.includes(one)).map((one) => `${title} ${one} is missing`);

/** Programs read a column by its position, so a new one must come last. */
const keepsColumns = (was: string, is: string | undefined): boolean => `${is},`.startsWith(`${was},`);

/** Whether a new alert opens with all its findings, or gets some in an update, depends on which of the worker's loops comes first. */
const certainEvents = ({ events }: Behaviour): string[] =>
  events.filter((event) => !event.startsWith('alert.updated') || !events.includes(event.replace('updated', 'opened')));

/** One line for each thing that a program no longer gets. What is only added is no difference, except for a label of a metric. */
export const behaviourDifferences = (was: Behaviour, is: Behaviour): string[] => [
  ...changed('the exit code of', was.exitCodes, is.exitCodes),
  ...changed('while muted, the exit code of', was.exitCodesWhenMuted, is.exitCodesWhenMuted),
  ...changed('the first row of', was.csvColumns, is.csvColumns, keepsColumns),
  ...changed('the list of labels of', was.metricLabels, is.metricLabels),
  ...missing('the series', was.series, is.series),
  ...changed('the cause of', was.causes, is.causes),
  ...missing('the event', certainEvents(was), is.events),
  ...missing('the field', was.eventFields, is.eventFields),
];
