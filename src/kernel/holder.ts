/* Several people share the first admin token, so the command says who holds it. */

export const HOLDER_HEADER = 'Umpire-User';

/** Nothing proves the name. The mark keeps it apart from the names of colleagues and other tokens. */
const MARK = '(admin token)';
const USER_NAME = /^[\p{L}\p{N}_][\p{L}\p{N}_.@\\$ -]{0,63}$/u;

export const holderHeaderFor = (user: string): string => new URLSearchParams({ name: user }).toString();

/** @returns the name for the audit log; null if the header has no user name */
export const holderIn = (header: string | undefined): string | null => {
  const user = new URLSearchParams(header).get('name') ?? '';
  return USER_NAME.test(user) ? `${user} ${MARK}` : null;
};

export const looksLikeHolder = (name: string): boolean => name.includes(MARK);
