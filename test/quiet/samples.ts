import type { Sample } from '../lab/record.ts';
import type { Condition, NodeChange } from './record.ts';

export const SAMPLE_EVERY_MS = 200;

/** corosync holds back its answer while it waits for the device, which is 30 s at most. Until then its last answer counts. */
const LONGEST_STALL_MS = 45_000;

const DOWN = { state: 'down', hasVote: false, needsVote: false } as const;

const changeAt = ({ at, quorum }: Sample): NodeChange =>
  quorum === null
    ? { at, ...DOWN }
    : {
        at,
        state: quorum.quorate ? 'quorate' : 'inquorate',
        hasVote: quorum.deviceVotes > 0,
        needsVote: quorum.totalVotes - quorum.deviceVotes < quorum.quorum,
      };

/**
 * Reduces the samples of a node to its changes. A node without power writes none, so the run's own record says when that was.
 * @throws Error if the node had power and was not sampled
 */
export const changesOf = (
  node: string,
  samples: readonly Sample[],
  conditions: readonly Condition[],
  until: number,
): NodeChange[] => {
  const powerOffs = conditions.filter(
    ({ state, hosts }) => (state === 'crashed' || state === 'shut-down') && hosts.includes(node),
  );
  const all = samples.flatMap((sample, index): NodeChange[] => {
    const next = samples[index + 1]?.at ?? until;
    const off = powerOffs.find(({ begunAt = Infinity }) => sample.at <= begunAt && begunAt < next);
    if (off) return [changeAt(sample), { at: Math.max(sample.at, off.from), ...DOWN }];
    if (next - sample.at <= LONGEST_STALL_MS) return [changeAt(sample)];
    throw new Error(`${node} was not sampled for ${next - sample.at} ms after ${new Date(sample.at).toISOString()}`);
  });
  if (all.length === 0) throw new Error(`${node} was not sampled`);
  return all.filter(({ state, hasVote, needsVote }, index) => {
    const before = all[index - 1];
    return before?.state !== state || before.hasVote !== hasVote || before.needsVote !== needsVote;
  });
};
