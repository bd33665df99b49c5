import { REMOVE_TUNNEL, SSHD_SETTINGS } from '../../corosync/scripts.ts';
import { quoted } from '../../kernel/shell-word.ts';
import type { Endpoint } from '../../platform/config/tunnel-config.ts';
import { sha256 } from '../../platform/crypto/digest.ts';
import { Secret } from '../../platform/crypto/secret.ts';
import { loadScript } from '../../platform/ssh/script.ts';
import { DOWNLOAD } from '../../platform/tunnel/answer-proof.ts';
import type { ServerKey } from '../../platform/tunnel/server-key.ts';

const ABOUT = loadScript(new URL('./scripts/about.sh', import.meta.url));
const ENROL = loadScript(new URL('./scripts/enrol.sh', import.meta.url));
const LOGIN_RULES = loadScript(new URL('./scripts/login-rules.sh', import.meta.url));
const CONNECT = loadScript(new URL('./scripts/connect.sh', import.meta.url));
const PROXY = loadScript(new URL('./scripts/proxy.sh', import.meta.url));

/** Only root can create a file there, and it is gone after a reboot. */
const SCRIPT_FILE = '/run/umpire-setup.sh';
/** For each address of the server, of which there are usually at most two. */
const CONNECT_SECONDS = 14;
/** The last word of a line. Nothing reads it, so a carriage return after it does no harm. */
const UNUSED_WORD = 'now';

const assignments = (values: Readonly<Record<string, string>>): string =>
  Object.entries(values)
    .map(([name, value]) => `${name}=${quoted(value)}\n`)
    .join('');

/** A proxy's password is in this program, and so in no list of arguments. */
const proxyProgram = (proxy: URL, { host, port }: Endpoint): string => {
  const target = `${host.includes(':') ? `[${host}]` : host}:${port}`;
  const login = Buffer.from(decodeURIComponent(`${proxy.username}:${proxy.password}`)).toString('base64');
  const headers = [`Host: ${target}`, ...(proxy.username ? [`Proxy-Authorization: Basic ${login}`] : [])];
  const request = [`CONNECT ${target} HTTP/1.1`, ...headers, '', ''].join('\\r\\n');
  const values = { proxy: proxy.hostname.replace(/^\[|\]$/g, ''), port: proxy.port || '80', request };
  return assignments(values) + PROXY.text.replace(/^#.*\n/gm, '');
};

export interface LineParts {
  readonly server: Endpoint;
  readonly key: ServerKey;
  readonly token: Secret;
  readonly proxy: URL | null;
  readonly script: string;
}

/** The listener ends every answer with a line break. */
const digestOf = (script: string): string => sha256(`${script}\n`);

/** The user name with which a line downloads the script. It is no secret, but a stranger cannot guess it. */
export const idOfScript = (script: string): string => digestOf(script).slice(0, 16);

/**
 * The line that a person pastes: download, check, run. Without the last part, it only leaves the script to be read. It works in any
 * shell, and each has `echo` built in, so the secrets are in no list of arguments.
 */
export const pastedLine = ({ server, key, token, proxy, script }: LineParts): Secret => {
  const create = `install -m 600 /dev/null ${SCRIPT_FILE}`;
  const download = [
    `ssh -nF none -i /etc/ssh/ssh_host_ed25519_key -o BatchMode=yes -o ConnectTimeout=${CONNECT_SECONDS}`,
    `-o "KnownHostsCommand=/bin/echo * ssh-ed25519 ${key.publicKey}"`,
    ...(proxy ? ['-o ProxyCommand="bash -c \\"\\$UMPIRE_PROXY\\""'] : []),
    `-p ${server.port} ${idOfScript(script)}@${server.host} ${DOWNLOAD} >${SCRIPT_FILE}`,
  ].join(' ');
  const check = `echo "${digestOf(script)}  ${SCRIPT_FILE}" | sha256sum -c --quiet`;
  const code = `${token.reveal()}.${key.secretOfLine(token.reveal()).reveal()}`;
  const run = `echo ${code} | sh ${SCRIPT_FILE} ${UNUSED_WORD}`;
  const line = [create, download, check, run].join(' && ');
  if (!proxy) return new Secret(line);
  const program = Buffer.from(proxyProgram(proxy, server)).toString('base64');
  return new Secret(
    `echo 'export SHELL=/bin/sh UMPIRE_PROXY="$(echo ${program}|base64 -d)"; ${line}' | sh -s ${UNUSED_WORD}`,
  );
};

/** A line in base64url, for tools that forbid shell characters. Because of the brackets, no shell runs a part of it. */
export const asOneWord = (line: Secret): Secret => {
  // Other lengths would need "=" at the end.
  const length = 3 * Math.ceil((line.reveal().length + 2) / 3);
  return new Secret(Buffer.from(`(${line.reveal().padEnd(length - 2)})`).toString('base64url'));
};

/** A node's `known_hosts`, with which it trusts the tunnel server. */
export const knownHosts = (publicKeys: readonly string[]): string =>
  publicKeys.map((key) => `umpire ${key}`).join('\n');

export interface ScriptParts {
  readonly server: Endpoint;
  /** The server's, as in `known_hosts`. */
  readonly publicKeys: readonly string[];
  /** See `SetupScripts`. */
  readonly processName: string;
  readonly isReusable: boolean;
}

/** The script that the line downloads. The shell reads a group to its end before it runs it, so half of it does nothing. */
export const enrolmentScript = ({ server, publicKeys, processName, isReusable }: ScriptParts): string => {
  const values = {
    server: server.host,
    port: String(server.port),
    is_reusable: isReusable ? 'yes' : 'no',
    process_name: processName,
    known_hosts: knownHosts(publicKeys),
    connect: CONNECT.text,
    removal: REMOVE_TUNNEL.text,
  };
  const parts = [ABOUT.text, '{\n', assignments(values), SSHD_SETTINGS.text, LOGIN_RULES.text, ENROL.text, '}'];
  return parts.join('').replaceAll(/^ *# shellcheck .*\n/gm, '');
};
