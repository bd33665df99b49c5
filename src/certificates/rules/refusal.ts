import { hasElapsed } from '../../kernel/clock-change.ts';
import { MINUTE_MS, plus, SECOND_MS, type Instant } from '../../kernel/time.ts';

/** The properties of a node's certificate for which qnetd may refuse it. */
export interface ShownToQnetd {
  readonly notAfter: Instant | null;
  /** null if it is not revoked. */
  readonly revokedAt: Instant | null;
  /** Since when its arbiter does not trust its CA; null if somebody removed that trust by hand; undefined while the CA is trusted. */
  readonly untrustedSince: Instant | null | undefined;
}

/**
 * Why qnetd will refuse a node at its next handshake. It checks certificates only then, so a connected node keeps its vote until the
 * connection ends (measured: `docs/explanation/security.md#certificates`).
 */
export interface Refusal {
  readonly cause: 'revoked' | 'ended' | 'ca_not_trusted';
  /** null if unknown, because somebody removed the trust in its CA by hand. */
  readonly since: Instant | null;
}

/** A node that qnetd will refuse at its next handshake, even if it is still connected. */
export interface RefusedClient extends Refusal {
  readonly cluster: string;
  /** Its id in the inventory, and Corosync's. */
  readonly hostId: string;
  readonly nodeId: number | null;
  readonly address: string;
  /** See `isBeingReplaced`. */
  readonly isBeingReplaced?: boolean;
}

/** @returns null if qnetd accepts the certificate */
export const refusalOf = ({ notAfter, revokedAt, untrustedSince }: ShownToQnetd, now: Instant): Refusal | null => {
  if (revokedAt !== null) return { cause: 'revoked', since: revokedAt };
  // Its last second counts (RFC 5280, 4.1.2.5).
  if (notAfter !== null && now >= plus(notAfter, SECOND_MS)) return { cause: 'ended', since: notAfter };
  return untrustedSince === undefined ? null : { cause: 'ca_not_trusted', since: untrustedSince };
};

/** Long enough for the rest of the revocation and the rotation that follows it, which take about a minute each. */
const REPLACED_WITHIN_MS = 5 * MINUTE_MS;

/** Whether it was revoked as superseded so recently that Umpire is still expected to replace it by itself. */
export const isBeingReplaced = (revokedAt: Instant | null, reason: string | null, now: Instant): boolean =>
  reason === 'superseded' && revokedAt !== null && !hasElapsed(revokedAt, REPLACED_WITHIN_MS, now);
