/** The keys that can log in to a host. */
export interface AuthorizedKeys {
  readonly keys: readonly AuthorizedKey[];
  /** Existing files that could not be read. */
  readonly unread: readonly string[];
  /** Settings by which sshd accepts keys that are not in these files: a program, a trusted CA, or a setting for some logins only. */
  readonly unnamed: readonly string[];
}

export interface AuthorizedKey {
  readonly user: string;
  readonly file: string;
  /** The public key itself, in base64. */
  readonly blob: string;
  readonly comment: string;
}

export interface NamedKey extends AuthorizedKey {
  /** As `ssh-keygen -lf` prints it. */
  readonly fingerprint: string;
}

/** Options may come before the type and contain quoted spaces. The key begins with the length of its type (sshd(8)). */
const KEY = /^(?:(.*?)\s)?(?:ssh|ecdsa|sk)-[A-Za-z0-9@.-]{1,60}\s+(AAAA[A-Za-z0-9+/]{20,12000}={0,2})(?:\s+(.*))?$/;
/** With this option, every certificate signed by the key can log in. */
const IS_CA = /(?:^|,)cert-authority(?:,|$)/i;
const MAX_KEYS = 3_000;

/**
 * Parses the keys printed by `look-conformance-arbiter.sh`. Lines that are not keys are skipped, as sshd does.
 * @returns null if the output is incomplete or malformed
 */
export const readKeys = (text: string | null): AuthorizedKeys | null => {
  const lines = text?.split('\n', MAX_KEYS + 2) ?? [];
  if (lines.at(-1) !== 'end' || lines.length > MAX_KEYS) return null;
  const keys: AuthorizedKey[] = [];
  const unread: string[] = [];
  const unnamed: string[] = [];
  let place: { readonly user: string; readonly file: string } | null = null;
  for (const line of lines.slice(0, -1)) {
    const [, kind = '', rest = ''] = /^(file|unread|key|setting)(?: (.*))?$/.exec(line) ?? [];
    const [, user, file] = /^(\S+) (\/.*)$/.exec(rest) ?? [];
    if (kind === 'setting' && rest !== '') unnamed.push(rest);
    else if (kind === 'file' && user !== undefined && file !== undefined) place = { user, file };
    else if (kind === 'unread' && file !== undefined) unread.push(file);
    else if (kind === 'key' && place !== null) {
      const [, options = '', blob, comment = ''] = KEY.exec(rest) ?? [];
      if (blob !== undefined) keys.push({ ...place, blob, comment: comment.trim() });
      if (blob !== undefined && IS_CA.test(options)) unnamed.push(`cert-authority in ${place.file}`);
    } else return null;
  }
  return { keys, unread, unnamed };
};

/** The node name in a key's comment, as written by `pvecm qdevice setup`: `root@pve1`, perhaps with a domain. */
export const nodeInComment = (comment: string): string | null =>
  /^root@([A-Za-z0-9][A-Za-z0-9-]{0,62})(?:\.[A-Za-z0-9.-]{1,190})?$/.exec(comment)?.[1] ?? null;
