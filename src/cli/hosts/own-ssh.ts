import { execFile, spawn } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { hostLabel, type JumpLogin, type Login } from './login.ts';

/* The user's own `ssh`, with their keys and their configuration. It only adds the service's key to a host, or takes it back. */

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

const ADDED = 'umpire-key-added';

/** Appends in place, because on Proxmox VE the file is a link into /etc/pve. */
const ADD_KEY = `umask 077; read -r key; file=~/.ssh/authorized_keys; mkdir -p ~/.ssh
grep -qsF "$(echo "$key" | cut -d' ' -f2)" "$file" && exit
[ ! -s "$file" ] || [ -z "$(tail -c 1 "$file")" ] || echo >>"$file"
printf '%s\\n' "$key" >>"$file" && echo ${ADDED}`;

/** Removes the line that `ADD_KEY` wrote. The file is replaced in one step, behind its link if it is one. */
const REMOVE_KEY = `umask 077; read -r key; file=$(readlink -e ~/.ssh/authorized_keys) && new=$(mktemp "$file.XXXXXX") || exit
grep -vxF -- "$key" "$file" >"$new"
[ $? -le 1 ] && { chmod --reference="$file" "$new"; mv -f "$new" "$file"; } || { rm -f "$new"; exit 1; }`;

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

/** Unlike `ProxyJump`, this passes the user's key and our options on to the jump host. */
const proxyCommand = (jump: JumpLogin, knownHosts: string, identity: string | undefined, mayAsk: boolean): string => {
  const pin = [`UserKnownHostsFile="${knownHosts}"`, 'HostKeyAlias=jump', 'StrictHostKeyChecking=yes'];
  const options = [...(jump.publicKey ? pin : []), `BatchMode=${mayAsk ? 'no' : 'yes'}`, 'ConnectTimeout=10'];
  const words = [
    ...options.flatMap((option) => ['-o', option]),
    ...(identity ? ['-i', identity] : []),
    ...['-p', String(jump.sshPort), '-l', jump.user, '--', jump.address],
  ].map((word) => `'${word.replaceAll("'", String.raw`'\''`).replaceAll('%', '%%')}'`);
  return `ProxyCommand=ssh -W '[%h]:%p' ${words.join(' ')}`;
};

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
    const [knownHosts, { jump }] = [join(directory, 'known_hosts'), host];
    await writeFile(knownHosts, `pinned ${host.publicKey}\n${jump?.publicKey ? `jump ${jump.publicKey}\n` : ''}`);
    const proxy = jump ? [proxyCommand(jump, knownHosts, identity, mayAsk)] : [];
    const options = [...optionsFor(knownHosts, mayAsk), ...proxy].flatMap((option) => ['-o', option]);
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

export const addKey = async (
  host: PinnedHost,
  publicKey: string,
  flags: SshFlags,
  mayAsk: boolean,
): Promise<'added' | 'present' | 'failed'> => {
  const output = await run(host, ADD_KEY, `${publicKey}\n`, flags, mayAsk);
  if (output === null) return 'failed';
  return output.includes(ADDED) ? 'added' : 'present';
};

/** @returns whether the key is gone */
export const removeKey = async (
  host: PinnedHost,
  publicKey: string,
  flags: SshFlags,
  mayAsk: boolean,
): Promise<boolean> => (await run(host, REMOVE_KEY, `${publicKey}\n`, flags, mayAsk)) !== null;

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
