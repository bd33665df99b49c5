import type { ArbiterFacts } from '../../../corosync/facts/arbiter-facts.ts';
import type { NodeFacts } from '../../../corosync/facts/node-facts.ts';
import type { InstancePlace } from '../../../corosync/qnetd/instance-place.ts';
import type { Finding } from '../../../kernel/finding.ts';
import type { Device } from '../../../votes/rules/arithmetic.ts';

/** The facts about a host, or why it could not be checked. */
export type Found<Facts> = { readonly facts: Facts } | { readonly unreachable: Finding };

export interface NodeFound {
  /** The inventory id. */
  readonly id: string;
  readonly address: string;
  /** Whether it is reached through a jump host or a tunnel. */
  readonly isRouted?: boolean;
  readonly found: Found<NodeFacts>;
}

export interface ArbiterFound {
  readonly id: string;
  readonly name: string;
  /** The address and the port that nodes dial. */
  readonly address: string;
  readonly port: number;
  /** Whether a `prepare-arbiter` job has prepared it. */
  readonly prepared: boolean;
  /** Where the instance keeps its files. */
  readonly place: InstancePlace;
  readonly found: Found<ArbiterFacts>;
  /** The request says that the arbiter is permanently dead, so it does not have to be reachable. */
  readonly isGone?: boolean;
  /** The cluster is on record for another arbiter, and is to move to this one. */
  readonly isNext?: boolean;
}

export interface AbsentNode {
  readonly id: string;
  readonly address: string;
  /** Corosync's node id, if known. */
  readonly nodeId: number | null;
}

/** The facts on which every change of a cluster is decided. */
export interface ClusterSituation {
  readonly cluster: { readonly name: string; readonly kind: 'pve' | 'corosync'; readonly onboarded: boolean };
  readonly nodes: readonly NodeFound[];
  /** Registered nodes that are known to be dead. They are not contacted, and not among `nodes`. */
  readonly absent?: readonly AbsentNode[];
  readonly arbiter: ArbiterFound;
  /** The job will raise timeouts of sbd that are too short, so they are no obstacle. */
  readonly adjustSbd?: boolean;
}

/** A node that was reached. */
export interface SeenNode {
  readonly id: string;
  readonly address: string;
  readonly isRouted?: boolean | undefined;
  readonly facts: NodeFacts;
}

export const seenNodes = (nodes: readonly NodeFound[]): readonly SeenNode[] =>
  nodes.flatMap(({ id, address, isRouted, found }) =>
    'facts' in found ? [{ id, address, isRouted, facts: found.facts }] : [],
  );

export const seenArbiter = ({ found }: Pick<ArbiterFound, 'found'>): ArbiterFacts | null =>
  'facts' in found ? found.facts : null;

export const whyUnreachable = ({ found }: { readonly found: Found<unknown> }): Finding[] =>
  'unreachable' in found ? [found.unreachable] : [];

/** The facts on which a change of a cluster that already has its device is decided. */
export interface DeviceSituation extends ClusterSituation {
  /** The device that this service set up, or null. */
  readonly device: Device | null;
}
