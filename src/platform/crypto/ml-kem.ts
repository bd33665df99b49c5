import { generateKeyPairSync } from 'node:crypto';
import { orNull } from '../../kernel/or-null.ts';

/** A Node that was built against an OpenSSL before 3.5 lacks it. */
export const hasMlKem = (): boolean => orNull(() => generateKeyPairSync('ml-kem-768')) !== null;
