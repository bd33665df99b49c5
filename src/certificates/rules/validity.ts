import { error, fail, succeed, warning, type Result } from '../../kernel/finding.ts';
import { instant, iso, plus, SECOND_MS, type Instant } from '../../kernel/time.ts';
import type { Profile } from './profile.ts';

/** The time a certificate is valid, in whole seconds, both ends included (RFC 5280, 4.1.2.5). */
export interface Validity {
  readonly notBefore: Instant;
  readonly notAfter: Instant;
}

export const wholeSecond = (at: Instant): Instant => instant(Math.floor(at / SECOND_MS) * SECOND_MS);

/**
 * The validity of a certificate issued now: slightly backdated, and for the profile's lifetime. It ends with its issuer at the latest.
 * @param issuer the validity of the CA that signs, or null for a CA that signs itself
 * @returns the validity, with the warning `shortened_to_issuer` when the CA ends first;
 *   or `issuer_not_valid` when the CA is not valid now, or not yet at the certificate's beginning
 */
export const validityAt = (profile: Profile, now: Instant, issuer: Validity | null): Result<Validity> => {
  const notBefore = wholeSecond(plus(now, -profile.backdateMs));
  const notAfter = plus(notBefore, profile.lifetimeMs - SECOND_MS);
  if (issuer === null) return succeed({ notBefore, notAfter });
  if (now < issuer.notBefore || now >= issuer.notAfter) {
    return fail(
      error('issuer_not_valid', 'certificateAuthority', {
        notBefore: iso(issuer.notBefore),
        notAfter: iso(issuer.notAfter),
      }),
    );
  }
  const begun = issuer.notBefore > notBefore ? issuer.notBefore : notBefore;
  if (notAfter <= issuer.notAfter) return succeed({ notBefore: begun, notAfter });
  return succeed({ notBefore: begun, notAfter: issuer.notAfter }, [
    warning('shortened_to_issuer', 'certificateAuthority', { notAfter: iso(issuer.notAfter), wanted: iso(notAfter) }),
  ]);
};

/** When to renew: after two thirds of the validity, as cert-manager does it (`pkg/util/pki/renewaltime.go`). */
export const renewalTime = ({ notBefore, notAfter }: Validity): Instant =>
  wholeSecond(plus(notBefore, ((notAfter - notBefore) * 2) / 3));

export type LifeStage = 'not-yet-valid' | 'valid' | 'renewal-due' | 'expired';

export const lifeStage = (validity: Validity, now: Instant): LifeStage => {
  if (now < validity.notBefore) return 'not-yet-valid';
  if (now > plus(validity.notAfter, SECOND_MS - 1)) return 'expired';
  return now >= renewalTime(validity) ? 'renewal-due' : 'valid';
};
