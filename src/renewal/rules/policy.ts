import {
  certificateProfile,
  usualValidityMinutes,
  type Profile,
  type Validity,
} from '../../certificates/rules/profile.ts';
import { error, fail, succeed, type Result } from '../../kernel/finding.ts';
import { DAY_MS, MINUTE_MS, type Instant } from '../../kernel/time.ts';

/** Certificates that are renewed automatically. A CA is rolled over by a campaign instead. */
export type RenewedKind = 'client' | 'server';
export const RENEWED_KINDS: readonly RenewedKind[] = ['client', 'server'];

/** What users can configure. */
export interface RenewalSettings {
  readonly validityMinutes: number;
  /** How long before it expires a certificate is renewed at the latest; null for a third of its validity. */
  readonly renewBeforeMinutes: number | null;
}

/** Checked settings. */
export interface RenewalPolicy {
  readonly kind: RenewedKind;
  readonly profile: Profile;
  /** The renewal window: the time before expiry in which renewal is attempted repeatedly. */
  readonly renewBeforeMs: number;
  readonly __brand: 'RenewalPolicy';
}

/** Renewal after two thirds of the validity, as cert-manager does it (`pkg/util/pki/renewaltime.go`). */
const USUAL_PART = 1 / 3;
/** With an earlier window, certificates would be under renewal most of the time. */
const LONGEST_PART = 3 / 4;
/** A window must outlast a week of holidays; for short-lived certificates, a sixth of the validity is enough. */
const SHORTEST_PART = 1 / 6;
const ENOUGH_MS = 7 * DAY_MS;

export const USUAL_SETTINGS: Readonly<Record<RenewedKind, RenewalSettings>> = {
  client: { validityMinutes: usualValidityMinutes('client'), renewBeforeMinutes: null },
  server: { validityMinutes: usualValidityMinutes('server'), renewBeforeMinutes: null },
};

/** The shortest and the longest renewal window for a validity, in whole minutes. */
export const windowBounds = (validityMinutes: number): { readonly min: number; readonly max: number } => ({
  min: Math.ceil(Math.min(validityMinutes * SHORTEST_PART, ENOUGH_MS / MINUTE_MS)),
  max: Math.floor(validityMinutes * LONGEST_PART),
});

/**
 * Checks the settings.
 * @returns the policy; or `invalid_validity`; or `renewal_window_too_long` if a new certificate would be due again almost at once; or
 *   `renewal_window_too_short` if there is no time for another attempt
 */
export const renewalPolicy = (kind: RenewedKind, settings: RenewalSettings): Result<RenewalPolicy> => {
  const { validityMinutes, renewBeforeMinutes } = settings;
  const profile = certificateProfile({ kind, validityMinutes });
  if (!profile.ok) return profile;
  if (renewBeforeMinutes !== null) {
    const { min, max } = windowBounds(validityMinutes);
    const subject = `${kind}.renewBeforeMinutes`;
    const params = { validityMinutes, renewBeforeMinutes, min, max };
    if (renewBeforeMinutes > max) return fail(error('renewal_window_too_long', subject, params));
    if (!Number.isInteger(renewBeforeMinutes) || renewBeforeMinutes < min)
      return fail(error('renewal_window_too_short', subject, params));
  }
  const renewBeforeMs = (renewBeforeMinutes ?? validityMinutes * USUAL_PART) * MINUTE_MS;
  return succeed({ kind, profile: profile.value, renewBeforeMs: Math.round(renewBeforeMs) } as RenewalPolicy);
};

/** The policy if nobody configured another one. */
export const usualPolicy = (kind: RenewedKind): RenewalPolicy => {
  const made = renewalPolicy(kind, USUAL_SETTINGS[kind]);
  if (!made.ok) throw new Error(`the usual renewal policy of a ${kind} certificate breaks its own bounds`);
  return made.value;
};

/** How long a certificate is valid, in milliseconds. Its last second counts (RFC 5280, 4.1.2.5). */
export const lifeOf = ({ notBefore, notAfter }: Validity): number => notAfter - notBefore + 1_000;

/**
 * The renewal window of a certificate: the policy's, unless that is too long for this certificate, which may have been issued under
 * another policy or shortened to the end of its CA.
 */
export const windowFor = ({ renewBeforeMs }: RenewalPolicy, validity: Validity): number => {
  const life = lifeOf(validity);
  return renewBeforeMs <= life * LONGEST_PART ? renewBeforeMs : Math.round(life * USUAL_PART);
};

/** Configured settings: for everybody (`customerId` null), or for one customer's certificates. */
export interface SetPolicy extends RenewalSettings {
  readonly kind: RenewedKind;
  readonly customerId: string | null;
  readonly version: number;
  readonly updatedAt: Instant;
}

/** The policy in force, and where it comes from. */
export interface PolicyInForce {
  readonly kind: RenewedKind;
  readonly settings: RenewalSettings;
  readonly policy: RenewalPolicy;
  readonly source: 'default' | 'everybody' | 'customer';
  /** Since when; null for the default. */
  readonly since: Instant | null;
}

/**
 * The policy for one customer's certificates, or for the MSP's own.
 * The customer's settings take precedence over everybody's, and those over the defaults. Stored settings that are out of bounds are
 * ignored: the bounds must have changed since they were set.
 */
export const policyInForce = (
  kind: RenewedKind,
  set: readonly SetPolicy[],
  customerId: string | null,
): PolicyInForce => {
  const at = (whose: string | null) => set.find((one) => one.kind === kind && one.customerId === whose);
  const own = customerId === null ? undefined : at(customerId);
  for (const [one, source] of [[own, 'customer'] as const, [at(null), 'everybody'] as const]) {
    const made = one && renewalPolicy(kind, one);
    if (!one || !made?.ok) continue;
    const { validityMinutes, renewBeforeMinutes } = one;
    const settings = { validityMinutes, renewBeforeMinutes };
    return { kind, settings, policy: made.value, source, since: one.updatedAt };
  }
  return { kind, settings: USUAL_SETTINGS[kind], policy: usualPolicy(kind), source: 'default', since: null };
};
