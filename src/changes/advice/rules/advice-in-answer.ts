import type { Action } from '../../../kernel/action.ts';
import { quoted } from '../../../kernel/shell-word.ts';

/** What a part of an answer is about. */
export interface AdviceSubject {
  readonly clusterId: string | null;
  readonly arbiterId: string | null;
  readonly jobId: string | null;
}

/** A finding or a conformance check in an answer. */
export interface Advice {
  readonly code: string;
  readonly subject: string;
  readonly params?: Readonly<Record<string, unknown>>;
  subjectName?: string | null;
  message?: string;
  mend?: string | null;
  action?: Action | null;
}

/** A step of a plan or a job. */
interface Step {
  readonly subject: string;
  subjectName?: string | null;
}

export interface PlacedAdvice extends AdviceSubject {
  readonly advice: Advice;
}

export interface PartsOfAnswer {
  readonly advice: PlacedAdvice[];
  readonly steps: { readonly step: Step; readonly clusterId: string | null }[];
}

type Fields = Readonly<Record<string, unknown>>;

const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;

const isAdvice = (value: Fields): value is Fields & Advice =>
  typeof value['code'] === 'string' && typeof value['subject'] === 'string' && ('message' in value || 'mend' in value);

const isStep = (value: Fields): value is Fields & Step => 'stage' in value && typeof value['subject'] === 'string';

const ID = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/.source;
const ONLY_ID = new RegExp(`^${ID}$`);

/** The cluster, arbiter and job that these fields name, or else those of the enclosing part. */
export const placeIn = (fields: unknown, outer: AdviceSubject): AdviceSubject => {
  if (!isFields(fields)) return outer;
  const idOf = (part: keyof AdviceSubject, field: string = part): string | null => {
    const id = field in fields ? fields[field] : outer[part];
    return typeof id === 'string' && ONLY_ID.test(id) ? id : null;
  };
  const isJob = 'cancelRequested' in fields;
  return { clusterId: idOf('clusterId'), arbiterId: idOf('arbiterId'), jobId: idOf('jobId', isJob ? 'id' : 'jobId') };
};

/** @param requestedId an approval names its cluster only in its request. That names the nodes of its steps, but it offers no further job */
export const partsOf = (
  value: unknown,
  outer: AdviceSubject,
  found: PartsOfAnswer = { advice: [], steps: [] },
  requestedId: string | null = null,
): PartsOfAnswer => {
  if (Array.isArray(value)) for (const item of value) partsOf(item, outer, found, requestedId);
  if (!isFields(value)) return found;
  if (isAdvice(value)) {
    found.advice.push({ advice: value, ...placeIn(value.params, outer) });
    return found;
  }
  if (isStep(value)) found.steps.push({ step: value, clusterId: outer.clusterId ?? requestedId });
  const place = placeIn(value, outer);
  const requested = placeIn(value['request'], { ...outer, clusterId: requestedId });
  for (const inner of Object.values(value)) partsOf(inner, place, found, requested.clusterId);
  return found;
};

/** An id as the argument of an `umpire` command. `umpire api` has its ids in paths, which take no names. */
const ARGUMENT = new RegExp(`(?<=\\bumpire (?:keys confirm|[a-z-]+) |--customer |--cluster )${ID}`, 'g');

export const idsInCommands = (text: string): string[] => text.match(ARGUMENT) ?? [];

/** @param names what to type instead of each id */
export const withNamesInCommands = (text: string, names: ReadonlyMap<string, string>): string =>
  text.replaceAll(ARGUMENT, (id) => {
    const name = names.get(id);
    // It would be taken for an option.
    return name === undefined || name.startsWith('-') ? id : quoted(name);
  });
