import { createHash } from 'node:crypto';
import { wrongUsage } from '../exit.ts';
import { textOfFile } from '../read-input.ts';

export const HOW_TO_COMPARE = 'for key in /etc/ssh/ssh_host_*_key.pub; do ssh-keygen -lf $key; done';

/** Every fingerprint in a text, and that of every public key in it. */
export const fingerprintsIn = (text: string): string[] => {
  const valid = text.replace(/^\s*(#|@revoked).*/gm, '');
  const keys = [...valid.matchAll(/\b(?:ssh|ecdsa)-\S+[ \t]+(AAAA[\w+/=]+)/g)].map(([, key = '']) =>
    createHash('sha256').update(key, 'base64').digest('base64').replace(/=$/, ''),
  );
  const printed = [...valid.matchAll(/SHA256:([A-Za-z0-9+/]{43})(?![A-Za-z0-9+/])/gi)].map(([, digest]) => digest);
  return [...keys, ...printed].map((digest) => `SHA256:${digest ?? ''}`);
};

export const fingerprintsInFile = (path: string): string[] => {
  const found = fingerprintsIn(textOfFile(path));
  if (found.length === 0)
    throw wrongUsage(`${path} has no SHA256 fingerprint and no public key. On each host, run: ${HOW_TO_COMPARE}`);
  return found;
};
