import { accessSync, constants } from 'node:fs';
import { orNull } from '../../kernel/or-null.ts';
import { unusable, type SettingsResult } from './settings.ts';
import type { Environment } from './variables.ts';

/** The token that creates and keeps the keys of new CAs. */
export interface Pkcs11Config {
  /** Path of the vendor's PKCS#11 library. */
  readonly module: string;
  /** The token's label. */
  readonly token: string;
  /** A file with the PIN of the token's user. It is read when needed and not kept in memory. */
  readonly pinFile: string;
}

/** CK_TOKEN_INFO has 32 bytes for it, padded with blanks (PKCS#11 2.40, 3.2). */
const LABEL = /^(?! )[\x20-\x7e]{1,32}(?<! )$/;

/**
 * Reads the settings of the token. Does not use the token yet: the service can watch votes without it.
 * @returns null if nothing is set; otherwise the settings or every problem
 */
export const readPkcs11 = (given: Partial<Environment>): SettingsResult<{ pkcs11: Pkcs11Config | null }> => {
  const { UMPIRE_PKCS11_MODULE: module, UMPIRE_PKCS11_TOKEN: token, UMPIRE_PKCS11_PIN_FILE: pinFile } = given;
  if (module === undefined && token === undefined && pinFile === undefined) return { ok: true, pkcs11: null };
  if (module === undefined || token === undefined || pinFile === undefined)
    return unusable('UMPIRE_PKCS11_MODULE, UMPIRE_PKCS11_TOKEN and UMPIRE_PKCS11_PIN_FILE must be set together');
  const problems = [
    ...(LABEL.test(token) ? [] : ['UMPIRE_PKCS11_TOKEN must be the label of a token: 1 to 32 characters of ASCII']),
    ...unreadable('UMPIRE_PKCS11_MODULE', module),
    ...unreadable('UMPIRE_PKCS11_PIN_FILE', pinFile),
  ];
  return problems.length > 0 ? { ok: false, problems } : { ok: true, pkcs11: { module, token, pinFile } };
};

const unreadable = (name: string, path: string): readonly string[] =>
  orNull(() => accessSync(path, constants.R_OK)) === null ? [`${name} cannot be read: ${path}`] : [];
