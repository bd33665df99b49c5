import type { Scope } from './scope.ts';

/** What a customer reads in place of a reason that the provider has written. */
export const WITHHELD = 'Set by the provider';

/** Something with a reason in a user's words. */
interface Reasoned {
  readonly reason: string;
  /** Whether a customer's token has written it. Otherwise it counts as the provider's. */
  readonly byCustomer?: boolean | null | undefined;
}

/** Stored beside a reason. */
export const authorIn = (scope: Scope): { byCustomer?: true } =>
  scope.kind === 'customer' ? { byCustomer: true } : {};

/** The provider reads every reason, and a customer only those that its own tokens have written. */
export const reasonFor = (scope: Scope, { reason, byCustomer }: Reasoned): string =>
  scope.kind === 'all' || byCustomer ? reason : WITHHELD;
