import type { AccessWindow, Restrictions } from '../../../client/umpire.ts';
import { table, type Columns } from '../terminal/terminal.ts';
import { counted, duration } from '../terminal/text.ts';
import type { Clusters } from './choose-key.ts';

export const CLUSTER_COLUMNS: Columns<Clusters[number]> = {
  customer: ({ customerName }) => customerName,
  name: ({ clusterName }) => clusterName,
  outdated: ({ outdated }) => outdated?.join(', '),
};

const scopeOf = ({ customerId, customerName, closedFor }: AccessWindow): string => {
  if (customerId !== null) return customerName ?? customerId;
  const closed = closedFor.map((one) => one.customerName ?? one.customerId).join(', ');
  return closed ? `all but ${closed}` : 'all';
};

export const WINDOW_COLUMNS: Columns<AccessWindow> = {
  customer: scopeOf,
  until: ({ until }) => until,
  left: ({ until }) => duration(Date.parse(until) - Date.now()),
  signer: ({ signerName }) => signerName,
};

export const outdatedIn = ({ clusters }: Restrictions): Clusters =>
  clusters.filter(({ outdated }) => (outdated?.length ?? 0) > 0);

const adviceOn = (state: Restrictions): (string | false)[] => {
  const { clusters, signers, signatureNeeded } = state;
  const outdated = outdatedIn(state).length;
  return [
    signatureNeeded === true && 'The allow-list of this version is not signed. Run: umpire restrict --sign',
    outdated > 0 &&
      `The gate or the signers are outdated on ${counted(outdated, 'cluster')}. Run: umpire restrict --update`,
    clusters.length > 0 &&
      signers.length === 1 &&
      'There is only one signer. Add another: umpire restrict --add-signer FILE',
  ];
};

export const restrictionsText = (state: Restrictions): string => {
  const { clusters, signers, routine, windows } = state;
  const signerColumns: Columns<Restrictions['signers'][number]> = {
    signer: ({ name }) => name,
    key: ({ fingerprint }) => fingerprint,
    'has signed': ({ fingerprint }) => (fingerprint === routine?.signerFingerprint ? 'the allow-list' : ''),
  };
  const parts = [
    clusters.length > 0 ? table(clusters, CLUSTER_COLUMNS) : 'No cluster is restricted.',
    signers.length > 0 && table(signers, signerColumns),
    windows.length > 0 && `Open access windows:\n${table(windows, WINDOW_COLUMNS)}`,
    adviceOn(state).filter(Boolean).join('\n'),
  ];
  return parts.filter(Boolean).join('\n\n');
};
