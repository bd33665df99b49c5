import { hash } from 'node:crypto';
import type { Secret } from '../crypto/secret.ts';

/*
 * A host acts on the answers to its line as root, and they pass through the listener. So the line has a second secret, which is never
 * sent, and each answer ends with a comment: the SHA-256 of the command's name, the answer and that secret. With the secret last, a digest
 * cannot be extended. `enrol.sh` checks it.
 */

/** The command that downloads that script. Its answer needs no proof, because the line has its SHA-256. */
export const DOWNLOAD = 'download';

export const withProof = (command: string, text: string, secret: Secret): string => {
  const [name] = command.split(' ');
  return `${text}\n#${hash('sha256', `${name} ${text}\n${secret.reveal()}`)}  -`;
};
