import { SECOND_MS } from '../../kernel/time.ts';

/** With the 5 s since the last check and a new login, a takeover must fit into the 30 s for which the view of an arbiter counts. */
export const LEASE_MS = 12 * SECOND_MS;
const RENEW_MS = 4 * SECOND_MS;

export interface Lease {
  readonly arbiterId: string;
  /** null if the arbiter has no lease. */
  readonly processId: string | null;
  readonly leftMs: number;
}

/** A lease that lasts longer than any can is from a clock that was ahead. */
const isValid = ({ processId, leftMs }: Lease): boolean => processId !== null && leftMs > 0 && leftMs <= LEASE_MS;

/**
 * The leases that a process writes now: its own when they are due, and all free ones. It also takes one from a process that has at least
 * two more, so that the arbiters end up evenly divided and then stay where they are.
 */
export const leasesToTake = <L extends Lease>(leases: readonly L[], processId: string): readonly L[] => {
  const own = leases.filter((lease) => isValid(lease) && lease.processId === processId);
  const due = own.some(({ leftMs }) => leftMs <= LEASE_MS - RENEW_MS) ? own : [];
  const free = leases.filter((lease) => !isValid(lease));
  const byProcess = Map.groupBy(leases.filter(isValid), (lease) => lease.processId);
  const [most = []] = [...byProcess.values()].toSorted((a, b) => b.length - a.length);
  const surplus = most.length >= own.length + free.length + 2 ? most.slice(0, 1) : [];
  return [...due, ...free, ...surplus];
};
