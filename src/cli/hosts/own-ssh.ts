import { spawn } from 'node:child_process';
import { mkdtempDisposable, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { configArguments, settingsOf, type HostLogin, type JumpLogin } from './login.ts';

/* The user's own `ssh`, with their keys and their configuration. */

/** A host, with the key that it has presented to the service. */
export interface PinnedHost extends HostLogin {
  readonly user: string;
  readonly fingerprint: string;
  readonly publicKey: string;
}

export interface SshFlags {
  readonly identity?: string;
  /** false with `--no-ssh`. */
  readonly ssh?: boolean;
}

export interface SshOutput {
  /** null if ssh could not be started, or was stopped. */
  readonly exitCode: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

interface Call {
  readonly flags: SshFlags;
  /** Whether ssh may ask for a password or a passphrase. */
  readonly mayAsk: boolean;
  /** Further arguments, given the file that has the host's key. They win over all others. */
  readonly args: (knownHosts: string) => readonly string[];
  /** Goes to `sh` on standard input, so that the login shell does not matter. */
  readonly script: string;
}

const MAX_OUTPUT = 65_536;

export const shellWord = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;

export const asOptions = (...options: readonly string[]): string[] => options.flatMap((option) => ['-o', option]);

/** The names of a key's algorithms. */
export const algorithmsOf = (publicKey: string): string[] => {
  const [type = ''] = publicKey.split(' ');
  return type === 'ssh-rsa' ? ['rsa-sha2-512', 'rsa-sha2-256'] : [type];
};

/** Settings that only newer versions of OpenSSH know, each with the value that this command needs. */
const NEWER = {
  RemoteCommand: 'none',
  SessionType: 'default',
  StdinNull: 'no',
  ForkAfterAuthentication: 'no',
  KnownHostsCommand: 'none',
};

/** Offers the host nothing but the login, and undoes what the user has configured for interactive sessions. */
const plainSession = (host: HostLogin): string[] => {
  const settings = settingsOf(host);
  const newer = Object.entries(NEWER).filter(([name]) => settings.has(name.toLowerCase()));
  return asOptions(
    'StrictHostKeyChecking=yes',
    'CheckHostIP=no',
    'UpdateHostKeys=no',
    'VerifyHostKeyDNS=no',
    'ControlPath=none',
    'ForwardAgent=no',
    'ForwardX11=no',
    'ClearAllForwardings=yes',
    'RequestTTY=no',
    'PermitLocalCommand=no',
    'NoHostAuthenticationForLocalhost=no',
    ...newer.map(([name, value]) => `${name}=${value}`),
  );
};

/** Behind a jump host, the limit includes the login there, and with it the time to type a password. */
const connectSeconds = (login: JumpLogin | PinnedHost, mayAsk: boolean): number => {
  if (!('jump' in login && login.jump)) return 10;
  return mayAsk ? 120 : 40;
};

/** Without `IdentitiesOnly`, the keys of an agent come first, and may use up the host's `MaxAuthTries`. */
const loginArguments = (login: JumpLogin | PinnedHost, { flags: { identity }, mayAsk }: Call): string[] => [
  ...configArguments(),
  ...asOptions(
    `BatchMode=${mayAsk ? 'no' : 'yes'}`,
    `ConnectTimeout=${connectSeconds(login, mayAsk)}`,
    'LogLevel=ERROR',
  ),
  ...(identity ? ['-i', identity, ...asOptions('IdentitiesOnly=yes')] : []),
  ...(login.alias ? asOptions(`HostName=${login.address}`) : []),
  '-p',
  String(login.sshPort),
  '-l',
  login.user,
  '--',
  login.alias ?? login.address,
];

/** Accepts only the key in this file. The name in the file is the address, because ssh shows it when it asks for a password. */
export const pinnedTo = (knownHosts: string, address: string, publicKey: string): string[] =>
  asOptions(
    `UserKnownHostsFile="${knownHosts}"`,
    'GlobalKnownHostsFile=/dev/null',
    `HostKeyAlias=${address}`,
    'StrictHostKeyChecking=yes',
    `HostKeyAlgorithms=${algorithmsOf(publicKey).join()}`,
  );

/** Unlike `ProxyJump`, this passes the user's key and our options on to the jump host. */
const through = (jump: JumpLogin, knownHosts: string, call: Call): string[] => {
  const pin = jump.publicKey ? pinnedTo(knownHosts, jump.address, jump.publicKey) : [];
  const words = [...pin, ...loginArguments(jump, call)].map((word) => shellWord(word).replaceAll('%', '%%'));
  return asOptions(`ProxyCommand=ssh -W '[%h]:%p' ${words.join(' ')}`);
};

const outputOf = (args: readonly string[], { script, mayAsk }: Call): Promise<SshOutput> =>
  new Promise((resolve) => {
    const child = spawn('ssh', args, { stdio: 'pipe', timeout: mayAsk ? undefined : 60_000 });
    const printed = { stdout: '', stderr: '' };
    for (const name of ['stdout', 'stderr'] as const)
      child[name].on('data', (chunk: Buffer) => (printed[name] = (printed[name] + String(chunk)).slice(-MAX_OUTPUT)));
    // ssh may end before it has read its input. The braces make sh read all of it before anything else can.
    child.stdin.on('error', () => undefined).end(`{\n${script}\n}\n`);
    child
      .on('error', ({ message }) => resolve({ exitCode: null, stdout: '', stderr: `ssh did not start: ${message}` }))
      .on('close', (exitCode) => resolve({ exitCode, ...printed }));
  });

export const callSsh = async (host: PinnedHost, call: Call): Promise<SshOutput> => {
  await using directory = await mkdtempDisposable(join(tmpdir(), 'umpire-'));
  const { jump } = host;
  // A file for each, because the two hosts may have the same address.
  const knownHosts = join(directory.path, 'known_hosts');
  const knownJumpHosts = join(directory.path, 'known_jump_hosts');
  await writeFile(knownHosts, `${host.address} ${host.publicKey}\n`);
  if (jump?.publicKey) await writeFile(knownJumpHosts, `${jump.address} ${jump.publicKey}\n`);
  const proxy = jump ? through(jump, knownJumpHosts, call) : [];
  const args = [...call.args(knownHosts), ...plainSession(host), ...proxy, ...loginArguments(host, call), 'sh'];
  return await outputOf(args, call);
};
