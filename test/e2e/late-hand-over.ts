import { availableParallelism, loadavg } from 'node:os';
import type { Interval, SampleRecord } from '../lab/record.ts';

/** VOTEQUORUM_INFO_QDEVICE_REGISTERED and VOTEQUORUM_INFO_QDEVICE_ALIVE of votequorum.h. */
const REGISTERED = 64;
const ALIVE = 128;
const LATE_AT_MOST_MS = 10_000;

/**
 * The vote of a killed device lasts 5 to 10 s. A hand-over needs one or two of them, but on an overloaded machine it can need more.
 * corosync then shows a device that is registered and not alive. One that was stopped is not registered, and one that qnetd has refused is
 * alive, so neither is excused here.
 * @returns the gaps that an overloaded machine does not explain
 */
export const apartFromLateHandOvers = (record: SampleRecord, gaps: readonly Interval[]): Interval[] => {
  const isOverloaded = (loadavg()[0] ?? 0) > availableParallelism();
  const hasExpired = ({ node, start, end }: Interval): boolean =>
    record
      .samples(node)
      .filter(({ at }) => at >= start && at < end)
      .every(({ quorum }) => quorum !== null && (quorum.flags & (REGISTERED | ALIVE)) === REGISTERED);
  return gaps.filter((gap) => !(isOverloaded && gap.end - gap.start < LATE_AT_MOST_MS && hasExpired(gap)));
};
