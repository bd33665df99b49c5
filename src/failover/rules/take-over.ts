import { error, info, warning, type Finding } from '../../kernel/finding.ts';

export const oldHostUnconfirmed = (address: string, cause: string): Finding =>
  error(
    'old_host_unconfirmed',
    address,
    `Umpire cannot make sure that the old host is not voting (${cause}). Switch it off, keep it off, and repeat the request with "oldHostIsOff": true.`,
  );

export const oldHostStillVotes = (address: string, node: string): Finding =>
  error(
    'old_host_still_votes',
    address,
    `${node} is still connected to the arbiter, so the old host is not off. Switch it off. If you just did, try again in 20 seconds.`,
  );

export const nothingToRebuild = (arbiter: string): Finding =>
  error(
    'arbiter_not_prepared',
    arbiter,
    `The arbiter "${arbiter}" has no prepared instance: correct its entry, and run a prepare-arbiter job.`,
  );

export interface TakeOver {
  readonly arbiter: string;
  readonly oldAddress: string;
  readonly newAddress: string;
  readonly stopsOldHost: boolean;
  readonly instances: number;
  readonly clusters: number;
}

/** What will happen, for the person who asked. */
export const summaryOf = ({
  arbiter,
  oldAddress,
  newAddress,
  stopsOldHost,
  instances,
  clusters,
}: TakeOver): Finding[] => {
  const planned = (sentence: string): Finding => info('change_planned', arbiter, sentence);
  const stopped = `The old host still answers, so its qnetd is stopped first, and all clusters are without the vote until they are done. A move campaign would cost none.`;
  return [
    ...(stopsOldHost ? [warning('old_host_stopped', oldAddress, stopped)] : []),
    planned(`Start ${instances} qnetd ${instances === 1 ? 'instance' : 'instances'} at ${newAddress}.`),
    planned(
      oldAddress === newAddress
        ? 'The address stays, so no node is changed: the devices reconnect by themselves.'
        : `Write ${newAddress} into corosync.conf of ${clusters} ${clusters === 1 ? 'cluster' : 'clusters'}.`,
    ),
  ];
};
