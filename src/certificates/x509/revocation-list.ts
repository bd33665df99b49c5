import { createPublicKey, hash, verify } from 'node:crypto';
import { sameBytes, Tag } from '../rules/der.ts';
import { ListExtension, readRevocationList, type RevocationListReading } from '../rules/revocation-list-reading.ts';
import { judgeList, REVOCATION_REASONS, type RevocationListOrder, type RevokedEntry } from '../rules/revocation.ts';
import type { Validity } from '../rules/profile.ts';
import { error, fail, hasError, succeed, type Finding, type Result } from '../../kernel/finding.ts';
import { der, derNumber, derOid, derSigned, derTime } from './der-writer.ts';
import { encodePem } from '../../platform/crypto/pem.ts';
import { algorithmIdentifier, SIGNATURE_OIDS, type Signer } from './signer.ts';

export interface ListIssuer {
  /** The subject in the CA's certificate. */
  readonly nameDer: Uint8Array;
  /** Lower-case hexadecimal. */
  readonly keyId: string;
  readonly validity: Validity;
  readonly signer: Signer;
}

export interface SignedRevocationList {
  readonly der: Uint8Array;
  readonly pem: string;
  /** The hash of the DER, in lower-case hexadecimal. */
  readonly sha256: string;
}

/**
 * Signs a revocation list: version 2 of RFC 5280, 5, with the list's number and the CA's key id. The number must already be recorded. A
 * second parser then compares the list with its order, and the signature is checked.
 * @returns the list; or `revocation_list_refused`, `revocation_list_unreadable` or `revocation_list_failed`
 */
export const signRevocationList = async (
  order: RevocationListOrder,
  issuer: ListIssuer,
): Promise<Result<SignedRevocationList>> => {
  const refusals = judgeList(order, issuer.validity);
  if (hasError(refusals)) return fail(...refusals);
  const algorithm = algorithmIdentifier(issuer.signer.algorithm);
  const tbs = tbsOf(order, issuer, algorithm);
  const signature = await issuer.signer.sign(tbs).catch(() => null);
  if (signature === null) return fail(failed(order, 'The signer failed.'));
  const list = derSigned(tbs, algorithm, signature);
  const read = readRevocationList(list, 'revocationList');
  if (!read.ok) return read;
  const problem = differenceOf(read.value, order, issuer);
  return problem === null
    ? succeed({ der: list, pem: encodePem('X509 CRL', list), sha256: hash('sha256', list, 'hex') })
    : fail(failed(order, problem));
};

const VERSION_2 = derNumber(1);
/** `[0] EXPLICIT Extensions` */
const EXTENSIONS = 0xa0;

/** None of the extensions is critical (RFC 5280, 5.2.1, 5.2.3, 5.3.1). */
const extension = (id: string, value: Buffer): Buffer => der(Tag.sequence, derOid(id), der(Tag.octetString, value));

const tbsOf = (order: RevocationListOrder, { nameDer, keyId }: ListIssuer, algorithm: Buffer): Buffer => {
  const head = [VERSION_2, algorithm, nameDer, derTime(order.thisUpdate), derTime(order.nextUpdate)];
  const entries = order.entries.length === 0 ? [] : [der(Tag.sequence, ...order.entries.map(entryDer))];
  const authority = extension(ListExtension.authorityKeyId, der(Tag.sequence, der(0x80, Buffer.from(keyId, 'hex'))));
  const number = extension(ListExtension.number, derNumber(order.number));
  return der(Tag.sequence, ...head, ...entries, der(EXTENSIONS, der(Tag.sequence, authority, number)));
};

const entryDer = ({ serial, revokedAt, reason }: RevokedEntry): Buffer => {
  const code = REVOCATION_REASONS[reason];
  const parts = [der(Tag.integer, Buffer.from(serial, 'hex')), derTime(revokedAt)];
  if (code !== null)
    parts.push(der(Tag.sequence, extension(ListExtension.reason, der(Tag.enumerated, Buffer.of(code)))));
  return der(Tag.sequence, ...parts);
};

/** How the list differs from its order, or null. */
const differenceOf = (
  made: RevocationListReading,
  order: RevocationListOrder,
  { nameDer, keyId, signer }: ListIssuer,
): string | null => {
  const wanted = SIGNATURE_OIDS[signer.algorithm];
  if (made.signatureAlgorithm !== wanted || made.outerSignatureAlgorithm !== wanted)
    return 'Its signature algorithm is wrong.';
  if (!sameBytes(made.issuer.der, nameDer) || made.authorityKeyId !== keyId) return 'It names the wrong CA.';
  if (made.number !== order.number) return 'Its number is wrong.';
  if (made.thisUpdate !== order.thisUpdate || made.nextUpdate !== order.nextUpdate) return 'Its times are wrong.';
  const hasOrderedEntries = made.entries.every((entry, at) => isSame(entry, order.entries[at]));
  if (made.entries.length !== order.entries.length || !hasOrderedEntries) return 'Its entries are wrong.';
  return isSigned(made, signer) ? null : 'It is not signed with the key of the CA.';
};

const isSame = (made: RevocationListReading['entries'][number], ordered: RevokedEntry | undefined): boolean =>
  made.serial === ordered?.serial &&
  made.revokedAt === ordered.revokedAt &&
  made.reasonCode === REVOCATION_REASONS[ordered.reason];

/** Whether the list is signed with this signer's key. */
export const isSigned = ({ tbs, signature }: RevocationListReading, { publicKeySpki, algorithm }: Signer): boolean => {
  const key = createPublicKey({ key: Buffer.from(publicKeySpki), format: 'der', type: 'spki' });
  return verify(algorithm === 'ecdsa-sha384' ? 'sha384' : 'sha256', tbs, key, signature);
};

const failed = ({ number }: RevocationListOrder, why: string): Finding =>
  error('revocation_list_failed', 'revocationList', { number, detail: why });
