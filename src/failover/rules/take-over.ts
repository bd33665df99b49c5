import { error, info, warning, type Finding } from '../../kernel/finding.ts';

export const oldHostStillVotes = (address: string, node: string): Finding =>
  error('old_host_still_votes', address, { node });

export const nothingToRebuild = (arbiter: string): Finding =>
  error(
    'arbiter_not_prepared',
    arbiter,
    `The arbiter "${arbiter}" has no prepared instance: correct its entry, and run "umpire prepare".`,
  );

export interface TakeOver {
  readonly arbiter: string;
  readonly oldAddress: string;
  readonly newAddress: string;
  readonly isSameHost: boolean;
  readonly stopsOldHost: boolean;
  readonly instances: number;
  readonly clusters: number;
}

/** What will happen, for the person who asked. */
export const summaryOf = (takeOver: TakeOver): Finding[] => {
  const { arbiter, oldAddress, newAddress, stopsOldHost, instances } = takeOver;
  const start = `Start ${instances} qnetd ${instances === 1 ? 'instance' : 'instances'} at ${newAddress}.`;
  return [
    ...(stopsOldHost ? [warning('old_host_stopped', oldAddress)] : []),
    ...[start, ...consequencesOf(takeOver)].map((sentence) => info('change_planned', arbiter, sentence)),
  ];
};

const consequencesOf = ({ oldAddress, newAddress, isSameHost, clusters }: TakeOver): string[] => {
  const stays = 'The address stays, so the devices reconnect by themselves.';
  const write = `Write ${newAddress} into corosync.conf of ${clusters} ${clusters === 1 ? 'cluster' : 'clusters'}.`;
  if (isSameHost) return [oldAddress === newAddress ? stays : write];
  return oldAddress === newAddress
    ? [stays, 'Make the nodes refuse the certificates of the old host. Replace the CA before those expire.']
    : [write, `If ${oldAddress} runs, it keeps serving each cluster until that has left.`];
};
