import { error, info, warning, type Finding } from '../../kernel/finding.ts';
import type { PlannedChange } from '../../kernel/findings/planned-changes.ts';

export const oldHostStillVotes = (address: string, node: string): Finding =>
  error('old_host_still_votes', address, { node });

export const nothingToRebuild = (arbiter: string): Finding =>
  error('arbiter_not_prepared', arbiter, { reason: 'nothing-to-rebuild' });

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
  const start: PlannedChange = { reason: 'start-instances', instances, address: newAddress };
  return [
    ...(stopsOldHost ? [warning('old_host_stopped', oldAddress)] : []),
    ...[start, ...consequencesOf(takeOver)].map((change) => info('change_planned', arbiter, change)),
  ];
};

const consequencesOf = ({ oldAddress, newAddress, isSameHost, clusters }: TakeOver): PlannedChange[] => {
  const stays: PlannedChange = { reason: 'keep-address' };
  const write: PlannedChange = { reason: 'write-address', address: newAddress, clusters };
  if (isSameHost) return [oldAddress === newAddress ? stays : write];
  return oldAddress === newAddress
    ? [stays, { reason: 'refuse-old-host' }]
    : [write, { reason: 'keep-old-host', address: oldAddress }];
};
