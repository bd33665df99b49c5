import type { Node } from '../../../inventory/clusters/cluster.entity.ts';
import type { HostSession } from '../../../inventory/hosts/host-session.ts';
import type { Actor } from '../../../kernel/actor.ts';
import type { Finding } from '../../../kernel/finding.ts';
import type { WhyLeft } from '../../../kernel/findings/departure.ts';

/** Who removes something from a node, and over which login. */
export interface RemovalAttempt {
  readonly actor: Actor;
  readonly session: HostSession;
  readonly signal: AbortSignal;
}

export interface AccessVerdict {
  readonly isRemovable: boolean;
  /** What stays even if the node answers. */
  readonly left: Finding | null;
}

/** Something on a node that lets the service in. Each finding says what stays, with the command that removes it unless it is still needed. */
export interface Access {
  /** Decides by the records alone. */
  evaluate(node: Node): Promise<AccessVerdict>;
  /** What stays if nothing is removed from the node now. */
  untouched(node: Node, why: WhyLeft): Promise<Finding | null>;
  /** Repeating it does no harm. @returns what stays; null if nothing does */
  remove(node: Node, attempt: RemovalAttempt): Promise<Finding | null>;
  /** For a person to run on the node; null if the node has no such thing, or something else that is registered needs it. */
  commandFor(node: Node): Promise<string | null>;
}
