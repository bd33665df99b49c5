import { fromBase64 } from './base64.ts';
import type { Sha256 } from './merkle.ts';

/*
 * Checkpoints in the format of C2SP (github.com/C2SP/C2SP): tlog-checkpoint.md (v1.0.0) as signed-note.md (v1.0.0), with Ed25519.
 */

/** The state of a log: `origin` is its name, `size` the number of leaves, `rootHash` is in base64. */
export interface TreeHead {
  readonly origin: string;
  readonly size: number;
  readonly rootHash: string;
}

/** A public key to verify notes with. */
export interface VerifierKey {
  readonly name: string;
  /** Eight hexadecimal digits to tell keys apart. They prove nothing. */
  readonly id: string;
  /** The 32 bytes of RFC 8032. */
  readonly publicKey: Uint8Array;
}

export interface Checkpoint extends TreeHead {
  /** The signed text. */
  readonly body: string;
  readonly signatures: readonly { readonly name: string; readonly keyId: string; readonly signature: Uint8Array }[];
}

const ED25519 = 1;
const UTF8 = new TextEncoder();
const HASH = /^[A-Za-z0-9+/]{43}=$/;
const SIZE = /^(0|[1-9][0-9]{0,14})$/;
/** The format forbids whitespace and `+`. We also forbid non-ASCII characters, because we choose the names. */
const NAME = /^[!-*,-~]+$/;
const SIGNATURE = /^\u2014 ([!-*,-~]+) ([A-Za-z0-9+/]+={0,2})$/;
const MAX_SIGNATURES = 100;

const typed = (publicKey: Uint8Array): Uint8Array => Uint8Array.of(ED25519, ...publicKey);

/** @param publicKey the 32 bytes of an Ed25519 key */
export const verifierKey = (sha256: Sha256, name: string, publicKey: Uint8Array): VerifierKey => {
  const hash = sha256(Uint8Array.of(...UTF8.encode(`${name}\n`), ...typed(publicKey)));
  return { name, id: hash.subarray(0, 4).toHex(), publicKey };
};

/** The key in the format of Go's `sumdb/note`: `name+id+base64`. */
export const vkeyText = ({ name, id, publicKey }: VerifierKey): string =>
  `${name}+${id}+${typed(publicKey).toBase64()}`;

/** @returns the key, or null if the text is not a key, or its id does not match */
export const readVkey = (sha256: Sha256, text: string): VerifierKey | null => {
  const [, name = '', id = '', encoded = ''] = /^([^+]+)\+([0-9a-f]{8})\+(.+)$/.exec(text.trim()) ?? [];
  const bytes = fromBase64(encoded);
  if (!NAME.test(name) || bytes?.length !== 33 || bytes[0] !== ED25519) return null;
  const key = verifierKey(sha256, name, bytes.subarray(1));
  return key.id === id ? key : null;
};

/** The signed text of a checkpoint. */
export const checkpointBody = ({ origin, size, rootHash }: TreeHead): string => `${origin}\n${size}\n${rootHash}\n`;

export const signedNote = (body: string, { name, id }: VerifierKey, signature: Uint8Array): string =>
  `${body}\n\u2014 ${name} ${Uint8Array.of(...Uint8Array.fromHex(id), ...signature).toBase64()}\n`;

/** Verifies nothing. @returns null if the text is not a checkpoint */
export const readCheckpoint = (text: string): Checkpoint | null => {
  const [, origin = '', size = '', rootHash = '', rest = ''] =
    /^([^\n]+)\n([^\n]+)\n([^\n]+)\n\n([^]*)$/.exec(text) ?? [];
  if (!NAME.test(origin) || !SIZE.test(size) || !HASH.test(rootHash) || fromBase64(rootHash) === null) return null;
  const lines = rest.split('\n');
  if (lines.pop() !== '' || lines.length === 0 || lines.length > MAX_SIGNATURES) return null;
  const signatures: Checkpoint['signatures'][number][] = [];
  for (const line of lines) {
    const [, name = '', encoded = ''] = SIGNATURE.exec(line) ?? [];
    const bytes = fromBase64(encoded);
    if (bytes === null || bytes.length < 5) return null;
    signatures.push({ name, keyId: bytes.subarray(0, 4).toHex(), signature: bytes.subarray(4) });
  }
  const head = { origin, size: Number(size), rootHash };
  return { ...head, body: checkpointBody(head), signatures };
};

export type VerifyEd25519 = (publicKey: Uint8Array, message: Uint8Array, signature: Uint8Array) => boolean;

/** Whether a checkpoint belongs to this key's log and is signed by this key. Signatures by unknown keys are ignored. */
export const isSignedBy = (checkpoint: Checkpoint, key: VerifierKey, verify: VerifyEd25519): boolean => {
  const own = checkpoint.signatures.filter(({ name, keyId }) => name === key.name && keyId === key.id);
  const message = UTF8.encode(checkpoint.body);
  return (
    checkpoint.origin === key.name &&
    own.length > 0 &&
    own.every(({ signature }) => verify(key.publicKey, message, signature))
  );
};
