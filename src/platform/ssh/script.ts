import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Secret } from '../crypto/secret.ts';
import type { ToolOutput } from '../../kernel/tool-output.ts';
import { sha256 } from '../crypto/digest.ts';
import { command, GRACE_SECONDS, type Command } from './command.ts';
import { quoted } from './quoting.ts';

/** A piece of node-side work: a POSIX shell file, read once. */
export interface Script {
  readonly name: string;
  readonly text: string;
  /** Of `text`, in hexadecimal: which version of the script ran. */
  readonly sha256: string;
  /** How much it may print, where that is more than usual. */
  readonly maxOutputBytes?: number;
  /** Set if a restricted node runs it without a window. */
  readonly routine?: Routine | undefined;
}

export interface Routine {
  /** A regular expression for all its arguments, joined by semicolons. */
  readonly arguments: string;
  /** It never uses a window, and the node may run an earlier version of it instead, so its reader must understand those too. */
  readonly isWatching?: true;
}

/**
 * Data for a script, each by the name of the shell variable that holds it: `{ PAYLOAD_CONFIG: text }` is read in the
 * script as `printf '%s' "$PAYLOAD_CONFIG"`. `printf` is built into dash and bash, so nothing of it appears in `/proc`,
 * and the variables are not exported. A restricted node records them, except for a token whose name ends with `TOKEN`.
 */
export type Payload = Readonly<Record<`PAYLOAD_${string}`, string | Secret>>;

const PAYLOAD_NAME = /^PAYLOAD_[A-Z0-9_]+$/;

/** Reads a script next to its caller: `loadScript(new URL('./probe.sh', import.meta.url))`. */
export const loadScript = (url: URL): Script => {
  const text = readFileSync(url, 'utf8');
  return { name: basename(fileURLToPath(url)), text, sha256: sha256(text) };
};

/** `sh -s -- args`: the arguments are public, the script and its payload follow on standard input. */
export const scriptCommand = (args: readonly string[]): Command => command('sh', '-s', '--', ...args);

const assignment = ([name, value]: [string, string | Secret]): string => {
  if (!PAYLOAD_NAME.test(name)) throw new TypeError('the name of a payload is PAYLOAD_ and capitals');
  return `${name}=${quoted(typeof value === 'string' ? value : value.reveal())}\n`;
};

/** The payload as the shell reads it before the program. By itself it has no effect. */
export const assignmentsOf = (payload: Payload): string => Object.entries(payload).map(assignment).join('');

/**
 * What is sent to `sh -s` so that the script runs whole or not at all, and not without us.
 *
 * - All or nothing: a shell reads a brace group to its closing brace before it runs any of it (POSIX.1-2024, Shell
 *   Command Language, 2.10), so a stream cut anywhere leaves a syntax error and no effect. The group exits, so the
 *   shell never reads its input again, and the script's own commands read from `/dev/null`.
 * - The lifeline: we keep standard input open and send nothing more. When we go away (freeze switch, lost lease, killed
 *   service) sshd closes it, `read` returns, and the script's process group gets SIGTERM, and SIGKILL after a grace
 *   period. `timeout` cannot be trusted with the second: before coreutils 9.5, it just exits if SIGTERM comes during
 *   its fork. A script that must not be cut in two says `trap '' TERM` for that stretch.
 *   The outer shell catches SIGTERM only to wait for the script, which runs in a subshell with default traps.
 * - A line before and after the script's output tells it from what the login shell prints (see `scriptOutput`).
 *
 * An allow-list has the digest of this text, so its signature also covers the first line, which the gate checks the arguments against.
 */
export const programOf = (script: Script): string =>
  [
    ...(script.routine ? [`# arguments: ${script.routine.arguments}`] : []),
    '{',
    'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
    'LC_ALL=C',
    'export PATH LC_ALL',
    'exec 3<&0 </dev/null',
    `( read -r _ <&3; trap '' TERM; kill -TERM 0; sleep ${GRACE_SECONDS}; kill -KILL 0 ) >/dev/null 2>&1 &`,
    'umpire_lifeline=$!',
    'trap : TERM',
    `echo ${BEGINS}; echo ${BEGINS} >&2`,
    '(',
    'exec 3<&-',
    script.text,
    ')',
    'umpire_status=$?',
    'kill "$umpire_lifeline"',
    `printf '\\n%s\\n' "${ENDS} $umpire_status"; printf '\\n%s\\n' "${ENDS} $umpire_status" >&2`,
    'exit "$umpire_status"',
    '}',
    '',
  ].join('\n');

/*
 * The login shell shares both streams with our script, and its start-up files may print before and after it. So the script's wrapper
 * prints a line of its own on either side.
 */
export const BEGINS = '--umpire-script-begins';
export const ENDS = '--umpire-script-ends';

const END = new RegExp(`^\n${ENDS} (\\d{1,3})\n`);

/** One stream without the text around the script's. Without the last line, as when the script was killed, all the rest counts. */
const within = (stream: string): { text: string; status: number } => {
  const begin = stream.indexOf(`${BEGINS}\n`);
  const rest = begin < 0 ? stream : stream.slice(begin + BEGINS.length + 1);
  const end = rest.lastIndexOf(`\n${ENDS} `);
  const [, status] = (end >= 0 && END.exec(rest.slice(end))) || [];
  return status === undefined ? { text: rest, status: 0 } : { text: rest.slice(0, end), status: Number(status) };
};

/** False if sudo, a forced command or the login shell has answered instead of the script. */
export const hasBegun = (stdout: string): boolean => stdout.includes(`${BEGINS}\n`);

/** What the script itself printed. Its own status counts if a wrapper on the host, such as a `ForceCommand`, reports success for it. */
export const scriptOutput = ({ exitCode, stdout, stderr }: ToolOutput): ToolOutput => {
  const { text, status } = within(stdout);
  return { exitCode: exitCode || status, stdout: text, stderr: within(stderr).text };
};
