import type { InFlight } from '../../campaigns/rules/pace.ts';
import type { Instant } from '../../kernel/time.ts';
import { isUrgent, type RenewalReason } from './reasons.ts';
import type { CampaignPace } from '../../campaigns/rules/campaign.ts';

/** A target whose rotation may be requested now. */
export interface Candidate {
  readonly id: string;
  readonly kind: 'cluster' | 'instance';
  /** null for an instance, which is the MSP's own. */
  readonly customerId: string | null;
  readonly arbiterId: string;
  /** From {@link rankOf}: the lowest begins first. */
  readonly rank: number;
  /** When the first of its certificates expires. */
  readonly endsAt: Instant;
}

/** Urgent rotations begin first, then qnetd instances, which need their clusters to be idle, then all others. */
export const rankOf = (kind: Candidate['kind'], reason: RenewalReason): number =>
  isUrgent(reason) ? 0 : kind === 'instance' ? 1 : 2;

/** How many rotations can be under way at once. */
export type FlightLimits = Pick<CampaignPace, 'perArbiter' | 'perCustomer'>;

export interface FlightState {
  readonly inFlight: readonly InFlight[];
  /** Arbiters with a target whose last rotation was refused or undone. They get one rotation at a time until one succeeds. */
  readonly troubled: ReadonlySet<string>;
}

/** Counts the rotations under way, by arbiter and by customer. */
export class Flights {
  readonly #limits: FlightLimits;
  readonly #troubled: ReadonlySet<string>;
  readonly #perArbiter = new Map<string, number>();
  readonly #perCustomer = new Map<string, number>();
  /** Arbiters with an instance whose own rotation is under way or next. None of their clusters may begin. */
  readonly #reserved = new Set<string>();

  constructor(limits: FlightLimits, { inFlight, troubled }: FlightState) {
    this.#limits = limits;
    this.#troubled = troubled;
    for (const flight of inFlight) this.#add(flight);
  }

  /**
   * Whether this rotation may begin now. If so, it is counted as under way. An instance needs all of its clusters to be idle, so no cluster
   * begins once the instance is due: otherwise its turn might never come.
   */
  admits({ kind, customerId, arbiterId }: Candidate): boolean {
    const atArbiter = this.#perArbiter.get(arbiterId) ?? 0;
    if (kind === 'instance') this.#reserved.add(arbiterId);
    else if (this.#reserved.has(arbiterId)) return false;
    const isAlone = kind === 'instance' || this.#troubled.has(arbiterId);
    if (atArbiter >= (isAlone ? 1 : this.#limits.perArbiter)) return false;
    if (customerId !== null && (this.#perCustomer.get(customerId) ?? 0) >= this.#limits.perCustomer) return false;
    this.#add({ customerId, arbiterId });
    return true;
  }

  /** Arbiters and customers at their limit: none of their targets can begin now. */
  get full(): { readonly arbiterIds: readonly string[]; readonly customerIds: readonly string[] } {
    const { perArbiter, perCustomer } = this.#limits;
    const reached = (counts: ReadonlyMap<string, number>, limit: (id: string) => number) =>
      [...counts].filter(([id, count]) => count >= limit(id)).map(([id]) => id);
    return {
      arbiterIds: reached(this.#perArbiter, (id) => (this.#troubled.has(id) ? 1 : perArbiter)),
      customerIds: reached(this.#perCustomer, () => perCustomer),
    };
  }

  #add({ customerId, arbiterId }: InFlight): void {
    if (customerId === null) this.#reserved.add(arbiterId);
    else this.#perCustomer.set(customerId, (this.#perCustomer.get(customerId) ?? 0) + 1);
    this.#perArbiter.set(arbiterId, (this.#perArbiter.get(arbiterId) ?? 0) + 1);
  }
}

/** The candidates that may begin now, by rank and then by expiry. */
export const chooseNow = <T extends Candidate>(candidates: readonly T[], flights: Flights): readonly T[] =>
  candidates
    .toSorted((a, b) => a.rank - b.rank || a.endsAt - b.endsAt)
    .filter((candidate) => flights.admits(candidate));
