import { createPrivateKey, createPublicKey, generateKeyPair, hash, type KeyObject } from 'node:crypto';
import { promisify } from 'node:util';
import ssh2, { type ParsedKey } from 'ssh2';
import { error, fail, succeed, type Finding, type Result } from '../../kernel/finding.ts';
import { orNull } from '../../kernel/or-null.ts';
import { inOpenSshForm } from './openssh-form.ts';
import { Secret } from './secret.ts';

/** A key that the service uses to log in to nodes and arbiters. */
export interface SshKeyPair {
  readonly privateKey: Secret;
  /** One line of an `authorized_keys` file: type, base64, comment. */
  readonly publicKey: string;
  /** As `ssh-keygen -lf` prints it: `SHA256:` and 43 characters of base64. */
  readonly fingerprint: string;
}

/** An RSA-16384 key in PEM is about 13 kB. */
const MAX_KEY_CHARACTERS = 16_384;

const generate = promisify(generateKeyPair);

export const fingerprintOf = (blob: Uint8Array): string =>
  `SHA256:${hash('sha256', blob, 'base64').replace(/=+$/, '')}`;

/** The fingerprint of a public key from an `authorized_keys` file. @param base64 its second field */
export const fingerprintOfKey = (base64: string): string => fingerprintOf(Buffer.from(base64, 'base64'));

/**
 * Generates an Ed25519 key pair in OpenSSH's format, off the event loop. ssh2's own generator strips leading zero bytes from the
 * public key (1.17, `lib/keygen.js`), which makes one key in 256 unreadable.
 * @param comment printable ASCII only
 */
export const generateSshKey = async (comment: string): Promise<SshKeyPair> => {
  if (!/^[\x20-\x7e]{0,100}$/.test(comment)) throw new RangeError('a comment that does not fit on its line');
  const { privateKey } = await generate('ed25519');
  const made = readSshKey(new Secret(ed25519Text(privateKey, comment)), 'generated key');
  if (!made.ok) throw new Error('a fresh SSH key cannot be read');
  return made.value;
};

const ed25519Text = (key: KeyObject, comment: string): string => {
  const { d = '', x = '' } = key.export({ format: 'jwk' });
  return inOpenSshForm(Buffer.from(d, 'base64url'), Buffer.from(x, 'base64url'), comment);
};

/** `openssl genpkey` writes PKCS#8, which ssh2 cannot read. Any other text is returned as it is. */
const fromPkcs8 = (text: string): string => {
  if (!text.startsWith('-----BEGIN PRIVATE KEY-----') || text.length > MAX_KEY_CHARACTERS) return text;
  try {
    const key = createPrivateKey(text);
    if (key.asymmetricKeyType === 'ed25519') return ed25519Text(key, '').trim();
    return key
      .export({ format: 'pem', type: key.asymmetricKeyType === 'rsa' ? 'pkcs1' : 'sec1' })
      .toString()
      .trim();
  } catch {
    return text;
  }
};

/**
 * Reads a person's private key, and derives what may be shown of it.
 * @param privateKey OpenSSH's format, PKCS#8, or PEM of type RSA or EC; not encrypted
 * @param subject whom a finding should name
 * @returns the pair; or `ssh_key_encrypted`, `ssh_key_unreadable`, `ssh_key_public`, `ssh_key_inconsistent`,
 *   `ssh_key_too_weak`. No finding repeats anything of what was given.
 */
export const readSshKey = (privateKey: Secret, subject: string): Result<SshKeyPair> => {
  const text = fromPkcs8(privateKey.reveal().replaceAll('\r\n', '\n').trim());
  const parsed = parseSshKey(text);
  if (parsed instanceof Error) return fail(unreadable(text, parsed, subject));
  const refusal = judge(parsed, subject);
  if (refusal !== null) return fail(refusal);
  const blob = parsed.getPublicSSH();
  return succeed({
    privateKey: new Secret(`${text}\n`),
    publicKey: [keyTypeOf(blob), blob.toString('base64'), printable(parsed.comment)].filter(Boolean).join(' '),
    fingerprint: fingerprintOf(blob),
  });
};

export const parseSshKey = (text: string): ParsedKey | Error => {
  if (text.length > MAX_KEY_CHARACTERS) return new Error('too long');
  try {
    // Contrary to its types, ssh2 returns a list for a file with several keys, and undefined for some damaged keys.
    const parsed: ParsedKey | Error | readonly (ParsedKey | Error)[] = ssh2.utils.parseKey(text);
    const [key, ...more] = [parsed].flat();
    return key === undefined || more.length > 0 ? new Error('not one key') : key;
  } catch {
    return new Error('not a key');
  }
};

const unreadable = (text: string, problem: Error, subject: string): Finding => {
  if (text.startsWith('PuTTY-User-Key-File')) return error('ssh_key_unreadable', subject, { reason: 'putty' });
  if (problem.message.startsWith('Encrypted') || text.startsWith('-----BEGIN ENCRYPTED'))
    return error('ssh_key_encrypted', subject);
  return error('ssh_key_unreadable', subject, { reason: 'incomplete' });
};

const judge = (key: ParsedKey, subject: string): Finding | null => {
  if (!key.isPrivateKey()) return error('ssh_key_public', subject);
  if (!isConsistent(key)) return error('ssh_key_inconsistent', subject);
  const publicKey = createPublicKey(key.getPublicPEM());
  const kind = publicKey.asymmetricKeyType;
  // RSA only: reading the details of an untrusted elliptic-curve key can crash the process (public-key.ts).
  const isWeakRsa = kind === 'rsa' && (publicKey.asymmetricKeyDetails?.modulusLength ?? 0) < 2_048;
  return isWeakRsa || kind === 'dsa' ? error('ssh_key_too_weak', subject) : null;
};

const isConsistent = (key: ParsedKey): boolean => {
  const text = Buffer.from('umpire');
  return orNull(() => key.verify(text, key.sign(text))) === true;
};

/** The blob names its own type (RFC 4253, 6.6); ssh2's `type` is that of the signature for RSA. */
export const keyTypeOf = (blob: Buffer): string => blob.subarray(4, 4 + blob.readUInt32BE(0)).toString('latin1');

const printable = (comment: string | undefined): string => (comment ?? '').replace(/[^\x20-\x7e]/g, '').trim();
