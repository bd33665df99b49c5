import { error, fail, succeed, type Result } from '../../kernel/finding.ts';

/** The revocation list in an arbiter's NSS database, as `read-revocations.sh` prints it. */
export interface InstalledList {
  /** 0 if there is no list. */
  readonly number: number;
  /** Lower-case hexadecimal. */
  readonly serials: readonly string[];
  /** The certificate database in base64, if the service requested it as proof of the list; otherwise null. */
  readonly database: string | null;
}

const PROOF = '\ndatabase\n';
const LIST = /^\d{1,15}(?:\n[0-9a-f]+)*$/;

/** Parses the output of `read-revocations.sh`. @returns the list, or `crl_not_read` */
export const readInstalledList = (text: string, subject: string): Result<InstalledList> => {
  const printed = text.trimEnd();
  if (printed === '') return succeed({ number: 0, serials: [], database: null });
  const proof = printed.indexOf(PROOF);
  const list = proof === -1 ? printed : printed.slice(0, proof);
  if (!LIST.test(list)) return fail(error('crl_not_read', subject));
  const [number, ...serials] = list.split('\n');
  return succeed({
    number: Number(number),
    serials,
    database: proof === -1 ? null : printed.slice(proof + PROOF.length),
  });
};
