import type { Instant } from '../../kernel/time.ts';
import { bad, type Symptom } from './symptom.ts';

/** @param owner such as "Cluster duo" */
export const breakSymptom = (owner: string, areFrequent: boolean, now: Instant): Symptom => ({
  rule: 'frequent_breaks',
  verdict: bad(areFrequent),
  since: now,
  summary: `${owner} keeps having short outages.`,
  findings: [],
  details: {},
});
