import { isInFuture } from '../../kernel/clock-change.ts';
import { judgePublicKey, type PublicKeyReading } from '../../certificates/rules/request-rules.ts';
import { instant, iso, plus, SECOND_MS, type Instant, DAY_MS } from '../../kernel/time.ts';
import { lastCallAt, renewalDueAt, spreadFrom, type Dated } from './due.ts';
import { lifeOf, windowFor, type RenewalPolicy, type RenewedKind } from './policy.ts';

/** Why a certificate has to be replaced. */
export type RenewalReason = (typeof RULES)[number]['reason'];

/** A certificate in use, as recorded. */
export interface OnRecord extends Dated {
  readonly purpose: RenewedKind;
  /** For people: the node's address, or the arbiter's name. */
  readonly host: string;
  readonly subject: string;
  readonly issuedAt: Instant;
  /** When its arbiter began to refuse it; null if it is not revoked. */
  readonly revokedAt: Instant | null;
  /** Its public key; null if unreadable. */
  readonly key: PublicKeyReading | null;
}

export interface CaState {
  /** `retiring`: its certificates are being replaced. `distrusted`: the arbiter no longer trusts it. */
  readonly state: 'in-use' | 'retiring' | 'distrusted';
  readonly since: Instant;
  readonly notAfter: Instant;
}

export interface RenewalInput {
  readonly certificate: OnRecord;
  readonly policy: RenewalPolicy;
  /** When the policy was set; null for the default policy. */
  readonly policySince: Instant | null;
  readonly ca: CaState;
  /** The subject that it should have, according to the inventory. */
  readonly expectedSubject: string;
  /** Whether its node is connected, according to the arbiter's last view; null if unknown, and for a server. */
  readonly connected: boolean | null;
}

/** Why and since when a certificate needs replacing, and when to do it. */
export interface RenewalNeed {
  readonly reason: RenewalReason;
  readonly since: Instant;
  readonly dueAt: Instant;
  readonly message: string;
}

const revoked = ({ certificate: { revokedAt, host } }: RenewalInput) =>
  revokedAt && {
    since: revokedAt,
    dueAt: revokedAt,
    message: `The certificate of ${host} was revoked at ${iso(revokedAt)}. qnetd will refuse it at the next handshake.`,
  };

/** qnetd checks a certificate only at the handshake, so an open connection survives its expiry (measured: `docs/explanation/security.md#certificates`). */
const latentExpiry = ({ certificate, ca, connected }: RenewalInput) => {
  if (certificate.purpose !== 'client' || connected === false) return null;
  const { host, notAfter } = certificate;
  const ends = plus(notAfter, SECOND_MS);
  const isDistrusted = ca.state === 'distrusted' && ca.since < ends;
  const since = isDistrusted ? ca.since : ends;
  const why = isDistrusted
    ? `the arbiter has not trusted its CA since ${iso(since)}`
    : `its certificate expires at ${iso(notAfter)}`;
  const message = `${host} may still be connected, but ${why}. qnetd will refuse it at the next handshake.`;
  return { since, dueAt: since, message };
};

const caRetiring = ({ certificate, ca, policy }: RenewalInput) =>
  ca.state === 'in-use'
    ? null
    : {
        since: ca.since,
        dueAt: spreadFrom(ca.since, policy, certificate),
        message: `The CA that signed the certificate of ${certificate.host} has been retiring since ${iso(ca.since)}.`,
      };

/** The requirements for keys change only with the service itself, and nothing records when that was. */
const keyTooWeak = ({ certificate: { key, host, issuedAt } }: RenewalInput) => {
  const refusal = key && judgePublicKey(key, host);
  if (!refusal) return null;
  const message = `The key of ${host} no longer meets the requirements: ${refusal.message}`;
  return { since: issuedAt, dueAt: issuedAt, message };
};

/** A certificate that lives shorter than the policy says simply expires. Only one that lives longer is replaced. */
const profileChanged = ({ certificate, policy, policySince, expectedSubject }: RenewalInput) => {
  const { host, subject, issuedAt } = certificate;
  const isOtherName = subject !== expectedSubject;
  if (!isOtherName && lifeOf(certificate) <= policy.profile.lifetimeMs) return null;
  const since = policySince === null || policySince < issuedAt ? issuedAt : policySince;
  const what = isOtherName
    ? `has the subject ${subject} instead of ${expectedSubject}`
    : 'is valid for longer than its policy allows';
  const message = `The certificate of ${host} ${what}.`;
  return { since, dueAt: spreadFrom(since, policy, certificate), message };
};

/** If a certificate expires together with its CA, another one from the same CA would not last longer. */
const renewalDue = ({ certificate, policy, ca }: RenewalInput) => {
  if (ca.state === 'in-use' && certificate.notAfter >= ca.notAfter) return null;
  const dueAt = renewalDueAt(policy, certificate);
  const message = `The certificate of ${certificate.host} expires at ${iso(certificate.notAfter)}.`;
  return { since: dueAt, dueAt, message };
};

/** In order of priority: the first reason that is due applies. Each finds what applies now or as time passes; null if it never will. */
const RULES = [
  { reason: 'revoked', finds: revoked }, //               it must no longer be used
  { reason: 'latent_expiry', finds: latentExpiry }, //    the vote is lost at the next reconnect
  { reason: 'ca_retiring', finds: caRetiring }, //        it will be refused once its CA is distrusted
  { reason: 'key_too_weak', finds: keyTooWeak }, //       somebody could compute its private key
  { reason: 'profile_changed', finds: profileChanged }, // it no longer matches policy and inventory
  { reason: 'renewal_due', finds: renewalDue }, //        two thirds of its validity are over
] as const;

/** In order of priority. */
export const RENEWAL_REASONS: readonly RenewalReason[] = RULES.map(({ reason }) => reason);

/** Urgent reasons do not wait for a schedule: the vote could be lost at any moment. */
export const isUrgent = (reason: RenewalReason): boolean => reason === 'revoked' || reason === 'latent_expiry';

/** An event with a date in the future was recorded while the clock was ahead. It counts as a day old, which is the longest that its renewals are spread. */
const withPastEvents = (input: RenewalInput, now: Instant): RenewalInput => {
  const { certificate, ca, policySince } = input;
  const past = (at: Instant): Instant => (isInFuture(at, now) ? plus(now, -DAY_MS) : at);
  const { issuedAt, revokedAt } = certificate;
  return {
    ...input,
    certificate: { ...certificate, issuedAt: past(issuedAt), revokedAt: revokedAt && past(revokedAt) },
    ca: { ...ca, since: past(ca.since) },
    policySince: policySince && past(policySince),
  };
};

const needsOf = (input: RenewalInput, now: Instant): readonly RenewalNeed[] =>
  RULES.flatMap(({ reason, finds }) => {
    const found = finds(withPastEvents(input, now));
    return found ? [{ reason, ...found }] : [];
  });

/** Why the certificate has to be replaced now, or null. */
export const whyRenew = (input: RenewalInput, now: Instant): RenewalNeed | null =>
  needsOf(input, now).find(({ dueAt }) => dueAt <= now) ?? null;

/** The next reason that will apply as time passes, or null. */
export const nextDue = (input: RenewalInput, now: Instant): RenewalNeed | null =>
  needsOf(input, now)
    .filter(({ dueAt }) => dueAt > now)
    .toSorted((a, b) => a.dueAt - b.dueAt)[0] ?? null;

/** What a target needs. All nodes of a cluster are rotated together, and so is the qnetd of an arbiter. */
export interface TargetNeed {
  /** The most important reason among its certificates; null if none needs replacing. */
  readonly need: RenewalNeed | null;
  /** The next reason that will apply as time passes, or null. */
  readonly next: RenewalNeed | null;
  /** Serials of the certificates that are due. */
  readonly serials: readonly string[];
  /** When the first of its certificates expires. */
  readonly endsAt: Instant;
  /** After this, it no longer waits for a schedule. */
  readonly lastCallAt: Instant;
  /** The shortest renewal window among its certificates, in milliseconds. */
  readonly windowMs: number;
}

const earliest = (moments: readonly Instant[]): Instant => instant(Math.min(...moments));
const weightOf = ({ reason }: RenewalNeed): number => RENEWAL_REASONS.indexOf(reason);

/**
 * Evaluates the certificates of one target together.
 * @param inputs one for each certificate in use
 * @returns null without inputs
 */
export const needOfTarget = (inputs: readonly RenewalInput[], now: Instant): TargetNeed | null => {
  if (inputs.length === 0) return null;
  const due = inputs.flatMap((input) => {
    const need = whyRenew(input, now);
    return need ? [{ need, serial: input.certificate.serial }] : [];
  });
  const [heaviest] = due.toSorted((a, b) => weightOf(a.need) - weightOf(b.need) || a.need.dueAt - b.need.dueAt);
  const nexts = inputs.flatMap((input) => nextDue(input, now) ?? []);
  return {
    need: heaviest?.need ?? null,
    next: nexts.toSorted((a, b) => a.dueAt - b.dueAt)[0] ?? null,
    serials: due.map(({ serial }) => serial).toSorted(),
    endsAt: earliest(inputs.map(({ certificate }) => certificate.notAfter)),
    lastCallAt: earliest(inputs.map(({ policy, certificate }) => lastCallAt(policy, certificate))),
    windowMs: Math.min(...inputs.map(({ policy, certificate }) => windowFor(policy, certificate))),
  };
};
