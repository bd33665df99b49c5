import { metIf, type Check } from './check.ts';

export interface RevocationsSeen {
  /** How many certificates qnetd has to refuse. */
  readonly revoked: number;
  /** The serials of those that it would accept. */
  readonly accepted: readonly string[];
}

const FIX =
  'qnetd accepts revoked certificates, as after a restore of its host. Umpire revokes them again within a minute, unless a change freeze is in force or a job of this qnetd is open. If this lasts, see Umpire’s log.';

/** Only a qnetd with revoked certificates has this check. */
export const REVOCATION_CHECK: Check<RevocationsSeen> = {
  code: 'revocations_in_force',
  check: ({ revoked, accepted }) => metIf(accepted.length === 0, FIX, { revoked, accepted }),
};
