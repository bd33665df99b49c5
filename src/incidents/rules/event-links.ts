import { MINUTE_MS, type Instant } from '../../kernel/time.ts';
import type { ClusterEvent, EventKind } from '../../votes/rules/events/event.ts';
import type { IncidentState } from './incident-state.ts';

export interface Linkable extends Pick<IncidentState, 'key' | 'severity' | 'since' | 'clearedAt'> {
  readonly assessment: Pick<IncidentState['assessment'], 'remaining'>;
  readonly resolvedAt: Instant | null;
}

/** Umpire notices a change up to a minute late, and the journals may then date it earlier. */
export const SLACK_MS = MINUTE_MS;

/** The keys of the incidents that can be about each kind of event. Certificates, disks and bad lines have others. */
const KEYS: Readonly<Record<EventKind, RegExp>> = {
  no_quorum: /^(outage|quorum|site):[^:]+$/,
  node_down: /^(outage|quorum|site|cluster):[^:]+$/,
  no_vote: /^(outage|quorum|site|cluster|arbiter):[^:]+$/,
  split_brain: /^quorum:[^:]+$/,
  unchecked: /^((quorum|site|cluster|access):[^:]+|umpire|checks|tunnels)$/,
};

export const mayBeAboutEvents = ({ key }: Pick<Linkable, 'key'>): boolean =>
  Object.values(KEYS).some((keys) => keys.test(key));

/** @returns null while its cause lasts, or another fault remains */
export const endedAt = ({ assessment, clearedAt, resolvedAt }: Linkable): Instant | null =>
  (assessment.remaining ? null : clearedAt) ?? resolvedAt;

/** For an incident that has affected the cluster of the event. */
export const isAbout = (incident: Linkable, { kind, from, to }: ClusterEvent): boolean => {
  const { key, since, severity } = incident;
  const overlaps = since <= (to ?? Infinity) && from < (endedAt(incident) ?? Infinity);
  // A warning can be open for weeks, so it is not about every event in that time.
  const isSerious = severity === 'critical' || severity === 'error';
  return KEYS[kind].test(key) && overlaps && (isSerious || since >= from - SLACK_MS);
};
