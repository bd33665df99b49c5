import { createPrivateKey, hkdfSync, sign, type KeyObject } from 'node:crypto';
import { Secret } from '../crypto/secret.ts';
import { parseSshKey, type SshKeyPair } from '../crypto/ssh-keys.ts';

/** The listener offers only key exchanges with SHA-256. */
const EXCHANGE_HASH_BYTES = 32;

/** The host key of the tunnel server. Its private half never leaves the service. */
export class ServerKey {
  readonly fingerprint: string;
  /** In SSH's format and in base64. */
  readonly publicKey: string;
  readonly #privateKey: KeyObject;

  constructor({ privateKey, fingerprint }: SshKeyPair) {
    const parsed = parseSshKey(privateKey.reveal());
    if (parsed instanceof Error) throw parsed;
    this.fingerprint = fingerprint;
    this.publicKey = parsed.getPublicSSH().toString('base64');
    this.#privateKey = createPrivateKey(parsed.getPrivatePEM());
  }

  /** Signs nothing longer, such as a request to log in somewhere with this key. */
  signExchange(hash: Buffer): Buffer | null {
    return hash.length === EXCHANGE_HASH_BYTES ? sign(null, hash, this.#privateKey) : null;
  }

  /** With this, Umpire's processes prove to each other that they have the private key. */
  secretOfProcesses(): Buffer {
    return this.derive('login of a process', '', 32);
  }

  /** The second secret of an invitation's line. See `answer-proof.ts`. */
  secretOfLine(token: string): Secret {
    return new Secret(this.derive('answers to an invitation command', token, 16).toString('hex'));
  }

  /** No signature gives these away. */
  private derive(purpose: string, salt: string, length: number): Buffer {
    const key = this.#privateKey.export({ format: 'der', type: 'pkcs8' });
    return Buffer.from(hkdfSync('sha256', key, salt, `umpire: ${purpose}`, length));
  }
}
