import { sign } from 'node:crypto';
import { spkiOf, type KeyPair } from './request-builder.ts';

/*
 * Builds certificate requests byte by byte, for encodings that no library writes. Malformed bytes are signed as they are, so that
 * a lenient parser would accept the signature.
 */

export const bytes = (hex: string): Buffer => Buffer.from(hex.replaceAll(' ', ''), 'hex');

const lengthOf = (content: Buffer): Buffer => {
  const { length } = content;
  if (length < 0x80) return Buffer.of(length);
  return length < 0x100 ? Buffer.of(0x81, length) : Buffer.of(0x82, length >> 8, length & 0xff);
};

/** Tag, length, content, in DER unless the length is given. */
export const tlv = (tag: number, content: Buffer, length = lengthOf(content)): Buffer =>
  Buffer.concat([Buffer.of(tag), length, content]);

/** The same value in ways that BER allows and DER does not (X.690, 10.1). */
export const longer = (value: Buffer): Buffer => {
  const [tag = 0, first = 0] = value;
  const headerBytes = first < 0x80 ? 2 : 2 + (first & 0x7f);
  const content = value.subarray(headerBytes);
  return tlv(tag, content, Buffer.of(0x83, 0, content.length >> 8, content.length & 0xff));
};
export const endless = (value: Buffer): Buffer => {
  const [tag = 0, first = 0] = value;
  const headerBytes = first < 0x80 ? 2 : 2 + (first & 0x7f);
  return Buffer.concat([Buffer.of(tag, 0x80), value.subarray(headerBytes), Buffer.of(0, 0)]);
};

export interface RawPieces {
  readonly version: Buffer;
  readonly subject: Buffer;
  readonly spki: Buffer;
  readonly attributes: Buffer;
  /** After the attributes, within the signed part. */
  readonly more: Buffer;
  readonly algorithm: Buffer;
  readonly signed: (content: Buffer) => Buffer;
  readonly signature: (signed: Buffer) => Buffer;
  readonly whole: (content: Buffer) => Buffer;
}

export const ECDSA_SHA256 = bytes('300a 0608 2a8648ce3d040302');
export const SUBJECT = bytes('300f 310d 300b 0603 550403 0c04 6c616231');

/** A request for this key with the given pieces replaced, signed over exactly those bytes. */
export const rawRequest = (pair: KeyPair, pieces: Partial<RawPieces> = {}): Buffer => {
  const all: RawPieces = {
    version: bytes('020100'),
    subject: SUBJECT,
    spki: spkiOf(pair),
    attributes: bytes('a000'),
    more: Buffer.alloc(0),
    algorithm: ECDSA_SHA256,
    signed: (content) => tlv(0x30, content),
    signature: (signed) => tlv(0x03, Buffer.concat([Buffer.of(0), sign('sha256', signed, pair.privateKey)])),
    whole: (content) => tlv(0x30, content),
    ...pieces,
  };
  const signed = all.signed(Buffer.concat([all.version, all.subject, all.spki, all.attributes, all.more]));
  return all.whole(Buffer.concat([signed, all.algorithm, all.signature(signed)]));
};
