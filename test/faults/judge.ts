import { SampleRecord, type Interval, type NodeSamples } from '../lab/record.ts';
import { UNSAFE } from '../lab/unsafe.ts';

export type JobEnd = 'done' | 'undone' | 'cancelled' | 'frozen';
export type Outcome = 'done' | 'undone' | 'frozen' | 'FAILED';

/** The observations from one cell. */
export interface Evidence {
  /** How the job ended without intervention; null if it did not end in time. */
  readonly end: JobEnd | null;
  /** How it ended when resumed after the fault; null if that was unnecessary or it did not end. */
  readonly thawed: JobEnd | null;
  readonly series: readonly NodeSamples[];
  readonly from: number;
  readonly to: number;
  /** The vote after a job that gave the cluster its device; null if the cluster should have none. */
  readonly vote: string | null;
  /** Whether this kind of job should end with a vote. */
  readonly givesVote: boolean;
  /** Differences from the files expected for this outcome, one per line. */
  readonly differences: readonly string[];
  /** What the harness itself could not do. */
  readonly mishaps: readonly string[];
}

export interface Verdict {
  readonly outcome: Outcome;
  readonly troubles: readonly string[];
  /** How often the service cost a node its quorum. */
  readonly losses: number;
}

/** Samples are about 50 ms apart, with occasional longer gaps when labs share two cores. */
const LOOKED = { maxGapMs: 2_000, minPerSecond: 6 };

/** No fault of the matrix takes a vote away, so every loss of quorum is the service's. */
export const judge = (evidence: Evidence): Verdict => {
  const blindness = blindSpots(evidence);
  const losses = new SampleRecord(evidence.series, evidence.from, evidence.to).inquorate();
  const troubles = [
    ...evidence.mishaps,
    ...endTroubles(evidence),
    ...losses.map((loss) => lossLine(loss, evidence.from)),
    ...evidence.differences.map((line) => `${line} (invariants 9, 13)`),
  ];
  const outcome = troubles.length + blindness.length > 0 || evidence.end === null ? 'FAILED' : named(evidence.end);
  return {
    outcome,
    troubles: [...troubles, ...blindness],
    losses: losses.length,
  };
};

const named = (end: JobEnd): Outcome => (end === 'cancelled' ? 'undone' : end);

const lossLine = ({ node, start, end }: Interval, from: number): string =>
  `${node} was not quorate for ${end - start} ms, ${start - from} ms after the start (invariant 1) ${UNSAFE}`;

const endTroubles = ({ end, thawed, vote, givesVote }: Evidence): string[] => {
  if (end === null) return ['the job did not end in time (invariants 8, 15)'];
  if (end === 'frozen' && (thawed === null || thawed === 'frozen'))
    return ['the job stayed frozen after the fault was over and a retry was asked for (invariant 15)'];
  const last = thawed ?? end;
  return last === 'done' && givesVote && vote !== 'ok' ? [`the job is done and the vote is ${vote ?? 'not told'}`] : [];
};

const blindSpots = ({ series, from, to }: Evidence): string[] => {
  const record = new SampleRecord(series, from, to);
  return record.nodes.flatMap((node) => {
    const gap = record.largestGapMs(node);
    const wanted = Math.floor(((to - from) / 1000) * LOOKED.minPerSecond);
    return gap > LOOKED.maxGapMs || record.count(node) < wanted
      ? [`${node} was looked at ${record.count(node)} times in ${to - from} ms, once not for ${gap} ms`]
      : [];
  });
};
