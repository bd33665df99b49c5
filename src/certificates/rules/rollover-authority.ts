import { error, type Finding } from '../../kernel/finding.ts';
import type { Instant } from '../../kernel/time.ts';

/** The properties of a CA generation that decide whether it can be trusted or distrusted. */
export interface Authority {
  readonly id: string;
  readonly instanceId: string;
  readonly subject: string;
  /** null if it does not issue yet. */
  readonly issuingSince: Instant | null;
  /** null while the hosts of its instance should trust it. */
  readonly distrustedAt: Instant | null;
}

/** How a host's live NSS database trusts a CA: the flags of `certutil -t`, or null if it does not contain the CA. */
export interface CaStanding {
  readonly id: string;
  readonly subject: string;
  readonly trust: string | null;
}

/** Why the hosts of this instance must not trust a CA. */
export const trustObstacles = (ca: Authority | null, instanceId: string, subject: string): Finding[] => {
  if (ca?.instanceId !== instanceId) return [notOfInstance(subject)];
  if (ca.distrustedAt === null) return [];
  return [error('ca_distrusted', subject, { ca: ca.subject })];
};

interface CaUsage {
  readonly instanceId: string;
  /** The generation that issues now. */
  readonly issuerId: string | null;
  /** The names of clusters and arbiters that still use a certificate from the CA. */
  readonly users: readonly string[];
}

/** Why the hosts of this instance must not distrust a CA. */
export const distrustObstacles = (
  ca: Authority | null,
  { instanceId, issuerId, users }: CaUsage,
  subject: string,
): Finding[] => {
  if (ca?.instanceId !== instanceId) return [notOfInstance(subject)];
  if (ca.id === issuerId) return [error('ca_issues', subject, { ca: ca.subject })];
  if (users.length === 0) return [];
  return [error('ca_in_use', subject, { ca: ca.subject, users: users.length, detail: { names: users } })];
};

const notOfInstance = (subject: string): Finding => error('ca_not_of_instance', subject);
