import type { Meaning } from '../cause.ts';
import type { Blocker } from '../refusals.ts';

/** All sentences of diagnoses in one language. */
export interface Words {
  /** @param name empty if the reader may not know it */
  arbiter(name: string): string;
  cluster(name: string): string;
  readonly meanings: Readonly<Record<Meaning, string>>;
  /** Follows a meaning that may be out of date. */
  readonly unseen: string;
  /** Follows a `next` whose job would be refused now. */
  readonly blockers: Readonly<Record<Blocker, string>>;
  /** Follows a `next` whose command needs a window. */
  needsWindow(command: string): string;
  /** Follows a `next` about an absent node, if the remaining one is in HA's maintenance mode. */
  endMaintenance(node: string): string;
  maintenanceEnds(node: string): string;
  /** What a customer can do about a fault of the arbiter. */
  readonly leaveToProvider: string;
  upTo(span: string): string;
}
