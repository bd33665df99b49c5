import { answer, type Sections } from '../facts/sections.ts';

/** A certificate in an NSS database. */
export interface ListedCertificate {
  readonly nickname: string;
  /** As printed by `certutil -L`: `CT,c,c`. */
  readonly trust: string;
  /** Base64 of the DER. */
  readonly base64: string;
}

/**
 * No real database has more. A node has its certificate and some CAs, and an arbiter also an entry for each node that was ever removed. A hostile
 * host could invent certificates, and each of them would be stored and recorded in the audit log.
 */
const MOST = { node: 50, arbiter: 2_000 } as const;
export type DatabaseSide = keyof typeof MOST;

const LINE = /^([A-Za-z0-9+/=]{1,400}) ([A-Za-z]{0,8},[A-Za-z]{0,8},[A-Za-z]{0,8}) ([A-Za-z0-9+/]{40,87384}={0,2})$/;

/**
 * Parses the output of `gather-certificates.sh`, which has one line for each certificate.
 * @param decode from base64 to text
 * @returns the certificates, none if there is no database; null if the output is missing or invalid
 */
export const readListing = (
  sections: Sections,
  side: DatabaseSide,
  decode: (base64: string) => string,
): readonly ListedCertificate[] | null => {
  const text = answer(sections, 'certificates');
  if (text === null) return null;
  const lines = text.split('\n', MOST[side] + 1).filter((line) => line !== '');
  if (lines.length > MOST[side]) return null;
  const listed = lines.map((line) => LINE.exec(line));
  if (!listed.every((match) => match !== null)) return null;
  return listed.map(([, name = '', trust = '', base64 = '']) => ({ nickname: shown(decode(name)), trust, base64 }));
};

/** A nickname can be any text, so this removes control characters and limits the length to that of a database column. */
const shown = (nickname: string): string => nickname.replaceAll(/\p{Cc}/gu, '\uFFFD').slice(0, 200);
