import { error, fail, succeed, type Result } from './finding.ts';
import { inOneLine } from './one-line.ts';

/**
 * A mailbox in the usual form: a `dot-atom` (RFC 5322, 3.2.3) at a DNS name with a dot. Quotes, comments, blanks and groups are not allowed,
 * because they could be used to inject headers or SMTP commands.
 */
const MAILBOX =
  /^(?=.{3,254}$)(?=[^@]{1,64}@)[\w!#$%&'*+/=?^`{|}~-]+(\.[\w!#$%&'*+/=?^`{|}~-]+)*@([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)+[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/i;

/** @returns the address unchanged, or `invalid_mail_address` */
export const mailAddress = (text: string): Result<string> =>
  MAILBOX.test(text) ? succeed(text) : fail(error('invalid_mail_address', 'address'));

/** RFC 5322, 2.1.1 allows 998 characters in a line, but that is too long to read. */
const SUBJECT_CHARACTERS = 200;

/** Makes sure that a subject is a single line, whatever names it contains. */
export const subjectLine = (text: string): string => {
  const line = inOneLine(text);
  return line.length <= SUBJECT_CHARACTERS ? line : `${line.slice(0, SUBJECT_CHARACTERS - 1)}…`;
};
