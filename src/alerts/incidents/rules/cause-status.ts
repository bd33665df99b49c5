import { KEYS, narrowTo, type Assessment, type Meaning } from '../../../diagnosis/rules/cause.ts';
import type { CauseStatus } from './review.ts';

/** With these, a cause that is not seen may still be there. */
const BLIND: readonly Meaning[] = ['unknown', 'votes_unknown'];

/** What the assessment of one cluster or arbiter says about the cause with this key. */
export const statusIn = (key: string, assessment: Assessment | null): CauseStatus => {
  if (assessment === null) return 'over';
  return narrowTo(key, assessment) ?? (BLIND.includes(assessment.meaning) ? 'unknown' : 'over');
};

/** A site may have several clusters, whose nodes are all at fault. */
const combined = (first: Assessment, all: readonly Assessment[]): Assessment => {
  const [cause] = first.causes;
  if (!cause || !first.key.startsWith(KEYS.site(''))) return first;
  const alike = all.flatMap(({ causes }) => causes.filter(({ code }) => code === cause.code));
  return { ...first, causes: [{ ...cause, culprits: [...new Set(alike.flatMap(({ culprits }) => culprits))] }] };
};

/** A cause lasts while any alert shows it. */
export const statusOfAll = (statuses: readonly CauseStatus[]): CauseStatus => {
  const present = statuses.filter((status) => typeof status !== 'string');
  const [first] = present;
  if (first) return combined(first, present);
  return statuses.includes('unknown') ? 'unknown' : 'over';
};
