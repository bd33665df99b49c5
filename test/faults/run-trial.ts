import { isDeepStrictEqual } from 'node:util';
import type { JobView } from '../e2e/client.ts';
import { apartFromDeviceControl } from '../e2e/device-control.ts';
import { until } from '../lab/waiting.ts';
import { idOf, type Cell, type Trial } from './cell.ts';
import { faultNamed, type Fault } from './catalogue.ts';
import type { FaultyService } from './faulty.ts';
import { judge, type Evidence, type JobEnd, type Verdict } from './judge.ts';
import { kindNamed, type JobKindRow } from './kinds.ts';
import { clearLeftovers } from './leftovers.ts';
import type { Lane } from './lane.ts';
import type { Order, Point } from './orders.ts';
import { differencesOf } from './snapshot.ts';

/** From the end of the fault; an undo alone is tried for 16 s, and a command may wait for its deadline (docs/how-to/jobs.md). */
const END_MS = 120_000;
const REACH_MS = 90_000;
const VOTE_MS = 60_000;

/** The outcome of one cell, as one line of the results. */
export interface CellResult extends Verdict {
  readonly id: string;
  readonly cell: Cell;
  /** Of its whole trial. */
  readonly ms: number;
  readonly end: JobEnd | null;
  readonly thawed: JobEnd | null;
  /** The job's error code, if any. */
  readonly finding: string | null;
  readonly jobId: string;
}

/**
 * Runs a job on a lane, injects the fault at the moment of each cell, and evaluates what is left.
 * @returns a result for each cell whose moment came. A job that is undone after one fault does not get to the later ones.
 */
export const runTrial = async (lane: Lane, trial: Trial): Promise<CellResult[]> => {
  const fault = faultNamed(trial[0].fault);
  const kind = kindNamed(trial[0].kind);
  await lane.beginTrial();
  const expected = await lane.expected(kind.to);
  await lane.bring(kind.from);
  const service = await lane.service({ redis: fault.redis ?? false });
  await lane.run(kind.damage?.cause);
  const before = await lane.look();
  const from = Date.now();
  const run = await runJob(lane, service, trial, fault, kind);
  const last = run.thawed ?? run.end;
  const vote = last === 'done' && kind.givesVote ? await voteOf(lane) : null;
  const left = last === 'done' ? await clearLeftovers(lane, kind, await lane.client.job(run.jobId)) : null;
  const after = await lane.look();
  const stage = last === 'done' ? kind.to : kind.from;
  const differences = last === 'done' ? differencesOf(expected, after, { alike: true }) : differencesOf(before, after);
  const { finding, jobId, cells, ...seen } = run;
  const evidence: Evidence = {
    ...seen,
    mishaps: left === null ? seen.mishaps : [...seen.mishaps, left],
    from,
    to: Date.now(),
    series: await since(lane, from),
    vote,
    givesVote: kind.givesVote,
    differences: stage === 'plain' ? differences : apartFromDeviceControl(differences),
  };
  const verdict = judge(evidence);
  lane.stage = verdict.outcome === 'FAILED' ? null : stage;
  if (lane.stage !== null && last !== 'done') await lane.run(kind.damage?.repair);
  const { end, thawed } = run;
  return cells.map((cell) => ({
    id: idOf(cell),
    cell,
    ...verdict,
    ms: Date.now() - from,
    end,
    thawed,
    finding,
    jobId,
  }));
};

type Run = Pick<Evidence, 'end' | 'thawed' | 'mishaps'> & {
  readonly cells: readonly Cell[];
  readonly finding: string | null;
  readonly jobId: string;
};

/** The job from its request to its end, with the fault injected along the way. */
const runJob = async (
  lane: Lane,
  service: FaultyService,
  trial: Trial,
  fault: Fault,
  kind: JobKindRow,
): Promise<Run> => {
  await service.order({ kind: 'forget' });
  for (const cell of trial) await fault.prepare?.(service, cell);
  if (trial[0].way === 'undo') await service.order({ kind: 'fail-last' });
  // Otherwise a kill at the first step could come before the answer with the job's id.
  await service.order({ kind: 'hold' });
  const { id: jobId } = await lane.ask(kind);
  await service.order(stopsAt(lane, fault, trial));
  const struck = await strikeEach(lane, service, trial, fault, jobId);
  const ended = await endOf(lane, jobId);
  const thawed = ended?.state === 'frozen' ? await thaw(lane, jobId) : null;
  const cells = fault.stop === 'none' ? trial.filter((cell) => hasBegun(ended, cell)) : struck;
  const run = { end: (ended?.state as JobEnd | undefined) ?? null, thawed, finding: causeOf(ended), jobId };
  return cells.length > 0
    ? { ...run, cells, mishaps: [] }
    : { ...run, cells: trial, mishaps: ['the moment of the fault never came'] };
};

const hasBegun = (job: JobView | null, { step }: Cell): boolean =>
  job?.steps.some(({ name, attempts }) => name === step && attempts > 0) ?? false;

const pointOf = (lane: Lane, { way, step, part, moment }: Cell): Point => ({
  way,
  step,
  subject: lane.subjectOf(part),
  moment,
});

const stopsAt = (lane: Lane, { stop }: Fault, cells: readonly Cell[]): Order => ({
  kind: 'stop-at',
  points: stop === 'none' ? [] : cells.map((cell) => pointOf(lane, cell)),
  then: stop === 'die' ? 'die' : 'wait',
});

/** @returns the cells whose moment came */
const strikeEach = async (
  lane: Lane,
  service: FaultyService,
  trial: Trial,
  fault: Fault,
  jobId: string,
): Promise<Cell[]> => {
  let ahead: readonly Cell[] = trial;
  while (fault.strike && ahead.length > 0) {
    const point = await nextStop(lane, service, jobId);
    if (!point) break;
    ahead = ahead.filter((cell) => !isDeepStrictEqual(pointOf(lane, cell), point));
    await fault.strike({ service, redis: lane.redis, jobId, nextStops: stopsAt(lane, fault, ahead) });
  }
  return trial.filter((cell) => !ahead.includes(cell));
};

/** Where the service stops next; nowhere if the job ends first. */
const nextStop = async (lane: Lane, service: FaultyService, jobId: string): Promise<Point | undefined> => {
  let point: Point | undefined;
  const hasStoppedOrEnded = async (): Promise<boolean> => {
    const job = await lane.client.job(jobId).catch(() => null);
    point = service.takeReached();
    return point !== undefined || (job !== null && job.state !== 'queued' && job.state !== 'running');
  };
  await until('the moment of the fault', hasStoppedOrEnded, { withinMs: REACH_MS, everyMs: 200 }).catch(
    () => undefined,
  );
  return point;
};

const endOf = (lane: Lane, jobId: string): Promise<JobView | null> =>
  lane.client.jobEnd(jobId, { timeoutMs: END_MS }).catch(() => null);

/** What an operator does with a frozen job once the fault is over. */
const thaw = async (lane: Lane, jobId: string): Promise<JobEnd | null> => {
  await lane.client.post(`/v1/jobs/${jobId}/retry`);
  return ((await endOf(lane, jobId))?.state as JobEnd | undefined) ?? null;
};

const causeOf = (job: JobView | null): string | null =>
  job?.finding?.code === 'job_frozen'
    ? (job.steps.find(({ state }) => state === 'undo-failed')?.finding?.code ?? 'job_frozen')
    : (job?.finding?.code ?? null);

/** The vote once it is ok, or its last state on timeout. */
const voteOf = async (lane: Lane): Promise<string> => {
  let state = 'unknown';
  const { clusterId } = lane;
  if (clusterId === null) return state;
  const look = async (): Promise<boolean> => {
    ({ state } = await lane.client.vote(clusterId));
    return state === 'ok';
  };
  await until('the vote is ok', look, { withinMs: VOTE_MS, everyMs: 250 }).catch(() => undefined);
  return state;
};

const since = async (lane: Lane, from: number): Promise<Evidence['series']> =>
  (await lane.seen()).map((one) => ({ ...one, samples: one.samples.filter(({ at }) => at >= from) }));
