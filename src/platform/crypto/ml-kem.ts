import { generateKeyPairSync } from 'node:crypto';

/** A Node that was built against an OpenSSL before 3.5 lacks it. */
export const hasMlKem = (): boolean => {
  try {
    generateKeyPairSync('ml-kem-768');
    return true;
  } catch {
    return false;
  }
};
