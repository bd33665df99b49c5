import { error, fail, succeed, type Result } from '../../kernel/finding.ts';
import type { Instant } from '../../kernel/time.ts';
import { readAlgorithm, readName, readTime, type NameReading } from './certificate-reading.ts';
import { DerError, DerReader, Tag } from './der.ts';

export interface RevokedReading {
  /** Lower-case hexadecimal. */
  readonly serial: string;
  readonly revokedAt: Instant;
  /** RFC 5280, 5.3.1; null when none is given. */
  readonly reasonCode: number | null;
}

/** The content of any revocation list. Reading it verifies nothing. */
export interface RevocationListReading {
  readonly signatureAlgorithm: string;
  readonly outerSignatureAlgorithm: string;
  readonly issuer: NameReading;
  readonly thisUpdate: Instant;
  readonly nextUpdate: Instant;
  readonly entries: readonly RevokedReading[];
  readonly number: number;
  readonly authorityKeyId: string;
  /** The signed part and its signature. */
  readonly tbs: Uint8Array;
  readonly signature: Uint8Array;
}

/** Object identifiers of RFC 5280, 5.2 and 5.3. */
export const ListExtension = { number: '2.5.29.20', reason: '2.5.29.21', authorityKeyId: '2.5.29.35' } as const;

/**
 * Reads a revocation list (RFC 5280, 5.1) in exactly the form that this service makes: version 2, with an end, a number and the key id of
 * its CA, and nothing else.
 * @returns the reading, or `revocation_list_unreadable`
 */
export const readRevocationList = (der: Uint8Array, subject: string): Result<RevocationListReading> => {
  try {
    return succeed(list(der));
  } catch (thrown) {
    if (!(thrown instanceof DerError)) throw thrown;
    return fail(error('revocation_list_unreadable', subject, { detail: thrown.message }));
  }
};

const list = (der: Uint8Array): RevocationListReading => {
  const outer = new DerReader(der);
  const parts = outer.inside(Tag.sequence);
  outer.end();
  const tbs = parts.whole(Tag.sequence);
  const outerSignatureAlgorithm = readAlgorithm(parts);
  const signature = wholeBytes(parts.content(Tag.bitString));
  parts.end();
  return { ...signedPart(new DerReader(tbs).inside(Tag.sequence)), outerSignatureAlgorithm, tbs, signature };
};

const signedPart = (tbs: DerReader) => {
  if (tbs.integer() !== '01') throw new DerError('a version other than 2');
  const head = {
    signatureAlgorithm: readAlgorithm(tbs),
    issuer: readName(tbs),
    thisUpdate: readTime(tbs),
    nextUpdate: readTime(tbs),
    // RFC 5280, 5.1.2.6: without entries, the whole field is absent.
    entries: entriesIn(tbs.insideOptional(Tag.sequence)),
  };
  const explicit = tbs.inside(0xa0);
  const extensions = extensionsIn(explicit.inside(Tag.sequence));
  explicit.end();
  tbs.end();
  const number = extensions.get(ListExtension.number);
  const keyId = extensions.get(ListExtension.authorityKeyId);
  if (!number || !keyId || extensions.size !== 2) throw new DerError('extensions other than number and key id');
  return { ...head, number: small(number.integer()), authorityKeyId: keyId.inside(Tag.sequence).hex(0x80) };
};

const entriesIn = (entries: DerReader | null): RevokedReading[] => {
  const found: RevokedReading[] = [];
  while (entries && !entries.isAtEnd) {
    const entry = entries.inside(Tag.sequence);
    const serial = entry.integer();
    const revokedAt = readTime(entry);
    found.push({ serial, revokedAt, reasonCode: entry.isAtEnd ? null : reasonIn(entry) });
    entry.end();
  }
  return found;
};

const reasonIn = (entry: DerReader): number => {
  const reason = extensionsIn(entry.inside(Tag.sequence)).get(ListExtension.reason);
  if (!reason) throw new DerError('an entry with an extension other than its reason');
  return Number.parseInt(reason.hex(Tag.enumerated), 16);
};

const extensionsIn = (extensions: DerReader): Map<string, DerReader> => {
  const found = new Map<string, DerReader>();
  while (!extensions.isAtEnd) {
    const extension = extensions.inside(Tag.sequence);
    const oid = extension.oid();
    if (found.has(oid)) throw new DerError(`extension ${oid} occurs twice`);
    found.set(oid, extension.inside(Tag.octetString));
    extension.end();
  }
  return found;
};

/** At most 52 bits, which no CA will ever reach. */
const small = (digits: string): number => {
  if (digits.length > 13) throw new DerError('an oversized number');
  return Number.parseInt(digits, 16);
};

const wholeBytes = (bits: Uint8Array): Uint8Array => {
  if (bits[0] !== 0) throw new DerError('a signature with unused bits');
  return bits.subarray(1);
};
