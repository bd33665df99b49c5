import type { ClaimedCluster, HostReading } from '../../../inventory/tunnels/rules/enrolment.ts';

/** A host that has connected with a reusable invitation. */
export interface WaitingHost {
  readonly id: string;
  readonly hostname: string;
  readonly fingerprint: string;
  readonly outsideAddress?: string | null | undefined;
  readonly reading?: HostReading | null | undefined;
  readonly isSuspended?: boolean | undefined;
  readonly isConnected: boolean;
}

export interface GroupMember<Host> {
  readonly name: string;
  /** null if it has not connected, or is not confirmed. */
  readonly host: Host | null;
  /** Whether the running corosync of the first host has it as a member. */
  readonly isRunning: boolean;
  /** The SSH host keys that the first host sees at its ring addresses. */
  readonly seenKeys: readonly string[];
}

/** The hosts that are one cluster, with the nodes that they still lack. */
export interface Group<Host> {
  /** null until the first host has been read. */
  readonly name: string | null;
  /** Oldest first. */
  readonly hosts: readonly [Host, ...Host[]];
  readonly members: readonly GroupMember<Host>[];
}

export const isComplete = ({ name, members }: Group<unknown>): boolean =>
  name !== null && members.every(({ host }) => host !== null);

const claimOf = ({ reading }: WaitingHost): ClaimedCluster | null => reading?.cluster ?? null;

/** Whether the one sees the other's host key at the ring address of the node that the other says it is. */
const vouchesFor = (one: WaitingHost, other: WaitingHost): boolean => {
  const [own, others] = [claimOf(one), claimOf(other)];
  if (!own || own.name !== others?.name || own.self === others.self) return false;
  return own.nodes.some(({ nodeId, hostKeys }) => nodeId === others.self && hostKeys.includes(other.fingerprint));
};

const membersOf = <Host extends WaitingHost>(hosts: readonly [Host, ...Host[]]): GroupMember<Host>[] => {
  const [first] = hosts;
  const nodes = claimOf(first)?.nodes;
  if (!nodes) return [{ name: first.hostname, host: first, isRunning: false, seenKeys: [] }];
  return nodes.map(({ nodeId, name, isMember, hostKeys }) => {
    const host = hosts.find((one) => claimOf(one)?.self === nodeId) ?? null;
    return { name: name ?? host?.hostname ?? `node ${nodeId}`, host, isRunning: isMember, seenKeys: hostKeys };
  });
};

/**
 * Groups the hosts of one customer. Two belong together only if each vouches for the other. So a stranger cannot join a cluster, or keep
 * its nodes apart, whatever it says (invariant 33).
 * @param hosts oldest first
 */
export const groupHosts = <Host extends WaitingHost>(hosts: readonly Host[]): Group<Host>[] => {
  const groups: [Host, ...Host[]][] = [];
  for (const host of hosts) {
    const own = groups.find((group) => group.every((other) => vouchesFor(other, host) && vouchesFor(host, other)));
    if (own) own.push(host);
    else groups.push([host]);
  }
  return groups.map((group) => ({ name: claimOf(group[0])?.name ?? null, hosts: group, members: membersOf(group) }));
};
