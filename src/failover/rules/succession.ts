import type { Dependency } from '../../inventory/arbiters/rules/dependency.ts';
import type { FormerHost, Machine } from '../../inventory/arbiters/rules/former-host.ts';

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
