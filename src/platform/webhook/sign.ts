import { createHmac } from 'node:crypto';
import type { Secret } from '../crypto/secret.ts';
import { hashToken, isSameHash, matchesTokenHash } from '../crypto/token-hash.ts';

const PREFIX = 'whsec_';

/**
 * The header `webhook-signature` of Standard Webhooks: for each secret `v1,` and the base64 of HMAC-SHA256 over
 * `id.timestamp.body`, separated by blanks. While a secret is being replaced, the old and the new one both sign.
 * @param secrets `whsec_` and base64 each, the newest first
 * @param timestamp seconds since 1970
 */
export const signatures = (secrets: readonly Secret[], id: string, timestamp: number, body: string): string =>
  secrets.map((secret) => `v1,${mac(secret, `${id}.${timestamp}.${body}`)}`).join(' ');

const mac = (secret: Secret, content: string): string => {
  const key = Buffer.from(secret.reveal().slice(PREFIX.length), 'base64');
  return createHmac('sha256', key).update(content, 'utf8').digest('base64');
};

/** How a receiver shows that it has the secret. */
export interface SecretProof {
  readonly authorization: string | undefined;
  /** `X-Hub-Signature` of WebSub: `sha1=` or `sha256=`, and the HMAC of the body in hexadecimal. */
  readonly signature: string | undefined;
  readonly body: Buffer | undefined;
}

export const knowsSecret = ({ authorization = '', signature = '', body }: SecretProof, secret: Secret): boolean => {
  const [, algorithm, shown = ''] = /^(sha1|sha256)=([0-9a-f]+)$/.exec(signature) ?? [];
  if (algorithm && body) return isSameHash(shown, createHmac(algorithm, secret.reveal()).update(body).digest('hex'));
  return matchesTokenHash(authorization.replace(/^bearer +/i, ''), hashToken(secret.reveal()));
};
