import { causeIs, KEYS, type Cause, type CauseCode } from '../../diagnosis/rules/cause.ts';
import { MINUTE_MS, SECOND_MS, type Instant } from '../../kernel/time.ts';
import type { MemberAlert } from './alert-cause.ts';

/** After a power cut or a lost quorum, the hosts come back one after another, and each seems to have a fault of its own meanwhile. */
export const SETTLING_MS = MINUTE_MS;
/** Devices reconnect within seconds, but a node that did not answer is read again only after two minutes. */
export const RECOVERY_MS = 150 * SECOND_MS;

export interface OpenIncident {
  readonly key: string;
  /** Since when its cause is gone, which may be since this round. */
  readonly clearedAt: Instant | null;
  /** Whether people were told about it. */
  readonly isKnown: boolean;
  /** The most urgent cause that it was last seen with. */
  readonly cause?: CauseCode | undefined;
  /** The cluster has settled after a split brain, and all that is left is for a person to check its guests. */
  readonly awaitsPerson?: boolean;
}

/** An incident may await a person for days, and must not hide what else happens meanwhile. */
export const explainsAlerts = ({ clearedAt, awaitsPerson }: OpenIncident): boolean =>
  clearedAt === null && !awaitsPerson;

type Phase = 'lasting' | 'settling' | 'recovering' | 'past';

export const phaseOf = ({ clearedAt }: Pick<OpenIncident, 'clearedAt'>, now: Instant): Phase => {
  if (clearedAt === null) return 'lasting';
  if (now - clearedAt < SETTLING_MS) return 'settling';
  return now - clearedAt < RECOVERY_MS ? 'recovering' : 'past';
};

export const isAboutQuorum = ({ key }: Pick<OpenIncident, 'key'>): boolean => key.startsWith(KEYS.quorum(''));

/** Whether an incident whose cause has ended keeps an alert that now has this cause. */
export const isPartOfRecovery = (incident: OpenIncident, cause: Cause | undefined, now: Instant): boolean => {
  const phase = phaseOf(incident, now);
  if (phase === 'past' || causeIs(cause?.code, 'doneByHand')) return false;
  // Moving it would cost two messages. Out of an incident that nobody knows of, it costs none.
  if (phase === 'settling' && incident.isKnown) return true;
  // Until it ends, the last message says that the cluster has stopped.
  if (isAboutQuorum(incident)) return false;
  if (!cause || causeIs(cause.code, 'whileReconnecting') || causeIs(cause.code, 'whileBooting')) return true;
  // These hide faults of the devices, so the incident's own cause may show again afterwards.
  return incident.isKnown && (cause.isAboutArbiter || cause.code === 'job_running');
};

/** The incidents about one cluster that an alert joins if a reading is late. */
export const keysOfCluster = (id: string): string[] => [KEYS.cluster(id), KEYS.access(id), KEYS.certificate(id)];

/** The keys of the incidents from which a cluster with this cause may be recovering, while they last and once they have ended. */
const candidatesFor = (
  { clusterId, customerId, arbiterId }: MemberAlert,
  cause: Cause['code'] | undefined,
): Record<'lasting' | 'ended', (string | false)[]> => {
  const quorum = KEYS.quorum(clusterId ?? '');
  const site = KEYS.site(customerId ?? '');
  const certificate = KEYS.certificate(clusterId ?? '');
  const provider = [KEYS.arbiter(arbiterId ?? ''), KEYS.umpire];
  const tunnels = cause === 'only_tunnel_absent' && KEYS.tunnels;
  // In the rush of an outage, a reading may be late.
  const isUnexplained = cause === undefined || cause === 'not_read_yet';
  const ifReadLate = cause === 'not_read_yet' ? keysOfCluster(clusterId ?? '') : [];
  return {
    lasting: [
      quorum,
      (isUnexplained || cause === 'views_differ') && site,
      cause === 'job_running' && certificate,
      ...(isUnexplained ? provider : []),
      ...ifReadLate,
      tunnels,
    ],
    ended: [
      quorum,
      site,
      // Only its log tells a refused device from a blocked one, and a busy node may not show that in time.
      (cause === 'job_running' || causeIs(cause, 'unconnected')) && certificate,
      ...(isUnexplained || causeIs(cause, 'whileReconnecting') ? provider : []),
      tunnels,
      causeIs(cause, 'whileBooting') && KEYS.cluster(clusterId ?? ''),
      ...ifReadLate,
    ],
  };
};

/** The fault of one qnetd may concern only another customer. The alert would stay in that incident, and hide what happens next. */
const mayConcern = ({ arbiterId }: MemberAlert, { key, cause }: OpenIncident): boolean =>
  key !== KEYS.arbiter(arbiterId ?? '') || causeIs(cause, 'hostAway');

/** @returns the key of the incident from which the cluster of an alert is recovering, if there is one */
export const recoveryOf = (
  alert: MemberAlert,
  cause: Cause | undefined,
  open: ReadonlyMap<string, OpenIncident>,
  now: Instant,
): string | undefined => {
  if (alert.clusterId === null) return undefined;
  const { lasting, ended } = candidatesFor(alert, cause?.code);
  const incidentsOf = (keys: (string | false)[]): OpenIncident[] => keys.flatMap((key) => (key && open.get(key)) || []);
  return [
    ...incidentsOf(lasting).filter((one) => explainsAlerts(one) && mayConcern(alert, one)),
    ...incidentsOf(ended).filter((one) => one.clearedAt !== null && isPartOfRecovery(one, cause, now)),
  ][0]?.key;
};
