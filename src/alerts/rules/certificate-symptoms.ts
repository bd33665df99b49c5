import type { RefusedClient } from '../../certificates/rules/refusal.ts';
import { lifeStage, type Validity } from '../../certificates/rules/profile.ts';
import { error, warning, type Finding } from '../../kernel/finding.ts';
import { DAY_MS, earliestOf, iso, isoOrNull, plus, type Instant } from '../../kernel/time.ts';
import { bad, verdictFrom, type Symptom } from './symptom.ts';

/** A certificate in an NSS database that is in use. */
export interface InstalledCertificate extends Validity {
  readonly serial: string;
  /** A node's address or an arbiter's name. */
  readonly host: string;
}

export interface Certificates {
  /** For people, such as "Cluster duo". */
  readonly owner: string;
  readonly installed: readonly InstalledCertificate[];
  /** null if unknown, and for an arbiter. */
  readonly hasVote: boolean | null;
  /** null before the first renewal check. */
  readonly renewal: KnownRenewal | null;
  /** Nodes whose valid certificates qnetd will refuse at the next handshake. */
  readonly refused: readonly RefusedNode[];
}

export interface RefusedNode extends RefusedClient {
  /** null if unknown. */
  readonly connected: boolean | null;
}

export interface KnownRenewal {
  /** How long before their end certificates are renewed; null if unknown. */
  readonly windowMs: number | null;
  /** Why the last rotation was refused or undone; null if it was not. */
  readonly finding: Finding | null;
}

export const SOON_MS = 30 * DAY_MS;

/**
 * When to warn that a certificate has not been renewed: thirty days before its end, or in the last quarter of a shorter renewal window.
 * By then no rotation schedule delays the renewal any more.
 * @param windowMs the renewal window; by default a third of the lifetime
 */
export const soonFrom = ({ notBefore, notAfter }: Validity, windowMs: number = (notAfter - notBefore) / 3): Instant =>
  plus(notAfter, -Math.min(SOON_MS, windowMs / 4));

const expired = ({ host, serial, notAfter }: InstalledCertificate, hasVote: boolean | null): Finding =>
  error('certificate_expired', host, { serial, notAfter: iso(notAfter), detail: { hasVote: hasVote === true } });

const endsSoon = ({ host, serial, notAfter }: InstalledCertificate, renewal: KnownRenewal | null): Finding =>
  warning('certificate_ends_soon', host, { serial, notAfter: iso(notAfter), detail: renewal?.finding?.message });

/** Each cause has its own remedy. */
const refusal = ({ address, cause, since }: RefusedNode): Finding => {
  if (cause === 'revoked') return error('revoked_but_connected', address);
  return since === null
    ? error('ca_trust_taken', address)
    : error('latent_expiry', address, { detail: { since: iso(since) } });
};

export const certificateSymptoms = (
  { owner, installed, hasVote, renewal, refused }: Certificates,
  now: Instant,
): readonly Symptom[] => {
  const soon = (one: Validity): Instant => soonFrom(one, renewal?.windowMs ?? undefined);
  const ended = installed.filter((one) => lifeStage(one, now) === 'expired');
  const ending = installed.filter((one) => !ended.includes(one) && now >= soon(one));
  const connected = refused.filter((node) => node.connected === true && !node.isBeingReplaced);
  const findings = [...ended.map((one) => expired(one, hasVote)), ...connected.map(refusal)];
  const moments = [...ends(ended), ...connected.flatMap(({ since }) => since ?? [])];
  const details = { certificates: { earliestEnd: isoOrNull(earliestOf(ends(installed))) } };
  return [
    {
      rule: 'certificate_expired',
      since: earliestOf(moments) ?? now,
      details,
      findings,
      // When such a node disconnects, the problem has got worse, so an open alert is not resolved.
      verdict: verdictFrom(findings, refused.length > 0),
      summary: `${owner} is using a certificate that ${ended.length > 0 ? 'has expired' : 'qnetd will refuse at the next handshake'}.`,
    },
    {
      // A certificate that has expired since then is no reason to resolve the alert.
      rule: 'certificate_ends_soon',
      verdict: ending.length === 0 && ended.length > 0 ? 'unclear' : bad(ending.length > 0),
      since: earliestOf(ending.map(soon)) ?? now,
      details,
      summary: `${owner} has a certificate that expires soon.`,
      findings: ending.map((one) => endsSoon(one, renewal)),
    },
  ];
};

const ends = (certificates: readonly Validity[]): readonly Instant[] => certificates.map(({ notAfter }) => notAfter);
