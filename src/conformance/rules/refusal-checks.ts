import { lifeStage, type Validity } from '../../certificates/rules/profile.ts';
import { iso, type Instant } from '../../kernel/time.ts';
import { failed, met, type Check, metIf } from './check.ts';

interface RevocationsSeen {
  /** How many certificates qnetd has to refuse. */
  readonly revoked: number;
  /** The serials of those that it would accept. */
  readonly accepted: readonly string[];
}

const REVOCATIONS_FIX =
  'qnetd accepts revoked certificates, as after a restore of its host. Umpire revokes them again within a minute, unless a change freeze is in force or a job of this qnetd is open. If this lasts, see Umpire’s log.';

/** Only a qnetd with revoked certificates has this check. */
export const REVOCATION_CHECK: Check<RevocationsSeen> = {
  code: 'revocations_in_force',
  check: ({ revoked, accepted }) => metIf(accepted.length === 0, REVOCATIONS_FIX, { revoked, accepted }),
};

/** The hosts whose address an instance's present host, or an earlier one, has taken over. */
export interface OldHostsSeen {
  /** The certificates of those that accept clients of a CA that is still in use. */
  readonly certificates: readonly Validity[];
  /** The clusters with a node that does not refuse them yet. */
  readonly clusters: readonly string[];
  /** The command that replaces the CA. */
  readonly rollover: string;
  readonly now: Instant;
}

export const OLD_HOST_CHECK: Check<OldHostsSeen> = {
  code: 'old_hosts_harmless',
  check: ({ certificates, clusters, rollover, now }) => {
    const [first] = certificates.toSorted((one, other) => one.notAfter - other.notAfter);
    // After a rollover, the old host refuses the nodes.
    if (!first) return met({ rolloverBefore: null, clusters: [] });
    const evidence = { rolloverBefore: iso(first.notAfter), clusters };
    if (certificates.some((validity) => lifeStage(validity, now) !== 'valid')) {
      const fix = `Nodes refuse the certificate of the old host only until it expires, on ${evidence.rolloverBefore}. Keep that host off, and replace the CA: ${rollover}`;
      return failed(fix, evidence);
    }
    const fix = `Keep the old host off. Not all nodes of these clusters refuse its certificate yet: ${clusters.join(', ')}. Umpire tells them within a minute of reaching them over SSH, once the new host serves.`;
    return clusters.length === 0 ? met(evidence) : failed(fix, evidence);
  },
};
