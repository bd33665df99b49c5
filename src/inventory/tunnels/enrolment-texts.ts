import { REMOVE_TUNNEL, SSHD_SETTINGS } from '../../corosync/scripts.ts';
import { quoted } from '../../kernel/shell-word.ts';
import type { Endpoint } from '../../platform/config/tunnel-config.ts';
import { Secret } from '../../platform/crypto/secret.ts';
import { loadScript } from '../../platform/ssh/script.ts';
import { RUN_IF_PROVEN } from '../../platform/tunnel/answer-proof.ts';
import type { ServerKey } from '../../platform/tunnel/server-key.ts';

const ENROL = loadScript(new URL('./scripts/enrol.sh', import.meta.url));
const CONNECT = loadScript(new URL('./scripts/connect.sh', import.meta.url));
const PROXY = loadScript(new URL('./scripts/proxy.sh', import.meta.url));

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
}

/**
 * The line that a person pastes. It goes to `sh` as input, so it works in any shell and the token is in no list of arguments. It fetches
 * and checks the whole script before it runs any of it, and fails if `ssh` does.
 */
export const pastedLine = ({ server, key, token, proxy }: LineParts): Secret => {
  const program = proxy && Buffer.from(proxyProgram(proxy, server)).toString('base64');
  const ssh = [
    'ssh -F /dev/stdin -i /etc/ssh/ssh_host_ed25519_key -o IdentitiesOnly=yes -o StrictHostKeyChecking=yes',
    `-o "KnownHostsCommand=/bin/echo * ssh-ed25519 ${key.publicKey}"`,
    ...(program ? ['-o ProxyCommand="bash -c \\"\\$UMPIRE_PROXY\\""'] : []),
    `-p ${server.port} ${server.host} script`,
  ].join(' ');
  const exports = program ? `export SHELL=/bin/sh UMPIRE_PROXY="$(echo ${program}|base64 -d)"; ` : '';
  const secret = key.secretOfLine(token.reveal()).reveal();
  return new Secret(`echo '${exports}k=${secret}; s=$(echo User ${token.reveal()}|${ssh}) && ${RUN_IF_PROVEN}' | sh`);
};

/** A node's `known_hosts`, with which it trusts the tunnel server. */
export const knownHosts = (publicKeys: readonly string[]): string =>
  publicKeys.map((key) => `umpire ${key}`).join('\n');

export interface ScriptParts {
  readonly server: Endpoint;
  /** The server's, as in `known_hosts`. */
  readonly publicKeys: readonly string[];
  readonly token: string;
  /** See `OwnServer`. */
  readonly processName: string;
}

/** The script that the line fetches. The shell reads a group to its end before it runs it, so half of it does nothing. */
export const enrolmentScript = ({ server: { host, port }, publicKeys, token, processName }: ScriptParts): string => {
  const values = {
    server: host,
    port: String(port),
    token,
    process_name: processName,
    known_hosts: knownHosts(publicKeys),
    connect: CONNECT.text,
    removal: REMOVE_TUNNEL.text,
  };
  return `{\n${assignments(values)}${SSHD_SETTINGS.text}${ENROL.text}}`;
};
