import { error, type Finding } from '../../../kernel/finding.ts';
import { MINUTE_MS, type Instant } from '../../../kernel/time.ts';
import type { Restriction } from './restriction.ts';
import { isAccepted, type AccessWindow } from './windows.ts';

/* What a person has to sign before some work on restricted clusters can begin. */

export interface MaybeRestricted {
  readonly name: string;
  readonly customerId: string;
  readonly restriction?: Restriction | null;
}

/** The open window of each customer that has one. */
export type WindowsByCustomer = ReadonlyMap<string, AccessWindow | null>;

/** Whether the finding asks for a signature. It may come from a gate, or from the records. */
export const asksForPermit = ({ code }: { readonly code: string }): boolean =>
  code === 'window_needed' || code === 'signature_needed';

/** Whether the records show that a permit is missing for all clusters of some customers, and not only for one odd cluster or node. */
export const isGenerallyMissing = (finding: Finding): boolean =>
  asksForPermit(finding) && ['no-window', 'too-short', 'unsigned'].includes(String(finding.params['cause']));

export const lastsFor = (window: AccessWindow | null | undefined, minutes: number, now: Instant): boolean =>
  Boolean(window && window.until - now >= minutes * MINUTE_MS);

/** The customers for whom a finding asks for a window. */
export const customersIn = ({ params: { customerId, customerIds = [] } }: Finding): string[] =>
  [customerId ?? customerIds].flat().map(String);

const forCustomersOf = (clusters: readonly MaybeRestricted[]) => {
  const customerIds = [...new Set(clusters.map(({ customerId }) => customerId))];
  const [customerId = ''] = customerIds;
  return customerIds.length === 1 ? { customerId } : { customerIds };
};

const notAccepted = (cluster: MaybeRestricted, window: AccessWindow, minutes: number): Finding[] => {
  const { name, customerId, restriction } = cluster;
  if (!restriction || isAccepted(window, restriction)) return [];
  const why = restriction.signers.includes(window.signerFingerprint)
    ? {
        cause: 'other-name',
        reason: 'the open access window does not have the name by which its nodes know the customer',
      }
    : {
        cause: 'unknown-signer',
        reason: `its nodes do not know the key of ${window.signerName}, who signed the open one`,
      };
  return [error('window_needed', name, { ...why, customerId, minutes })];
};

/**
 * @param minutes how long the window must still last
 * @returns one finding for all clusters that have no such window, then one for each cluster that would not accept its window
 */
export const missingWindows = (
  clusters: readonly MaybeRestricted[],
  windows: WindowsByCustomer,
  minutes: number,
  now: Instant,
): Finding[] => {
  const restricted = clusters.filter(({ restriction }) => restriction);
  const lacking = restricted.filter(({ customerId }) => !lastsFor(windows.get(customerId), minutes, now));
  const refusing = restricted.flatMap((cluster) => {
    const window = windows.get(cluster.customerId);
    return window && !lacking.includes(cluster) ? notAccepted(cluster, window, minutes) : [];
  });
  const [first] = lacking;
  if (!first) return refusing;
  const why = lacking.every(({ customerId }) => windows.get(customerId))
    ? { cause: 'too-short', reason: `the open one ends in less than ${minutes} minutes` }
    : { cause: 'no-window', reason: 'no window is open' };
  const params = { ...why, ...forCustomersOf(lacking), minutes, detail: { others: lacking.length - 1 } };
  return [error('window_needed', first.name, params), ...refusing];
};

/** For work on many clusters. One that does not accept the window is left out, and must not hold up the others. */
export const forManyClusters = (findings: readonly Finding[], clusters: readonly MaybeRestricted[]): Finding[] => {
  const isAnyLeft = findings.filter((finding) => !isGenerallyMissing(finding)).length < clusters.length;
  return findings.map((one) => (isGenerallyMissing(one) || !isAnyLeft ? one : { ...one, severity: 'warning' }));
};
