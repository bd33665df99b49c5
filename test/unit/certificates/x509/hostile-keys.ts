import { createECDH, generateKeyPairSync, sign, type KeyObject } from 'node:crypto';
import { honest, honestRsa, rsaKey, withKey } from './hostile-requests.ts';
import { bytes, ECDSA_SHA256, rawRequest, tlv } from './raw-request.ts';
import { bits, der, int, nothing, oid, seq, spkiOf, type Asn1 } from './request-builder.ts';

type Refused = readonly [string, string, () => Buffer];

const RSA = '1.2.840.113549.1.1.1';
const odd = (bitLength: number): string => `00${'c5'.repeat(bitLength / 8)}`;
const ecKey = (curve: string, point: string): Asn1 =>
  seq(seq(oid('1.2.840.10045.2.1'), oid(curve)), bits(Buffer.from(point, 'hex')));
const P256 = '1.2.840.10045.3.1.7';
const P384 = '1.3.132.0.34';

/** A curve that OpenSSL supports but the profile does not. The request is signed correctly. */
const onCurve = (namedCurve: string): Refused => [
  `the curve ${namedCurve}`,
  'curve_refused',
  () => {
    const pair = generateKeyPairSync('ec', { namedCurve });
    return rawRequest(pair, { spki: spkiOf(pair) });
  },
];
/** A key of another kind, in a request signed with a valid key. */
const ofKind = (kind: string, make: () => { publicKey: KeyObject }): Refused => [
  kind,
  'key_kind_refused',
  () => rawRequest(honest, { spki: make().publicKey.export({ type: 'spki', format: 'der' }) }),
];

const p256 = createECDH('prime256v1').generateKeys('hex');
const p384 = createECDH('secp384r1').generateKeys('hex');
const FIELD = 'ffffffff00000001000000000000000000000000ffffffffffffffffffffffff';

const keys: readonly Refused[] = [
  ...['prime192v1', 'prime239v1', 'secp160r1', 'secp112r1', 'brainpoolP384r1', 'brainpoolP512r1'].map(onCurve),
  ...['sect233k1', 'sect283r1', 'sect571k1', 'c2pnb163v1', 'wap-wsg-idm-ecid-wtls9'].map(onCurve),
  ofKind('X448', () => generateKeyPairSync('x448')),
  ofKind('ML-DSA-44', () => generateKeyPairSync('ml-dsa-44')),
  ofKind('ML-KEM-768', () => generateKeyPairSync('ml-kem-768')),
  ofKind('SLH-DSA', () => generateKeyPairSync('slh-dsa-sha2-128f')),
  ['a P-384 point labelled as P-256', 'key_unreadable', withKey(ecKey(P256, p384))],
  ['a P-256 point labelled as P-384', 'key_unreadable', withKey(ecKey(P384, p256))],
  ['the point (0, 0)', 'key_unreadable', withKey(ecKey(P256, `04${'00'.repeat(64)}`))],
  ['a coordinate as large as the field', 'key_unreadable', withKey(ecKey(P256, `04${FIELD}${p256.slice(66)}`))],
  ['coordinates of ones', 'key_unreadable', withKey(ecKey(P256, `04${'ff'.repeat(64)}`))],
  ['a point of an unknown form', 'key_unreadable', withKey(ecKey(P256, `05${p256.slice(2)}`))],
  ['two points', 'key_unreadable', withKey(ecKey(P256, p256 + p256))],
  ['exponent 0', 'rsa_exponent_refused', withKey(rsaKey(odd(2_048), '00'))],
  ['exponent 17', 'rsa_exponent_refused', withKey(rsaKey(odd(2_048), '11'))],
  ['exponent 65,535', 'rsa_exponent_refused', withKey(rsaKey(odd(2_048), '00ffff'))],
  ['exponent 65,536', 'rsa_exponent_refused', withKey(rsaKey(odd(2_048), '010000'))],
  ['exponent 2^32 + 1', 'rsa_exponent_refused', withKey(rsaKey(odd(2_048), '0100000001'))],
  ['an exponent as large as the modulus', 'rsa_exponent_refused', withKey(rsaKey(odd(2_048), odd(2_048)))],
  ['modulus 1', 'rsa_key_too_short', withKey(rsaKey('01', '010001'))],
  ['RSA-768', 'rsa_key_too_short', withKey(rsaKey(odd(768), '010001'))],
  ['RSA-2047', 'rsa_key_too_short', withKey(rsaKey(`7f${'c5'.repeat(255)}`, '010001'))],
  ['RSA-8192', 'rsa_key_too_long', withKey(rsaKey(odd(8_192), '010001'))],
  ['an RSA modulus with only one bit set', 'rsa_modulus_even', withKey(rsaKey(`0080${'00'.repeat(255)}`, '010001'))],
  ['an RSA key that nobody has', 'possession_not_proven', withKey(rsaKey(odd(2_048), '010001'))],
  [
    'an RSA key of one number',
    'key_unreadable',
    withKey(seq(seq(oid(RSA), nothing()), bits(der(seq(int(odd(2_048))))))),
  ],
  [
    'an RSA key of three numbers',
    'key_unreadable',
    withKey(seq(seq(oid(RSA), nothing()), bits(der(seq(int(odd(2_048)), int('010001'), int('03')))))),
  ],
  [
    'an RSA key with a byte behind it',
    'possession_not_proven',
    withKey(
      seq(seq(oid(RSA), nothing()), bits(Buffer.concat([der(seq(int(odd(2_048)), int('010001'))), Buffer.of(0)]))),
    ),
  ],
  [
    'an encryption-only RSA key',
    'key_unreadable',
    withKey(seq(seq(oid('1.2.840.113549.1.1.7'), nothing()), bits(der(seq(int(odd(2_048)), int('010001')))))),
  ],
  [
    'an EC key labelled as RSA',
    'key_unreadable',
    withKey(seq(seq(oid(RSA), nothing()), bits(Buffer.from(p256, 'hex')))),
  ],
  [
    'an RSA key labelled as EC',
    'key_unreadable',
    withKey(seq(seq(oid('1.2.840.10045.2.1'), oid(P256)), bits(der(seq(int(odd(2_048)), int('010001')))))),
  ],
  [
    'an EC key whose parameters are null',
    'key_unreadable',
    withKey(seq(seq(oid('1.2.840.10045.2.1'), nothing()), bits(Buffer.from(p256, 'hex')))),
  ],
  [
    'an EC key without parameters',
    'key_unreadable',
    withKey(seq(seq(oid('1.2.840.10045.2.1')), bits(Buffer.from(p256, 'hex')))),
  ],
];

const algorithm = (dotted: string, ...parameters: Asn1[]): Buffer => der(seq(oid(dotted), ...parameters));
/** The request is signed as usual, but declares a different algorithm. */
const says = (name: string, dotted: string, ...parameters: Asn1[]): Refused => [
  `the algorithm ${name}`,
  'possession_not_proven',
  () => rawRequest(honestRsa, { algorithm: algorithm(dotted, ...parameters) }),
];
const order = Buffer.from('ffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551', 'hex');
const positive = (value: Buffer): Buffer =>
  tlv(0x02, (value[0] ?? 0) > 0x7f ? Buffer.concat([Buffer.of(0), value]) : value);
const pairOf = (r: Buffer, s: Buffer): Buffer => tlv(0x30, Buffer.concat([r, s]));
const one = bytes('020101');
const signedWith = (name: string, signature: (signed: Buffer) => Buffer): Refused => [
  name,
  'possession_not_proven',
  () =>
    rawRequest(honest, {
      algorithm: ECDSA_SHA256,
      signature: (signed) => tlv(0x03, Buffer.concat([Buffer.of(0), signature(signed)])),
    }),
];
const ours = (signed: Buffer): Buffer => sign('sha256', signed, honest.privateKey);

const signatures: readonly Refused[] = [
  says('MD2 and RSA', '1.2.840.113549.1.1.2', nothing()),
  says('SHA-224 and RSA', '1.2.840.113549.1.1.14', nothing()),
  says('SHA-512/256 and RSA', '1.2.840.113549.1.1.16', nothing()),
  says('SHA3-256 and RSA', '2.16.840.1.101.3.4.3.14', nothing()),
  says('RIPEMD-160 and RSA', '1.3.36.3.3.1.2', nothing()),
  says('SHA-1 and DSA', '1.2.840.10040.4.3'),
  says('SHA-224 and ECDSA', '1.2.840.10045.4.3.1'),
  says('SHA3-256 and ECDSA', '2.16.840.1.101.3.4.3.10'),
  says('Ed25519', '1.3.101.112'),
  says('ML-DSA-44', '2.16.840.1.101.3.4.3.17'),
  says('HMAC with SHA-256', '1.2.840.113549.2.9', nothing()),
  says('of RSA keys', RSA, nothing()),
  says('of EC keys', '1.2.840.10045.2.1', oid(P256)),
  says('SHA-256 alone', '2.16.840.1.101.3.4.2.1', nothing()),
  says('SHA-384 over a signature with SHA-256', '1.2.840.113549.1.1.12', nothing()),
  signedWith('the signature r = s = 1', () => pairOf(one, one)),
  signedWith('the signature r = n', (signed) => pairOf(positive(order), ours(signed).subarray(-34))),
  signedWith('the signature s = n', () => pairOf(one, positive(order))),
  signedWith('the signature r = s = -1', () => pairOf(bytes('0201ff'), bytes('0201ff'))),
  signedWith('a signature of 4 kB numbers', () =>
    pairOf(positive(Buffer.alloc(4_096, 0x11)), positive(Buffer.alloc(4_096, 0x11))),
  ),
  signedWith('a signature with a byte behind it', (signed) => Buffer.concat([ours(signed), Buffer.of(0)])),
  signedWith('a signature in the form of IEEE P1363', (signed) =>
    sign('sha256', signed, { key: honest.privateKey, dsaEncoding: 'ieee-p1363' }),
  ),
  signedWith('a signature over the digest', (signed) => ours(Buffer.from(signed.toString('hex')))),
  signedWith('a signature over the key alone', () => ours(spkiOf(honest))),
  signedWith('a signature of one number', () => tlv(0x30, one)),
  signedWith('a signature of three numbers', () => tlv(0x30, Buffer.concat([one, one, one]))),
];

/** Like `refusedRequests`: keys that the profile does not allow, and signatures that prove nothing. */
export const refusedKeys: readonly Refused[] = [...keys, ...signatures];
