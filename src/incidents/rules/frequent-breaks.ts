import { bad, type Symptom } from '../../alerts/rules/symptom.ts';
import { causeIs } from '../../diagnosis/rules/cause.ts';
import { hasElapsed } from '../../kernel/clock-change.ts';
import { HOUR_MS, type Instant } from '../../kernel/time.ts';
import type { MemberAlert } from './alert-cause.ts';
import type { Break, Reviewed } from './incident-state.ts';
import type { Timer } from './sighting.ts';

export const BREAKS_PERIOD_MS = HOUR_MS;
/** As many as a line may have reconnections. */
const MOST_BREAKS = 5;

const recent = (breaks: readonly Break[], now: Instant): Break[] =>
  breaks.filter(({ endedAt }) => !hasElapsed(endedAt, BREAKS_PERIOD_MS, now));

/** @param ended the timers of a cause that has just ended */
export const withBreaks = (breaks: readonly Break[], ended: readonly Timer[], now: Instant): readonly Break[] => {
  const hosts = [...new Set(ended.flatMap(({ host }) => host ?? []))];
  return hosts.length === 0 ? breaks : [...recent(breaks, now), ...hosts.map((host) => ({ host, endedAt: now }))];
};

/**
 * Counts each host by itself, and on an arbiter each qnetd. So a round of patches is no reason to warn.
 * @param incidents those of one cluster or arbiter
 */
export const hasFrequentBreaks = (incidents: readonly Reviewed[], now: Instant): boolean => {
  const places = incidents.flatMap(({ assessment, waiting }) => {
    const [cause] = (waiting?.longest?.assessment ?? assessment).causes;
    if (!waiting || !causeIs(cause?.code, 'countsAsBreak')) return [];
    return recent(waiting.breaks, now).map(({ host }) => host);
  });
  return [...Map.groupBy(places, (place) => place).values()].some(({ length }) => length > MOST_BREAKS);
};

/** @param owner such as "Cluster duo" */
export const breakSymptom = (owner: string, areFrequent: boolean, now: Instant): Symptom => ({
  rule: 'frequent_breaks',
  verdict: bad(areFrequent),
  since: now,
  summary: `${owner} keeps having short outages.`,
  findings: [],
  details: {},
});

/** Whether an alert warns only of breaks that are over, and of no lasting fault. */
export const warnsOfShortBreaks = ({ rule, findings }: Pick<MemberAlert, 'rule' | 'findings'>): boolean =>
  rule === 'frequent_breaks' || (rule === 'bad_line' && findings.every(({ code }) => code === 'line_reconnects'));
