import type { Dependency } from '../../inventory/arbiters/rules/dependency.ts';
import type { FormerHost, Machine } from '../../inventory/arbiters/rules/former-host.ts';
import { error, info, warning, type Finding } from '../../kernel/finding.ts';
import type { PlannedChange } from '../../kernel/findings/planned-changes.ts';

interface KeysSeen {
  /** The SSH host key at the arbiter's vote address; null if nothing answers. */
  readonly there: string | null;
  readonly arbiter: string;
  readonly standby: string;
  /** Whether the vote address is not the SSH address. */
  readonly isSeparate: boolean;
}

/** Whether the arbiter's vote address leads to the standby; null if it is unknown, because a separate address need not let SSH through. */
export const leadsToStandby = ({ there, arbiter, standby, isSeparate }: KeysSeen): boolean | null => {
  if (there === standby) return true;
  return isSeparate && there !== arbiter ? null : false;
};

interface Need {
  readonly dependency: Dependency;
}

/** A host that is to run the instances of an arbiter. */
export interface Succession<Needs extends Need> {
  readonly old: Machine;
  readonly next: Machine;
  readonly isStandby: boolean;
  /** A host that was reinstalled with the same key, or another one with a copy of that key, has none of our databases. */
  readonly hasInstances: boolean;
  readonly instances: readonly { readonly id: string; readonly formerHosts: readonly FormerHost[] }[];
  /** Of all clusters. */
  readonly needs: readonly Needs[];
}

export interface SuccessionKind<Needs extends Need> {
  readonly isSameHost: boolean;
  /** It is the machine that the instances left at this address. */
  readonly isReturn: boolean;
  /** Nodes have its address for another machine, so they would change sides one by one, without a hand-over. */
  readonly takesAddress: boolean;
  /** Clusters get their vote from a qnetd on it that would be replaced. */
  readonly inTheWay: readonly Needs[];
}

export const classifySuccession = <Needs extends Need>(succession: Succession<Needs>): SuccessionKind<Needs> => {
  const { old, next, isStandby, hasInstances, instances, needs } = succession;
  if (hasInstances && next.hostKey === old.hostKey)
    return { isSameHost: true, isReturn: false, takesAddress: false, inTheWay: [] };
  const wasHere = ({ kind, address, hostKey }: FormerHost): boolean =>
    kind === 'left' && address === next.address && (isStandby || hostKey === next.hostKey);
  const isElsewhere = next.address !== old.address;
  const isReturn = hasInstances && isElsewhere && instances.some(({ formerHosts }) => formerHosts.some(wasHere));
  const waitsHere = ({ dependency: { address, instanceId } }: Need): boolean =>
    address === next.address && instances.some(({ id }) => id === instanceId);
  const isOnIt = ({ dependency }: Need): boolean => hasInstances && dependency.hostKey === next.hostKey;
  return {
    isSameHost: false,
    isReturn,
    takesAddress: !isElsewhere || (!isReturn && needs.some(waitsHere)),
    inTheWay: needs.filter((need) => isOnIt(need) && !(isReturn && waitsHere(need))),
  };
};

export const oldHostStillVotes = (address: string, node: string): Finding =>
  error('old_host_still_votes', address, { node });

export const nothingToRebuild = (arbiter: string): Finding =>
  error('arbiter_not_prepared', arbiter, { reason: 'nothing-to-rebuild' });

interface TakeOver {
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
