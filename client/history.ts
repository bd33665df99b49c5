/* The past as one list, for the command and the dashboard. */

import type { ClusterEvent, Incident } from './generated/types.ts';
import type { Umpire } from './umpire.ts';

/** An event with the incident that it belongs to, or an incident that no event covers. */
export type HistoryRow =
  | { readonly event: ClusterEvent; readonly incident: Incident | undefined }
  | { readonly event?: undefined; readonly incident: Incident };

/** Umpire notices a change up to a minute late, and the journals may then date it earlier. */
const SLACK_MS = 60_000;
/** How long before an event the incident that it belongs to is looked for. */
const LOOK_BACK_MS = 24 * 60 * 60_000;

/** The keys of the incidents that can be about each kind of event. Certificates, disks and bad lines have others. */
const KEYS: Readonly<Record<ClusterEvent['kind'], RegExp>> = {
  no_quorum: /^(outage|quorum|site):[^:]+$/,
  node_down: /^(outage|quorum|site|cluster):[^:]+$/,
  no_vote: /^(outage|quorum|site|cluster|arbiter):[^:]+$/,
  split_brain: /^quorum:[^:]+$/,
  unchecked: /^((quorum|site|cluster|access):[^:]+|umpire|checks|tunnels)$/,
};

/** A row shows the last cause of an incident. */
export const startOf = ({ event, incident }: HistoryRow): string => (event ? event.from : incident.causeSince);

/** @returns null while it lasts */
export const endOf = ({ event, incident }: HistoryRow): string | null =>
  event ? event.to : (incident.clearedAt ?? incident.resolvedAt);

const endMs = (row: HistoryRow): number => Date.parse(endOf(row) ?? '') || Infinity;

const concerns = ({ clusterId, customerId, affected }: Incident, event: ClusterEvent): boolean => {
  if (clusterId !== null) return clusterId === event.clusterId;
  if (customerId !== null) return customerId === event.customerId;
  return affected.clusters > affected.first.length || affected.first.some((one) => one.clusterId === event.clusterId);
};

const beganDuring = ({ since }: Incident, { from, to }: ClusterEvent): boolean =>
  Date.parse(since) >= Date.parse(from) - SLACK_MS && (to === null || since <= to);

/** A warning can be open for weeks, so it is not about every event in that time. */
const isAbout = (incident: Incident, event: ClusterEvent): boolean =>
  KEYS[event.kind].test(incident.key) &&
  concerns(incident, event) &&
  endMs({ incident }) > Date.parse(event.from) &&
  (beganDuring(incident, event) || (incident.since < event.from && ['critical', 'error'].includes(incident.severity)));

/** A device notices some seconds before or after corosync that the network is gone, or back. */
const DEVICE_MS = 20_000;

/** A cluster without quorum has no vote either, which is no news. */
const isPartOfStop = (event: ClusterEvent, stops: readonly ClusterEvent[]): boolean =>
  event.kind === 'no_vote' &&
  stops.some(
    (stop) =>
      stop.clusterId === event.clusterId &&
      Date.parse(event.from) >= Date.parse(stop.from) - DEVICE_MS &&
      Date.parse(event.from) < endMs({ event: stop, incident: undefined }) &&
      endMs({ event, incident: undefined }) <= endMs({ event: stop, incident: undefined }) + DEVICE_MS,
  );

/** Oldest first. Time in which nothing was checked is left out if an incident gives the reason. */
export const historyOf = (events: readonly ClusterEvent[], incidents: readonly Incident[]): HistoryRow[] => {
  const covered = new Set<Incident>();
  const rows: HistoryRow[] = [];
  const stops = events.filter(({ kind }) => kind === 'no_quorum');
  for (const event of events) {
    const own = incidents.filter((incident) => isAbout(incident, event));
    if (event.kind === 'unchecked' && own.length > 0) continue;
    for (const incident of own) if (beganDuring(incident, event)) covered.add(incident);
    if (isPartOfStop(event, stops)) continue;
    rows.push({ event, incident: own.find(({ notified }) => notified) ?? own[0] });
  }
  for (const incident of incidents) if (!covered.has(incident)) rows.push({ incident });
  // Of events that begin together, the lost quorum comes last, as their result.
  const isLoss = ({ event }: HistoryRow): number => Number(event?.kind === 'no_quorum');
  return rows.sort((a, b) => Date.parse(startOf(a)) - Date.parse(startOf(b)) || isLoss(a) - isLoss(b));
};

export type Subject = { clusterId?: string; arbiterId?: string; customerId?: string };

/** Newest first. */
export const readEvents = async (
  umpire: Umpire,
  query: Subject & { from?: string },
  most = Infinity,
): Promise<ClusterEvent[]> => {
  const events: ClusterEvent[] = [];
  for await (const event of umpire.clusterEvents.all({ ...query, limit: Math.min(most, 500) }))
    if (events.push(event) === most) break;
  return events;
};

/** All that happened since a time, or still lasted then. The events and incidents are newest first. */
export const readHistory = async (
  umpire: Umpire,
  subject: Subject,
  from: number,
): Promise<{ rows: HistoryRow[]; events: ClusterEvent[]; incidents: Incident[] }> => {
  const events = await readEvents(umpire, { ...subject, from: new Date(from).toISOString() });
  const earliest = events.reduce((time, event) => Math.min(time, Date.parse(event.from)), from) - LOOK_BACK_MS;
  const incidents: Incident[] = [];
  for await (const incident of umpire.incidents.all({ ...subject, limit: 100 })) {
    if (Date.parse(incident.openedAt) < earliest) break;
    incidents.push(incident);
  }
  for await (const incident of umpire.incidents.all({ ...subject, state: 'open', limit: 500 }))
    if (Date.parse(incident.openedAt) < earliest) incidents.push(incident);
  return { rows: historyOf(events, incidents).filter((row) => endMs(row) >= from), events, incidents };
};
