import { THE_SERVICE, type Actor, type Person } from './actor.ts';
import type { Bearer } from './bearer.ts';
import { notFound } from './refusal.ts';
import { covers, EVERYTHING, type Scope } from './scope.ts';
import type { TokenScope } from './token-scopes.ts';
import type { Instant } from './time.ts';

/** Who sent a request, and what they may do and see. */
export interface Caller {
  /** For an OIDC token, the id of its subject. */
  readonly tokenId: string;
  readonly bearer: Bearer;
  readonly scopes: readonly TokenScope[];
  readonly scope: Scope;
  readonly actor: Actor;
  /**
   * The id for the resource that this request creates. It is the same for every attempt with one Idempotency-Key, so that a retry after a
   * crash finds what the first attempt created. null without a key.
   */
  readonly newResourceId: string | null;
  /** When the token expires, if it does. */
  readonly expiresAt?: Instant | null;
  /** Whether the token is still valid. Long responses must check this. */
  isStillValid(): Promise<boolean>;
}

/** The owner of the token in a request. */
export interface Identity extends Pick<Caller, 'bearer' | 'scopes' | 'scope' | 'expiresAt' | 'isStillValid'> {
  readonly id: string;
  /** The user of an OIDC token, or the holder of the first admin token. */
  readonly person: Person | Pick<Person, 'subject'> | null;
}

/**
 * The caller for requests that the service itself makes.
 * @param newResourceId see `Caller`
 * @param onBehalfOf who started the operation to which this request belongs
 */
export const theServiceAsCaller = (newResourceId: string, onBehalfOf: Actor | null = null): Caller => ({
  tokenId: '',
  bearer: { id: '', lineage: [] },
  isStillValid: () => Promise.resolve(true),
  scopes: ['admin'],
  scope: EVERYTHING,
  actor: onBehalfOf ?? THE_SERVICE,
  newResourceId,
});

/**
 * Finds the resource that an earlier attempt of this request created before a crash, so that it is not created twice.
 * @returns null on the first attempt, or if the earlier one created nothing
 */
export const findFromEarlierAttempt = async <Thing>(
  { scope, newResourceId }: Pick<Caller, 'scope' | 'newResourceId'>,
  find: (scope: Scope, id: string) => Promise<Thing | null>,
): Promise<Thing | null> => (newResourceId === null ? null : find(scope, newResourceId));

/**
 * The owner of a new resource. With a customer's token, this is always that customer.
 * @param asked the customer in the request, or undefined
 * @returns the customer's id, or null for the MSP's own
 * @throws `notFound` if the customer does not exist or the caller may not see it
 */
export const ownerFor = ({ scope }: Caller, asked: string | undefined): string | null => {
  if (asked === undefined) return scope.kind === 'customer' ? scope.customerId : null;
  if (!covers(scope, asked)) throw notFound('customer');
  return asked;
};
