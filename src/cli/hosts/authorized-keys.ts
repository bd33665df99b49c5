import { setTimeout as sleep } from 'node:timers/promises';
import { hostLabel } from './login.ts';
import { callSsh, pinnedTo, shellWord, type PinnedHost, type SshFlags, type SshOutput } from './own-ssh.ts';

/* Adds the service's key to a host, or takes it back, with the user's own `ssh`. */

export type KeyOutcome = { readonly state: 'added' | 'present' | 'removed' } | Failed;

interface Failed {
  readonly state: 'failed';
  /** The last lines of ssh and of the host; empty if no login was tried. */
  readonly said: string;
}

export interface Manner {
  readonly flags: SshFlags;
  /** Whether ssh may ask for a password or a passphrase. */
  readonly mayAsk: boolean;
  readonly say: (text: string) => void;
}

/** Start-up files of the login shell print too, and a forced command may print anything and end with 0. */
const OUTCOME = /umpire-key-(added|present|removed)\n/;

/** Appends in place, because on Proxmox VE the file is a link into /etc/pve. */
const ADD_KEY = `file=$1 key=$2
mkdir -p "$(dirname "$file")" || exit
if grep -sv '^[[:space:]]*#' "$file" | grep -qF "$(echo "$key" | cut -d' ' -f2)"; then echo umpire-key-present; exit; fi
[ ! -s "$file" ] || [ -z "$(tail -c 1 "$file")" ] || echo >>"$file"
printf '%s\\n' "$key" >>"$file" && echo umpire-key-added`;

/** A server that has run Umpire itself lets the key in from loopback only, which does not count for the Umpire of another server. */
const ADD_KEY_TO_ARBITER = ADD_KEY.replace('| grep -qF', `| grep -vxF 'restrict,from="127.0.0.1" '"$key" | grep -qF`);

/** Removes the line that `ADD_KEY` wrote. The file is replaced in one step, behind its link if it is one. */
const REMOVE_KEY = `key=$2
file=$(readlink -e "$1") && new=$(mktemp "$file.XXXXXX") || exit
grep -vxF -- "$key" "$file" >"$new"
[ $? -le 1 ] || { rm -f "$new"; exit 1; }
chmod --reference="$file" "$new"; chown --reference="$file" "$new"
mv -f "$new" "$file" && echo umpire-key-removed || { rm -f "$new"; exit 1; }`;

/** Puts the key in place of one with the same comment, so that the options of its line stay. Otherwise like `ADD_KEY`. */
const REPLACE_KEY = `key=$2
blob=$(echo "$key" | cut -d' ' -f2) comment=\${key##* }
if file=$(readlink -e "$1") && ! grep -qF "$blob" "$file" && grep -q "^[^#].* $comment\\$" "$file"; then
  new=$(mktemp "$file.XXXXXX") || exit
  sed -E "/^[^#]/s|ssh-ed25519 [^ ]+ $comment\\$|$key|" "$file" >"$new" || { rm -f "$new"; exit 1; }
  chmod --reference="$file" "$new"; chown --reference="$file" "$new"
  mv -f "$new" "$file" || { rm -f "$new"; exit 1; }
  if grep -qF "$blob" "$file"; then echo umpire-key-added; exit; fi
fi
${ADD_KEY}`;

/**
 * Runs `$edit` with `$key` on the usual file if sshd reads that one, and otherwise on the first of its `AuthorizedKeysFile`. If that is not the
 * user's own, it takes root, and the file must stay readable for the user, as whom sshd opens it. `sshd -T` needs /run/sshd, and
 * prints mixed case from OpenSSH 10.4 on.
 */
const IN_KEYS_FILE = `PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin
user=$(id -un) usual=$HOME/.ssh/authorized_keys chosen=
as_root() { if [ "$(id -u)" = 0 ]; then "$@"; else sudo -n "$@"; fi; }
from=\${SSH_CONNECTION%% *}
[ -d /run/sshd ] || as_root mkdir -m 755 /run/sshd 2>/dev/null
for pattern in $(as_root sshd -T -C "user=$user,host=$from,addr=$from" 2>/dev/null | sed -n 's/^authorizedkeysfile //Ip'); do
  [ "$pattern" != none ] || { echo 'sshd has "AuthorizedKeysFile none": add the key wherever it gets its keys.' >&2; exit 1; }
  file=$(printf '%s\\n' "$pattern" | sed "s|%h|$HOME|g; s|%u|$user|g; s|%U|$(id -u)|g; s|^~/||")
  case $file in /*) ;; *) file=$HOME/$file ;; esac
  if [ -z "$chosen" ] || [ "$file" = "$usual" ]; then chosen=$file; fi
done
case \${chosen:=$usual} in
  "$HOME"/*) if [ -w "$chosen" ] || [ ! -e "$chosen" ]; then umask 077; exec sh -c "$edit" sh "$chosen" "$key"; fi ;;
esac
as_root sh -c "umask 022; $edit" sh "$chosen" "$key"`;

const inKeysFile = (edit: string, publicKey: string): string =>
  [`edit=${shellWord(edit)}`, `key=${shellWord(publicKey)}`, IN_KEYS_FILE].join('\n');

/** The host has just answered the service. So if it turns ssh away, a limit is the likely reason: `MaxStartups`, or `ufw limit`. */
const PAUSES = [
  { said: /^(kex|ssh)_exchange_identification: /, ms: [1_000, 2_000, 4_000] },
  { said: /^ssh: connect to host .*: Connection refused/, ms: [31_000] },
];

const lastLines = (text: string, count: number): string[] =>
  [...new Set(text.split(/\r?\n/).map((line) => line.trim().slice(0, 300)))]
    .filter((line) => line !== '' && !line.startsWith('@'))
    .slice(-count);

const saidIn = ({ exitCode, stdout, stderr }: SshOutput, { identity }: SshFlags): string => {
  const lines = [...lastLines(stdout, 2), ...lastLines(stderr, 6)];
  if (identity?.toLowerCase().endsWith('.ppk'))
    lines.push("ssh cannot read PuTTY's keys. Convert it with: puttygen KEY.ppk -O private-openssh -o KEY");
  return lines.join('\n') || (exitCode === null ? 'No answer in time.' : `Nothing, and it ended with ${exitCode}.`);
};

const run = async (host: PinnedHost, script: string, manner: Manner, attempt = 0): Promise<KeyOutcome> => {
  const { flags, mayAsk, say } = manner;
  if (flags.ssh === false) return { state: 'failed', said: '' };
  const args = (knownHosts: string): string[] => pinnedTo(knownHosts, host.address, host.publicKey);
  const output = await callSsh(host, { flags, mayAsk, args, script });
  const state = OUTCOME.exec(output.stdout)?.[1] as 'added' | 'present' | 'removed' | undefined;
  if (state) return { state };
  const pauseMs = PAUSES.find(({ said }) => said.test(output.stderr))?.ms[attempt];
  if (pauseMs === undefined) return { state: 'failed', said: saidIn(output, flags) };
  say(`${hostLabel(host)} turns ssh away, and may limit the rate of logins. Trying again in ${pauseMs / 1000} s.`);
  await sleep(pauseMs);
  return run(host, script, manner, attempt + 1);
};

export const addKey = (host: PinnedHost, publicKey: string, manner: Manner): Promise<KeyOutcome> =>
  run(host, inKeysFile(ADD_KEY, publicKey), manner);

export const addKeyToArbiter = (host: PinnedHost, publicKey: string, manner: Manner): Promise<KeyOutcome> =>
  run(host, inKeysFile(ADD_KEY_TO_ARBITER, publicKey), manner);

/** @param publicKey one that the service has generated: its comment is the same for each key of the login */
export const replaceKey = (host: PinnedHost, publicKey: string, manner: Manner): Promise<KeyOutcome> =>
  run(host, inKeysFile(REPLACE_KEY, publicKey), manner);

export const removeKey = (host: PinnedHost, publicKey: string, manner: Manner): Promise<KeyOutcome> =>
  run(host, inKeysFile(REMOVE_KEY, publicKey), manner);
