import { sign } from 'node:crypto';
import { honest } from './hostile-requests.ts';
import { bytes, ECDSA_SHA256, endless, longer, rawRequest, SUBJECT, tlv, type RawPieces } from './raw-request.ts';
import { spkiOf } from './request-builder.ts';

const made = (pieces: Partial<RawPieces>) => (): Buffer => rawRequest(honest, pieces);
const good = (): Buffer => rawRequest(honest);
const signatureOf = (signed: Buffer): Buffer => sign('sha256', signed, honest.privateKey);
const bitsOf = (signed: Buffer): Buffer => tlv(0x03, Buffer.concat([Buffer.of(0), signatureOf(signed)]));

const spki = spkiOf(honest);
/** The algorithm of the key, and its bits. */
const keyAlgorithm = spki.subarray(2, 23);
const keyBits = spki.subarray(23);
const keyOf = (...parts: readonly Buffer[]): Buffer => tlv(0x30, Buffer.concat(parts));

const armoured = (base64: string, label = 'CERTIFICATE REQUEST'): string =>
  `-----BEGIN ${label}-----\n${base64}\n-----END ${label}-----\n`;
const base64 = good().toString('base64');

/** Like `refusedRequests`: invalid DER or an invalid request structure, but with a correct signature. */
export const refusedEncodings: readonly (readonly [string, string, () => Buffer | string])[] = [
  ['a signed part in a longer form', 'request_unreadable', made({ signed: (content) => longer(tlv(0x30, content)) })],
  ['a signed part without a length', 'request_unreadable', made({ signed: (content) => endless(tlv(0x30, content)) })],
  ['an outer value without a length', 'request_unreadable', made({ whole: (content) => endless(tlv(0x30, content)) })],
  ['an outer value that is a set', 'request_unreadable', made({ whole: (content) => tlv(0x31, content) })],
  ['an outer value of the application class', 'request_unreadable', made({ whole: (content) => tlv(0x70, content) })],
  ['an outer value of a private class', 'request_unreadable', made({ whole: (content) => tlv(0xf0, content) })],
  ['an outer value that is not constructed', 'request_unreadable', made({ whole: (content) => tlv(0x10, content) })],
  ['a request wrapped in an octet string', 'request_unreadable', () => tlv(0x04, good())],
  ['a request wrapped in an extra sequence', 'request_unreadable', () => tlv(0x30, good())],
  ['a signed part that is a set', 'request_unreadable', made({ signed: (content) => tlv(0x31, content) })],
  ['a version with a superfluous zero', 'request_unreadable', made({ version: bytes('0202 0000') })],
  ['a version in a longer form', 'request_unreadable', made({ version: bytes('028101 00') })],
  ['an empty version', 'request_unreadable', made({ version: bytes('0200') })],
  ['version 2', 'request_unreadable', made({ version: bytes('020102') })],
  ['version 2^64', 'request_unreadable', made({ version: bytes('0209 010000000000000000') })],
  ['a version that is true', 'request_unreadable', made({ version: bytes('0101ff') })],
  ['a version that is enumerated', 'request_unreadable', made({ version: bytes('0a0100') })],
  ['a version in a tag of its own', 'request_unreadable', made({ version: bytes('a003 020100') })],
  ['a subject in a longer form', 'request_unreadable', made({ subject: longer(SUBJECT) })],
  ['a subject without a length', 'request_unreadable', made({ subject: endless(SUBJECT) })],
  ['a subject without an end', 'request_unreadable', made({ subject: bytes('3080 3000') })],
  ['a subject longer than the request', 'request_unreadable', made({ subject: bytes('3082 ffff 3100') })],
  ['a key in a longer form', 'request_unreadable', made({ spki: longer(spki) })],
  ['a key without a length', 'request_unreadable', made({ spki: endless(spki) })],
  ['a key that is a set', 'request_unreadable', made({ spki: tlv(0x31, spki.subarray(2)) })],
  ['a key algorithm in a longer form', 'request_unreadable', made({ spki: keyOf(longer(keyAlgorithm), keyBits) })],
  ['key bits in a longer form', 'request_unreadable', made({ spki: keyOf(keyAlgorithm, longer(keyBits)) })],
  [
    'key bits in two parts',
    'key_unreadable',
    made({
      spki: keyOf(
        keyAlgorithm,
        tlv(0x23, Buffer.concat([bytes('0302 0004'), tlv(0x03, Buffer.concat([Buffer.of(0), keyBits.subarray(4)]))])),
      ),
    }),
  ],
  [
    'key bits that are not whole bytes',
    'key_unreadable',
    made({ spki: keyOf(keyAlgorithm, Buffer.concat([keyBits.subarray(0, 2), Buffer.of(1), keyBits.subarray(3)])) }),
  ],
  ['empty key bits', 'key_unreadable', made({ spki: keyOf(keyAlgorithm, bytes('0300')) })],
  ['key bits that declare nine unused bits', 'key_unreadable', made({ spki: keyOf(keyAlgorithm, bytes('0302 0900')) })],
  [
    'key bits in an octet string',
    'key_unreadable',
    made({ spki: keyOf(keyAlgorithm, tlv(0x04, keyBits.subarray(3))) }),
  ],
  ['a key with a third part', 'key_unreadable', made({ spki: keyOf(keyAlgorithm, keyBits, bytes('0500')) })],
  ['a key with only one part', 'key_unreadable', made({ spki: keyOf(keyAlgorithm) })],
  ['a key without parts', 'key_unreadable', made({ spki: bytes('3000') })],
  ['a key in the wrong order', 'key_unreadable', made({ spki: keyOf(keyBits, keyAlgorithm) })],
  [
    'a key with bytes after its point',
    'key_unreadable',
    made({ spki: keyOf(keyAlgorithm, tlv(3, Buffer.concat([keyBits.subarray(2), Buffer.of(0)]))) }),
  ],
  ['attributes that are not constructed', 'request_unreadable', made({ attributes: bytes('8000') })],
  ['attributes without a length', 'request_unreadable', made({ attributes: bytes('a080 0000') })],
  ['attributes in a longer form', 'request_unreadable', made({ attributes: bytes('a08100') })],
  ['attributes that are a sequence', 'request_unreadable', made({ attributes: bytes('3000') })],
  ['attributes that are a set', 'request_unreadable', made({ attributes: bytes('3100') })],
  ['attributes with tag number 16', 'request_unreadable', made({ attributes: bytes('b000') })],
  ['a value after the attributes', 'request_unreadable', made({ more: bytes('0500') })],
  ['an end-of-contents marker after the attributes', 'request_unreadable', made({ more: bytes('0000') })],
  ['half a value after the attributes', 'request_unreadable', made({ more: bytes('04') })],
  ['an algorithm in a longer form', 'request_unreadable', made({ algorithm: longer(ECDSA_SHA256) })],
  ['an algorithm without a length', 'request_unreadable', made({ algorithm: endless(ECDSA_SHA256) })],
  ['an algorithm that is a bare identifier', 'request_unreadable', made({ algorithm: bytes('0608 2a8648ce3d040302') })],
  ['an empty algorithm sequence', 'request_unreadable', made({ algorithm: bytes('3000') })],
  [
    'an identifier with a superfluous byte',
    'request_unreadable',
    made({ algorithm: bytes('300b 0609 2a8648ce3d80040302') }),
  ],
  ['an identifier that does not end', 'request_unreadable', made({ algorithm: bytes('300a 0608 2a8648ce3d040382') })],
  [
    'an identifier of 200 bytes',
    'possession_not_proven',
    made({ algorithm: tlv(0x30, tlv(0x06, Buffer.alloc(200, 0x2a))) }),
  ],
  ['a relative identifier', 'request_unreadable', made({ algorithm: bytes('300a 0d08 2a8648ce3d040302') })],
  ['a signature in a longer form', 'request_unreadable', made({ signature: (signed) => longer(bitsOf(signed)) })],
  ['a signature in two parts', 'request_unreadable', made({ signature: (signed) => tlv(0x23, bitsOf(signed)) })],
  [
    'a signature without a length',
    'request_unreadable',
    made({ signature: (signed) => Buffer.concat([bytes('2380'), bitsOf(signed), bytes('0000')]) }),
  ],
  [
    'a signature that declares eight unused bits',
    'request_unreadable',
    made({ signature: (signed) => tlv(3, Buffer.concat([Buffer.of(8), signatureOf(signed)])) }),
  ],
  ['a signature without any bytes', 'request_unreadable', made({ signature: () => bytes('0300') })],
  ['a zero before the request', 'request_unreadable', () => Buffer.concat([Buffer.of(0), good()])],
  ['a newline after the request', 'request_unreadable', () => Buffer.concat([good(), Buffer.from('\n')])],
  ['16 kB of zeros behind the request', 'request_unreadable', () => Buffer.concat([good(), Buffer.alloc(16_000)])],
  ['16 kB of zeros', 'request_unreadable', () => Buffer.alloc(16_384)],
  ['16 kB of ones', 'request_unreadable', () => Buffer.alloc(16_384, 0xff)],
  ['the largest possible length', 'request_unreadable', () => bytes('30 88 7fffffffffffffff 020100')],
  ['a negative length', 'request_unreadable', () => bytes('30 84 ffffffff 020100')],
  ['a tag without an end', 'request_unreadable', () => Buffer.concat([Buffer.of(0x3f), Buffer.alloc(16_000, 0x81)])],
  [
    'bit strings nested 4,000 deep',
    'request_unreadable',
    () => bytes(`${'2380'.repeat(4_000)}${'0000'.repeat(4_000)}`),
  ],
  ['unterminated nested tagged values', 'request_unreadable', () => bytes('a080'.repeat(8_000))],
  ['5,000 sets without content', 'request_unreadable', () => tlv(0x30, bytes('3100'.repeat(5_000)))],
  ['a subject 23 deep in sequences', 'request_unreadable', made({ subject: nested(26) })],
  ['DER in base64 as bytes', 'request_unreadable', () => Buffer.from(base64)],
  ['PEM as bytes', 'request_unreadable', () => Buffer.from(armoured(base64))],
  ['PEM without an end', 'pem_unreadable', () => armoured(base64).split('-----END')[0] ?? ''],
  ['PEM without a beginning', 'pem_unreadable', () => armoured(base64).split('REQUEST-----\n')[1] ?? ''],
  ['PEM in lower case', 'pem_unreadable', () => armoured(base64).toLowerCase()],
  ['PEM with a header', 'pem_unreadable', () => armoured(`Proc-Type: 4,ENCRYPTED\n\n${base64}`)],
  ['PEM with a NUL inside', 'pem_unreadable', () => armoured(`${base64.slice(0, 8)}\0${base64.slice(8)}`)],
  ['PEM with an escape inside', 'pem_unreadable', () => armoured(`${base64.slice(0, 8)}\u001b[2J${base64.slice(8)}`)],
  ['PEM in base64url', 'pem_unreadable', () => armoured(`-_${base64.slice(2)}`)],
  ['PEM with padding in the middle', 'pem_unreadable', () => armoured(`TQ==${base64}`)],
  ['PEM with one character missing', 'pem_unreadable', () => armoured(base64.replace(/=*$/, '').slice(0, -1))],
  ['PEM without content', 'pem_unreadable', () => armoured('')],
  ['PEM in PEM', 'pem_unreadable', () => armoured(armoured(base64))],
  [
    'PEM with two different labels',
    'pem_unreadable',
    () => armoured(base64) + armoured(base64, 'NEW CERTIFICATE REQUEST'),
  ],
  [
    'PEM of a private key',
    'pem_unreadable',
    () => honest.privateKey.export({ type: 'pkcs8', format: 'pem' }).toString(),
  ],
  [
    'PEM with a byte after the request',
    'request_unreadable',
    () => armoured(Buffer.concat([good(), Buffer.of(0)]).toString('base64')),
  ],
];

function nested(levels: number): Buffer {
  return Array.from({ length: levels }).reduce<Buffer>((inner) => tlv(0x30, inner), Buffer.alloc(0));
}
