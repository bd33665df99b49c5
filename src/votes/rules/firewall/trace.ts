import type { PortTest } from '../../../corosync/qnetd/port-test.ts';
import type { ConnectionAttempt, PortTraffic } from '../../../corosync/qnetd/port-traffic.ts';
import type { FirewallTrace } from '../../../inventory/clusters/rules/firewall-trace.ts';
import { isWithin } from '../../../kernel/ip-range.ts';

/** A scanner may use one of the node's source ports by chance, but not several. */
const MIN_SAME_PORTS = 3;
/** A test makes ten attempts, and the observation may miss some of them. */
const MIN_TEST_ATTEMPTS = 5;
/** A device tries again from a new port every seven seconds, for as long as it takes. A scanner moves on. */
const MIN_RETRY_SECONDS = 5;
const MAX_ADDRESSES = 10;

type Attempts = readonly ConnectionAttempt[];

const keepsRetrying = (attempts: Attempts): boolean => {
  const first = Math.min(...attempts.map(({ firstSecond }) => firstSecond));
  const last = Math.max(...attempts.map(({ lastSecond }) => lastSecond));
  return attempts.length > 1 && last - first >= MIN_RETRY_SECONDS;
};

/**
 * Finds a node among the hosts that tried the port. Most routers keep the source ports of its test, which identifies it. Otherwise only
 * the pattern of the attempts is left, and that is no proof.
 * @param test what the node tried during the observation; null if it could not be asked
 * @param traffic null if the port could not be observed
 * @param isShared whether other customers use the port; their addresses must not appear in this customer's findings
 */
export const evaluateTrace = (test: PortTest | null, traffic: PortTraffic | null, isShared: boolean): FirewallTrace => {
  if (test !== null && test.result !== 'timed-out' && test.result !== 'unclear') return { result: 'passed' };
  if (traffic === null) return { result: 'unknown' };
  const { admitted, attempts } = traffic;
  if (admitted === null) return { result: 'passed' };
  const sources = [...Map.groupBy(attempts, ({ address }) => address)];
  const addressesWhere = (fits: (attempts: Attempts) => boolean): string[] =>
    sources.filter(([, own]) => fits(own)).map(([address]) => address);
  const droppedOf = (addresses: readonly string[]): string[] =>
    addresses.filter((address) => !isWithin(address, admitted)).slice(0, MAX_ADDRESSES);

  const tested = test?.result === 'timed-out' ? test.sourcePorts : [];
  const identified = addressesWhere(
    (own) => own.filter(({ sourcePort }) => tested.includes(sourcePort)).length >= MIN_SAME_PORTS,
  );
  if (identified.length > 0) {
    const addresses = droppedOf(identified);
    return addresses.length > 0 ? { result: 'dropped', addresses } : { result: 'passed' };
  }
  const alike = droppedOf(addressesWhere(tested.length > 0 ? (own) => own.length >= MIN_TEST_ATTEMPTS : keepsRetrying));
  return alike.length > 0 ? { result: 'suspected', addresses: isShared ? [] : alike } : { result: 'passed' };
};
