import { execFile, spawn } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { hostLabel, type Login } from './login.ts';

/* The user's own `ssh`, with their keys and their configuration. It is used once, to let the service in. */

/** A host, with the key that it has presented to the service. */
export interface PinnedHost extends Login {
  readonly user: string;
  readonly fingerprint: string;
  readonly publicKey: string;
}

export interface SshFlags {
  readonly identity?: string;
  /** false with `--no-ssh`. */
  readonly ssh?: boolean;
}

/** The addresses of a cluster's nodes. Names are resolved on the node, because often only its /etc/hosts has them. */
const LIST_NODES = `sed -nE 's/.*"ip": "([^"]+)".*/\\1/p' /etc/pve/.members 2>/dev/null
sed -nE 's/^[[:space:]]*(name|ring[0-7]_addr)[[:space:]]*:[[:space:]]*([^[:space:]]+).*/\\2/p' /etc/corosync/corosync.conf |
  while read -r host; do timeout 3 getent ahosts "$host" | awk '$2 == "STREAM" { print $1 }'; done`;

/** Appends in place, because on Proxmox VE the file is a link into /etc/pve. */
const ADD_KEY = `umask 077; read -r key; file=~/.ssh/authorized_keys; mkdir -p ~/.ssh
grep -qsF "$(echo "$key" | cut -d' ' -f2)" "$file" && exit
[ ! -s "$file" ] || [ -z "$(tail -c 1 "$file")" ] || echo >>"$file"
printf '%s\\n' "$key" >>"$file"`;

/** Accepts only the pinned key, and offers the host nothing but the login. */
const optionsFor = (knownHosts: string, mayAsk: boolean): string[] => [
  ...[`UserKnownHostsFile="${knownHosts}"`, 'GlobalKnownHostsFile=/dev/null', 'HostKeyAlias=pinned'],
  ...['StrictHostKeyChecking=yes', 'CheckHostIP=no', 'UpdateHostKeys=no', 'ControlPath=none', 'ConnectTimeout=10'],
  ...[
    'ForwardAgent=no',
    'ForwardX11=no',
    'ClearAllForwardings=yes',
    'RequestTTY=no',
    `BatchMode=${mayAsk ? 'no' : 'yes'}`,
  ],
];

/** @returns the output; null if the login or the script failed */
const run = async (
  host: PinnedHost,
  script: string,
  input: string,
  { identity, ssh }: SshFlags,
  mayAsk: boolean,
): Promise<string | null> => {
  if (ssh === false) return null;
  const directory = await mkdtemp(join(tmpdir(), 'umpire-'));
  try {
    await writeFile(join(directory, 'known_hosts'), `pinned ${host.publicKey}\n`);
    const options = optionsFor(join(directory, 'known_hosts'), mayAsk).flatMap((option) => ['-o', option]);
    const login = [
      ...(identity ? ['-i', identity] : []),
      '-p',
      String(host.sshPort),
      '-l',
      host.user,
      '--',
      host.address,
    ];
    const child = spawn('ssh', [...options, ...login, script], { stdio: 'pipe', timeout: mayAsk ? undefined : 60_000 });
    let output = '';
    child.stdout.on('data', (chunk: Buffer) => (output = (output + chunk.toString()).slice(0, 65_536)));
    child.stderr.resume();
    // ssh may end before it has read its input.
    child.stdin.on('error', () => undefined).end(input);
    return await new Promise((resolve) =>
      child.on('error', () => resolve(null)).on('close', (code) => resolve(code === 0 ? output : null)),
    );
  } finally {
    await rm(directory, { recursive: true });
  }
};

/** Lets one question cover the keys of all nodes. The service finds out later which of them are members. */
export const otherNodesOf = async (host: PinnedHost, flags: SshFlags): Promise<string[]> =>
  [...new Set((await run(host, LIST_NODES, '', flags, false))?.match(/^[\da-f.:]+$/gm) ?? [])].slice(0, 256);

/** @returns whether the key is there now */
export const addKey = async (host: PinnedHost, publicKey: string, flags: SshFlags, mayAsk: boolean): Promise<boolean> =>
  (await run(host, ADD_KEY, `${publicKey}\n`, flags, mayAsk)) !== null;

/** What the user's `known_hosts` says about the key that a host presents. */
export const inKnownHosts = async (host: Login & { publicKey: string }): Promise<'same' | 'differs' | 'unknown'> => {
  const args = ['-F', hostLabel(host), '-f', join(homedir(), '.ssh/known_hosts')];
  const { stdout } = await promisify(execFile)('ssh-keygen', args).catch(() => ({ stdout: '' }));
  const lines = stdout.split('\n').filter((line) => line.includes(` ${host.publicKey.split(' ')[0] ?? ''} `));
  const [revoked, known] = [
    lines.filter((line) => line.startsWith('@revoked')),
    lines.filter((line) => !line.startsWith('@')),
  ];
  const has = (some: string[]): boolean => some.some((line) => `${line} `.includes(` ${host.publicKey} `));
  if (has(revoked)) return 'differs';
  return has(known) ? 'same' : known.length > 0 ? 'differs' : 'unknown';
};
