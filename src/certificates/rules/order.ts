import { error, type Finding } from '../../kernel/finding.ts';
import { iso } from '../../kernel/time.ts';
import type { KeyFamily, Profile, Validity } from './profile.ts';
import type { SerialNumber } from './serial.ts';
import { SERVER_COMMON_NAME, type CommonName } from './subject.ts';

/** A public key that has passed the request rules. */
export interface SubjectKey {
  /** SubjectPublicKeyInfo in DER (RFC 5280, 4.1.2.7). */
  readonly spki: Uint8Array;
  readonly family: KeyFamily;
  /** The subject key identifier: lower-case hexadecimal, 40 digits. */
  readonly keyId: string;
}

/** Everything about a certificate that its profile and its issuer do not determine. It is recorded before signing. */
export interface CertificateOrder {
  readonly serial: SerialNumber;
  readonly commonName: CommonName;
  readonly validity: Validity;
  readonly key: SubjectKey;
}

/**
 * Checks an order against its profile, as boulder's `requestValid` (`issuance/cert.go`) does before it signs.
 * @param issuer the validity of the CA that signs, or null for a CA that signs itself
 * @returns one finding for each problem
 */
export const judgeOrder = (order: CertificateOrder, profile: Profile, issuer: Validity | null): readonly Finding[] => {
  const { notBefore, notAfter } = order.validity;
  const { commonName, serial } = order;
  const params = { notBefore: iso(notBefore), notAfter: iso(notAfter), serial };
  const refusals: Finding[] = [];
  if (notAfter <= notBefore) refusals.push(error('order_validity_empty', commonName, params));
  if (notAfter - notBefore > profile.lifetimeMs) refusals.push(error('order_validity_too_long', commonName, params));
  if (issuer !== null && (notBefore < issuer.notBefore || notAfter > issuer.notAfter))
    refusals.push(error('order_outlives_issuer', commonName, params));
  if ((commonName === SERVER_COMMON_NAME) !== (profile.kind === 'server'))
    refusals.push(error('order_name_refused', commonName, { ...params, serverName: SERVER_COMMON_NAME }));
  return refusals;
};
