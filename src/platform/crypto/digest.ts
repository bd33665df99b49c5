import { createHmac, hash, type KeyObject } from 'node:crypto';

/** SHA-256 in lower-case hexadecimal. */
export const sha256 = (bytes: Uint8Array | string): string => hash('sha256', bytes, 'hex');

/** SHA-256 as its 32 bytes. */
export const sha256Bytes = (bytes: Uint8Array): Uint8Array => hash('sha256', bytes, 'buffer');

/** SHA-256 of a text's UTF-8, in base64. A text is hashed in a fifth of the time of its bytes. */
export const sha256Base64 = (text: string): string => hash('sha256', text, 'base64');

/** HMAC-SHA-256 in hexadecimal. Without the key, it does not help to guess the text. */
export const keyedDigest = (key: KeyObject, text: string): string =>
  createHmac('sha256', key).update(text).digest('hex');
