import { Option } from 'commander';
import type { Restrictions, Signer } from '../../../client/umpire.ts';
import { EXIT, Stop, wrongUsage } from '../exit.ts';
import type { Session } from '../session.ts';
import { oneLine } from '../terminal/text.ts';
import { keyInFile, ownKeys, type OwnKey } from './own-keys.ts';

export type Clusters = Restrictions['clusters'];

export const signingKeyOption = (): Option =>
  new Option('--key <file>', 'sign with this SSH key; by default with one from your agent or ~/.ssh');

export const keyLabel = ({ fingerprint, file, comment }: OwnKey): string =>
  oneLine(`${fingerprint} (${file ?? `${comment || 'a key'} in your agent`})`);

/** The clusters whose nodes would refuse what this key signs. */
export const notKnowing = (clusters: Clusters, { fingerprint }: OwnKey): Clusters =>
  clusters.filter(({ signers }) => signers?.includes(fingerprint) === false);

export const signerLine = ({ name, fingerprint }: Signer): string => `  ${oneLine(`${name}  ${fingerprint}`)}`;

export const isNoKey = (thrown: unknown): boolean => thrown instanceof Stop && thrown.code === 'no_signing_key';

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
