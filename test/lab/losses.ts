import type { SampleRecord } from './record.ts';
import { UNSAFE } from './unsafe.ts';

/** A node that is not sampled for so long has been reset, or its corosync hangs. */
const SILENT_MS = 15_000;
/** A cluster has recovered from a disturbance when it has been whole for so long. */
const RECOVERED_MS = 15_000;
/** corosync does not answer while it forms a new membership. */
const FORMING_MS = 2_000;

/** A moment at which a node lost its quorum, or could no longer be shown to have it. */
export interface Loss {
  readonly at: number;
  readonly message: string;
}

/** The losses in the record of one cluster. A loss has the same message in every later record of the same watch. */
export const lossesIn = (record: SampleRecord): Loss[] => [
  ...record.inquorate().map(({ node, start }) => ({
    at: start,
    message: `${node} lost its quorum at ${new Date(start).toISOString()} ${UNSAFE}`,
  })),
  ...record.unsampled(SILENT_MS).map(({ node, start }) => ({
    at: start + SILENT_MS,
    message: `${node} was not sampled for ${SILENT_MS / 1000} s from ${new Date(start).toISOString()}`,
  })),
];

/**
 * Whether the tests have caused a loss themselves: the present one has disturbed the cluster before it, or the cluster has not
 * recovered from an earlier one. All times are epoch milliseconds.
 */
export const isCausedByTests = (
  { at }: Loss,
  record: SampleRecord,
  { disturbances, testStart }: { readonly disturbances: readonly number[]; readonly testStart: number },
): boolean => {
  const earlier = disturbances.filter((moment) => moment <= at);
  if (earlier.length === 0) return false;
  const latest = Math.max(...earlier);
  return latest >= testStart || !hasRecovered(record, latest, at);
};

const hasRecovered = (record: SampleRecord, from: number, to: number): boolean => {
  const troubles = [...record.withoutNodeVotes(record.nodes.length), ...record.unsampled(FORMING_MS)];
  let wholeSince = from;
  for (const { start, end } of troubles.toSorted((one, other) => one.start - other.start)) {
    if (Math.min(start, to) - wholeSince >= RECOVERED_MS) return true;
    wholeSince = Math.max(wholeSince, end);
  }
  return to - wholeSince >= RECOVERED_MS;
};
