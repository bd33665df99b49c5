import { createHash, randomBytes } from 'node:crypto';

/* RFC 7636. The command cannot import `platform/crypto`, so this is its only source of random values. */

export const newVerifier = (): string => randomBytes(32).toString('base64url');

export const challengeFor = (verifier: string): Record<string, string> => ({
  code_challenge: createHash('sha256').update(verifier).digest('base64url'),
  code_challenge_method: 'S256',
});
