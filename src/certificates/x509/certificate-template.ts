import { keyUsages, type CertificateKind, type KeyFamily, type Profile, type Validity } from '../rules/profile.ts';
import { COMMON_NAME } from '../rules/certificate-reading.ts';
import { Tag } from '../rules/der.ts';
import { Extension, KEY_USAGE_BITS } from '../rules/extensions.ts';
import type { CertificateOrder } from '../rules/order.ts';
import { bitString, boolean, encode, octetString, oid, sequence, smallInteger, tagged, type Asn1 } from './asn1.ts';
import { bytesOf, der, derSigned, shortText, timeText } from './der-writer.ts';
import { algorithmIdentifier, type SignatureAlgorithm } from './signer.ts';

/** The properties of the signing CA that a template needs. */
export interface TemplateIssuer {
  /** The subject in the CA's own certificate, in DER; null for a self-signed certificate. */
  readonly name: { readonly der: Uint8Array; readonly keyId: string } | null;
  readonly algorithm: SignatureAlgorithm;
}

/**
 * The parts that all certificates of one profile, issuer and key family have in common, encoded once. For each certificate, bytes are then
 * only concatenated, which for P-256 is more than twice as fast as building the whole structure.
 */
export class CertificateTemplate {
  readonly #issuerName: Uint8Array | null;
  readonly #algorithm: Buffer;
  /** All extensions but the last 20 bytes, the subject key identifier itself. */
  readonly #extensions: Buffer;

  constructor(profile: Profile, family: KeyFamily, issuer: TemplateIssuer) {
    this.#issuerName = issuer.name?.der ?? null;
    this.#algorithm = algorithmIdentifier(issuer.algorithm);
    const extensions = sequence(
      ...fixedExtensions(profile, family, issuer),
      extension(Extension.subjectKeyId, false, octetString(Buffer.alloc(KEY_ID_BYTES))),
    );
    this.#extensions = der(EXTENSIONS, encode(extensions)).subarray(0, -KEY_ID_BYTES);
  }

  /** The part to sign (RFC 5280, 4.1.2). */
  tbs({ serial, commonName, validity, key }: CertificateOrder): Buffer {
    const subject = nameDer(commonName);
    return der(
      Tag.sequence,
      VERSION_3,
      der(Tag.integer, Buffer.from(serial, 'hex')),
      this.#algorithm,
      this.#issuerName ?? subject,
      validityDer(validity),
      subject,
      key.spki,
      this.#extensions,
      Buffer.from(key.keyId, 'hex'),
    );
  }

  /** The certificate of a signed part and its signature (RFC 5280, 4.1.1). */
  certificate(tbs: Uint8Array, signature: Uint8Array): Buffer {
    return derSigned(tbs, this.#algorithm, signature);
  }
}

const VERSION_3 = Buffer.from('a003020102', 'hex');
/** `[3] EXPLICIT` */
const EXTENSIONS = 0xa3;
const KEY_ID_BYTES = 20;

/**
 * A name with one CN of at most 64 ASCII characters, so that every length fits into one byte. UTF8String, because cluster names may contain
 * `_`, which PrintableString does not allow.
 */
const nameDer = (commonName: string): Buffer =>
  bytesOf(
    shortText(
      Tag.sequence,
      shortText(Tag.set, shortText(Tag.sequence, COMMON_NAME_OID + shortText(Tag.utf8String, commonName))),
    ),
  );

/** OBJECT IDENTIFIER 2.5.4.3, one character a byte. */
const COMMON_NAME_OID = encode(oid(COMMON_NAME)).toString('latin1');

const validityDer = ({ notBefore, notAfter }: Validity): Buffer =>
  bytesOf(shortText(Tag.sequence, timeText(notBefore) + timeText(notAfter)));

const extension = (id: string, isCritical: boolean, value: Asn1): Asn1 =>
  isCritical
    ? sequence(oid(id), boolean(true), octetString(encode(value)))
    : sequence(oid(id), octetString(encode(value)));

const fixedExtensions = (profile: Profile, family: KeyFamily, issuer: TemplateIssuer): readonly Asn1[] => [
  ...(profile.kind === 'ca' ? [CA_WITHOUT_SUBORDINATES] : []),
  extension(Extension.keyUsage, true, keyUsageBits(profile.kind, family)),
  ...(profile.extendedKeyUsage === null
    ? []
    : [extension(Extension.extendedKeyUsage, false, sequence(oid(profile.extendedKeyUsage)))]),
  ...(issuer.name === null
    ? []
    : [extension(Extension.authorityKeyId, false, sequence(tagged(0, Buffer.from(issuer.name.keyId, 'hex'))))]),
];

/** CA:TRUE, pathlen 0 */
const CA_WITHOUT_SUBORDINATES = extension(Extension.basicConstraints, true, sequence(boolean(true), smallInteger(0)));

/** A named bit list ends with its last set bit (X.690, 11.2.2). The bits used here fit into one byte. */
const keyUsageBits = (kind: CertificateKind, family: KeyFamily): Asn1 => {
  const positions = keyUsages(kind, family).map((usage) => KEY_USAGE_BITS.indexOf(usage));
  const byte = positions.reduce((bits, position) => bits | (0x80 >> position), 0);
  return bitString(Buffer.of(byte), 7 - Math.max(...positions));
};
