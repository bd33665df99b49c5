import type { Answers } from './answers.ts';
import type { State } from './budget.ts';

/* What a run did and what arrived. Times are epoch milliseconds, and a site goes by the name of its customer. */

/** Something that the run did to the hosts. */
export interface Condition {
  readonly state: State;
  /** The hosts at fault, by their names in Umpire. */
  readonly hosts: readonly string[];
  /** Those who suffer from it. */
  readonly customers: readonly string[];
  readonly from: number;
  /** When the commands that bring it about had ended. */
  begunAt?: number;
  /** Umpire cannot see it in time, so its message may come after its end. */
  readonly isUnseen?: true;
  /** null while it lasts. */
  until: number | null;
}

export interface PlayedEvent {
  readonly name: string;
  /** null if it concerns all sites. */
  readonly customer: string | null;
  readonly startedAt: number;
  readonly conditions: Condition[];
  /** Why the run could not play it to its end. */
  error?: string;
}

export interface Mail {
  readonly at: number;
  /** The customer whose own recipient got it; null for the provider. */
  readonly to: string | null;
  readonly subject: string;
  readonly text: string;
}

/** @param customer null for the provider */
export const addressOf = (customer: string | null): string =>
  customer === null ? 'on-call@msp.example' : `it@${customer.toLowerCase().replace(' ', '-')}.example`;

/** What a node was from a moment on. */
export interface NodeChange {
  readonly at: number;
  /** `down`: it has no power, or its corosync does not run. */
  readonly state: 'down' | 'inquorate' | 'quorate';
  readonly hasVote: boolean;
  /** Whether it would have too few votes without the arbiter's. */
  readonly needsVote: boolean;
}

export interface SampledSite {
  readonly until: number;
  /** By the name of the node, oldest first. */
  readonly nodes: Readonly<Record<string, readonly NodeChange[]>>;
}

export interface RunRecord {
  readonly customers: readonly string[];
  readonly nodes: readonly string[];
  readonly arbiters: readonly string[];
  /** In the order of their start. The first is the installation, so every mail has an event before it. */
  readonly events: PlayedEvent[];
  /** In the order of their arrival. */
  readonly mails: Mail[];
  /** What the nodes themselves said since the installation, by site. */
  readonly samples: Record<string, SampledSite>;
  /** What Umpire said about that time at the end of the run, by site. */
  readonly answers: Record<string, Answers>;
}
