import type { Assessment } from '../../diagnosis/rules/cause.ts';
import { isQuorumRule, type MemberAlert } from './alert-cause.ts';
import { isAboutQuorum } from './recovery.ts';
import type { CauseStatus } from './review.ts';

/** What is true of an incident now, besides the cause that it is known by. */
export interface IncidentProgress {
  /** What is still wrong, although its own cause has ended. Until that ends too, the incident is not shown as over. */
  readonly remaining?: Assessment | undefined;
  /** Its hosts do not answer, so its cause may have ended. */
  readonly isUnseen?: boolean | undefined;
  /** It is resolved now, without waiting for its cleared alerts. `merged`: what remained has got an incident of its own. */
  readonly endsAs?: 'healthy' | 'merged' | undefined;
}

export interface Membership<Alert extends MemberAlert> {
  readonly key: string;
  /** Of its own cause. */
  readonly status: CauseStatus;
  /** Its open alerts after this round. */
  readonly members: readonly Alert[];
  /** Those that move to another incident in this round. */
  readonly leaving: readonly Alert[];
  /** The keys of the incidents whose causes last. */
  readonly lastingKeys: ReadonlySet<string>;
  /** `remaining` of the last round. */
  readonly remained: Assessment | undefined;
}

const isLasting = ({ clearedAt }: MemberAlert): boolean => clearedAt === null;

/**
 * Only for the incident of one customer. That of an arbiter is over when the arbiter is back, whatever happens to a single cluster.
 * @param faultOf what is wrong with the subject of an alert now
 */
export const progressOf = <Alert extends MemberAlert>(
  { key, status, members, leaving, lastingKeys, remained }: Membership<Alert>,
  faultOf: (alert: Alert) => Assessment | null,
): IncidentProgress => {
  if (typeof status === 'object') return {};
  const faultsOf = (alerts: readonly Alert[]): Assessment[] => alerts.flatMap((alert) => faultOf(alert) ?? []);
  const lasting = members.filter(isLasting);
  const [fault] = faultsOf(lasting);
  if (fault) return status === 'over' ? { remaining: fault } : { isUnseen: true };
  if (status === 'unknown' || lasting.length > 0) return {};
  const continuesElsewhere = members.length === 0 && remained !== undefined && lastingKeys.has(remained.key);
  if (leaving.some(isLasting) || continuesElsewhere) return { endsAs: 'merged' };
  // Another incident may show the fault already. But that of a lost quorum names all faults of its cluster, so it is not over either.
  const remaining = faultsOf(members).find((one) => isAboutQuorum({ key }) || !lastingKeys.has(one.key));
  if (remaining) return { remaining };
  // The lesser alerts take longer to be resolved, and people must hear that the cluster runs again.
  const isWell = isAboutQuorum({ key }) && members.length > 0 && !members.some(({ rule }) => isQuorumRule(rule));
  return isWell ? { endsAs: 'healthy' } : {};
};
