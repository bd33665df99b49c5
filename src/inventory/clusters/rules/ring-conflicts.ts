import type { Ring } from '../../../corosync/facts/ring.ts';

/** What one host reported from `prove-membership.sh`. */
export interface MembershipAnswer<Host> {
  readonly host: Host;
  /** null if its corosync does not run. */
  readonly ring: Ring | null;
  /** The node that it claims to be, by its corosync or else by its record; null if unknown. */
  readonly nodeId: number | null;
  /** The source port of its own datagrams. */
  readonly port: number;
  readonly heard: readonly number[];
}

/** `other` is not in the running cluster of `member`. */
export interface Conflict<Host> {
  readonly member: Host;
  readonly other: Host;
}

/**
 * A host that claims to be one of the sender's members must get what the sender addresses to that member. So must any running node, if
 * the sender misses none. Otherwise the two may be parts of a degraded cluster, which cannot reach each other anyway.
 */
const mustHear = <Host>(
  { ring }: MembershipAnswer<Host>,
  listener: MembershipAnswer<Host>,
  nodeCount: number,
): boolean =>
  ring !== null &&
  listener.nodeId !== null &&
  (ring.members.includes(listener.nodeId) || (listener.ring !== null && ring.members.length >= nodeCount));

/**
 * The hosts that are not in the cluster of the first host that has any such conflict. Files, keys and ring ids do not count, because
 * clusters from one template share them.
 * @param nodeCount how many nodes the cluster should have
 */
export const ringConflicts = <Host>(
  answers: readonly MembershipAnswer<Host>[],
  nodeCount: number,
): Conflict<Host>[] => {
  const conflictsOf = (sender: MembershipAnswer<Host>): Conflict<Host>[] =>
    answers
      .filter((other) => other !== sender && mustHear(sender, other, nodeCount) && !other.heard.includes(sender.port))
      .map((other) => ({ member: sender.host, other: other.host }));
  return answers.map(conflictsOf).find((conflicts) => conflicts.length > 0) ?? [];
};

/** The hosts that neither hear the first one nor are heard by it. Without a conflict, that is so if corosync did not name its members. */
export const apartFromFirst = <Host>([first, ...others]: readonly MembershipAnswer<Host>[]): Host[] =>
  others
    .filter(({ heard, port }) => first && !heard.includes(first.port) && !first.heard.includes(port))
    .map(({ host }) => host);
