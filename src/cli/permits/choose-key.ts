import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { Option } from 'commander';
import type { Restrictions, Signer } from '../../../client/umpire.ts';
import { EXIT, isStop, Stop, wrongUsage } from '../exit.ts';
import type { Session } from '../session.ts';
import { oneLine } from '../terminal/text.ts';

export type Clusters = Restrictions['clusters'];

/* The SSH keys of the person who runs the command. Only ssh-keygen uses their private halves. */

interface PublicKey {
  /** The type and the key. */
  readonly publicKey: string;
  readonly fingerprint: string;
  readonly comment: string;
}

export interface OwnKey extends PublicKey {
  /** The file of the private half; null if the agent has it. */
  readonly file: string | null;
}

/** A certificate does not match: nodes know only plain keys. */
const PUBLIC_KEY = /^(?!\S+-cert-)((?:ssh|ecdsa|sk)-\S+) ([A-Za-z0-9+/]+=*)(?: (.*))?$/;

export const parsePublicKey = (line: string): PublicKey | null => {
  const [, type, base64, comment = ''] = PUBLIC_KEY.exec(line.trim()) ?? [];
  if (!base64) return null;
  const digest = createHash('sha256').update(Buffer.from(base64, 'base64')).digest('base64');
  return { publicKey: `${type} ${base64}`, fingerprint: `SHA256:${digest.replace(/=+$/, '')}`, comment };
};

const publicKeyIn = (path: string): PublicKey | null =>
  existsSync(path) ? parsePublicKey(readFileSync(path, 'utf8')) : null;

const agentKeys = (): OwnKey[] => {
  const { status, stdout } = spawnSync('ssh-add', ['-L'], { encoding: 'utf8', timeout: 10_000 });
  const keys = status === 0 ? stdout.split('\n').flatMap((line) => parsePublicKey(line) ?? []) : [];
  return keys.map((key) => ({ ...key, file: null }));
};

const fileKeys = (): OwnKey[] => {
  const directory = join(homedir(), '.ssh');
  const names = existsSync(directory) ? readdirSync(directory).toSorted() : [];
  return names.flatMap((name) => {
    const key = names.includes(`${name}.pub`) && publicKeyIn(join(directory, `${name}.pub`));
    return key ? [{ ...key, file: join(directory, name) }] : [];
  });
};

/** Those of the agent come first, because they need no passphrase. */
const ownKeys = (): OwnKey[] =>
  [...agentKeys(), ...fileKeys()].filter(
    ({ fingerprint }, at, all) => all.findIndex((one) => one.fingerprint === fingerprint) === at,
  );

/** Runs ssh-keygen, which may ask for a passphrase or a touch. @returns its output, or null after it has said why it failed */
export const sshKeygen = (...args: readonly string[]): string | null => {
  const { error, status, stdout } = spawnSync('ssh-keygen', args, {
    encoding: 'utf8',
    stdio: [process.stdin.isTTY ? 'inherit' : 'ignore', 'pipe', 'inherit'],
  });
  if (error) throw new Stop(EXIT.unknown, 'ssh_keygen_missing', 'Signing needs ssh-keygen. Install OpenSSH’s client.');
  return status === 0 ? stdout : null;
};

/** A pipe will do, such as the shell's `<(…)`. */
export const requireFile = (path: string): void => {
  if (!existsSync(path) || statSync(path).isDirectory()) throw wrongUsage(`There is no file ${path}.`);
};

/** @param path of a private key, or of the public half of one in the agent or beside it */
const keyInFile = (path: string): OwnKey => {
  requireFile(path);
  const named = publicKeyIn(path);
  const key = named ?? publicKeyIn(`${path}.pub`) ?? parsePublicKey(sshKeygen('-y', '-f', path) ?? '');
  if (!key) throw wrongUsage(`ssh-keygen cannot read a key from ${path}.`);
  if (agentKeys().some(({ fingerprint }) => fingerprint === key.fingerprint)) return { ...key, file: null };
  const file = named ? path.replace(/\.pub$/, '') : path;
  if (named && (file === path || !existsSync(file)))
    throw wrongUsage(`${path} is a public key. Its private half is neither beside it nor in your agent.`);
  return { ...key, file };
};

export const signingKeyOption = (): Option =>
  new Option('--key <file>', 'sign with this SSH key; by default with one from your agent or ~/.ssh');

export const keyLabel = ({ fingerprint, file, comment }: OwnKey): string =>
  oneLine(`${fingerprint} (${file ?? `${comment || 'a key'} in your agent`})`);

/** The clusters whose nodes would refuse what this key signs. */
export const notKnowing = (clusters: Clusters, { fingerprint }: OwnKey): Clusters =>
  clusters.filter(({ signers }) => signers?.includes(fingerprint) === false);

export const signerLine = ({ name, fingerprint }: Signer): string => `  ${oneLine(`${name}  ${fingerprint}`)}`;

export const isNoKey = (thrown: unknown): boolean => isStop(thrown, 'no_signing_key');

export const noKey = (lines: readonly string[]): Stop => {
  const sudo = process.env['SUDO_USER'] ? ['sudo hides your agent and your ~/.ssh. Run this without sudo.'] : [];
  return new Stop(EXIT.no, 'no_signing_key', [...lines, ...sudo].join('\n'));
};

/** The key that becomes the first signer. */
export const firstKey = ({ flags }: Session, file: string | undefined): OwnKey => {
  const [key, another] = file === undefined ? ownKeys() : [keyInFile(file)];
  if (!key)
    throw noKey(['You have no SSH key in an agent or in ~/.ssh. Create one with "ssh-keygen", or name it with --key.']);
  if (another && flags.yes) throw wrongUsage('You have several SSH keys. Choose one with --key.');
  return key;
};

/** One of the person's keys that is a signer's: the one that most of these clusters know. */
export const signerKey = ({ signers }: Restrictions, clusters: Clusters, file: string | undefined): OwnKey => {
  if (signers.length === 0)
    throw new Stop(EXIT.no, 'no_signers', 'There is no signer yet. "umpire restrict" adds you.');
  const [key] = (file === undefined ? ownKeys() : [keyInFile(file)])
    .filter((one) => signers.some(({ fingerprint }) => fingerprint === one.fingerprint))
    .toSorted((a, b) => notKnowing(clusters, a).length - notKnowing(clusters, b).length);
  if (key) return key;
  throw noKey([
    file === undefined
      ? 'No key in your agent or in ~/.ssh is that of a signer. Name yours with --key of "umpire window" or "umpire restrict", or ask a signer:'
      : `${file} is not the key of a signer. The signers are:`,
    ...signers.map(signerLine),
  ]);
};
