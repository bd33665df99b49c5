import type { FirewallDecision } from './decide-firewall.ts';
import { isWithin } from '../../../../kernel/ip-range.ts';

/** The addresses of nodes that no longer use a port. */
export interface FormerAddresses {
  readonly own: readonly string[];
  /** The outside addresses of their NAT gateways, which other nodes may share. */
  readonly translated: readonly string[];
}

/** @param others whom the port must still admit */
export const addressesToRemove = (
  { own, translated }: FormerAddresses,
  others: Pick<FirewallDecision, 'admitted' | 'keepsOthers'>,
): string[] => [...own, ...(others.keepsOthers ? [] : translated)].filter((one) => !isWithin(one, others.admitted));

/** The declared addresses and ranges that a cluster needs at another port. Those of a shared qnetd may be other customers'. */
export const rangesToMove = (
  { customerId, admit }: { readonly customerId: string | null; readonly admit: readonly string[] },
  waysIn: readonly string[],
): readonly string[] =>
  customerId === null ? admit.filter((range) => waysIn.some((address) => isWithin(address, [range]))) : admit;
