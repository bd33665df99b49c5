import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { ClusterWatch } from './cluster-watch.ts';
import { storeEvidence } from './evidence.ts';
import { faultOf, halvesOf, namesOf } from './faults.ts';
import { Injector } from './injector.ts';
import { LONGEST_WITHOUT_QUORUM_MS } from './node-view.ts';
import { OPERATIONS } from './operations.ts';
import { isIdle, Operator } from './operator.ts';
import type { Result, Verdict } from './results.ts';
import { mustKeepQuorum, nameOfShape, type Round } from './round.ts';
import type { Site } from './site.ts';
import type { Stages } from './stages.ts';

/** What a round has seen so far. */
interface Progress {
  injector?: Injector;
  watch?: ClusterWatch;
  operator?: Operator;
  quorate?: string[];
  withoutQuorumMs?: number;
  readonly times: Record<string, number>;
}

/** Runs an operation with its faults, splits the cluster, repairs everything, and recovers. Never throws for a failed round. */
export const runRound = async (site: Site, stages: Stages, round: Round, evidence: string): Promise<Result> => {
  const begun = Date.now();
  const secondsUntil = (at: number): number => Math.round((at - begun) / 1000);
  const progress: Progress = { times: {} };
  const ending = await play(site, stages, round, progress).then(
    (problems) => ({ verdict: problems.length > 0 ? 'unhealthy' : 'passed', problems }) as const,
    (thrown: unknown) => ({ verdict: 'broken', problems: [String(thrown)] }) as const,
  );
  site.onMoment = () => Promise.resolve();
  const { injector, watch, operator, quorate = [], withoutQuorumMs = 0, times } = progress;
  const violations = [...(watch?.violations ?? [])];
  const verdict = verdictOf(ending.verdict, watch);
  const result = {
    seed: round.seed,
    shape: nameOfShape(round.shape),
    operation: round.operation,
    faults: injector?.landings.map(({ name, step, detail }) => ({ name, step, detail })) ?? [],
    quorate,
    withoutQuorumMs,
    actions: operator?.actions ?? [],
    verdict,
    problems: [...violations, ...ending.problems],
    seconds: secondsUntil(Date.now()),
    phases: Object.fromEntries(Object.entries(times).map(([phase, at]) => [phase, secondsUntil(at)])),
  };
  if (verdict !== 'passed') {
    const { landings, moments } = injector ?? {};
    const observations = { result, round, times, landings, moments, views: watch?.history };
    await storeEvidence(site, join(evidence, `seed-${round.seed}`), observations);
  }
  return result;
};

const verdictOf = (ending: Verdict, watch: ClusterWatch | undefined): Verdict => {
  if (!watch || watch.violations.size === 0) return ending;
  if (!watch.areOverlaps) return 'unsafe';
  return ending === 'passed' ? 'overlap' : ending;
};

/** @returns what is wrong at the end */
const play = async (site: Site, stages: Stages, round: Round, progress: Progress): Promise<string[]> => {
  const { lab } = site;
  const { stage, cause, request } = OPERATIONS[round.operation];
  const ids = await stages.enter(stage);
  await cause?.(site, ids);
  progress.times['requested'] = Date.now();

  const injector = new Injector(round.faults.map((planned) => ({ ...planned, ...faultOf(site, round, planned) })));
  const operator = new Operator(site, ids.clusterId, round);
  const operationEnd = Promise.withResolvers<void>();
  const injected = injector.run(operationEnd.promise);
  site.onMoment = (moment) => injector.onMoment(moment);
  await using watch = new ClusterWatch(site.nodes);
  Object.assign(progress, { injector, operator, watch });
  const hasStruck = (): boolean => injector.landings.length > 0;
  const operation = site.submit(request(ids)).then(() => untilIdle(site, hasStruck));
  // A fault may cut off the answer to the request.
  operation.then(operationEnd.resolve, (thrown: unknown) => (hasStruck() ? undefined : operationEnd.reject(thrown)));
  await injected;
  progress.times['injected'] = Date.now();

  const reactionEnd = Date.now() + round.reactionMs;
  await Promise.race([untilIdle(site, () => Date.now() > reactionEnd).catch(() => undefined), pause(round.reactionMs)]);
  progress.withoutQuorumMs = mustKeepQuorum(round) ? await watch.measureLoss() : watch.longestWithoutQuorumMs;
  const quietMs = round.shape.defaultTimeouts ? 10_000 : 3_000;
  await injector.end(({ endsBeforeSplit }) => endsBeforeSplit === true);
  await lab.arbiter.powerOn();
  // Or the round itself would provoke an overlap (README.md), whatever Umpire does.
  if (round.faults.some(({ name }) => name.endsWith('power-cut'))) await pause(quietMs);
  const [half, otherHalf] = halvesOf(site, round);
  await lab.partition(namesOf(half), namesOf(otherHalf));
  progress.times['split'] = Date.now();
  const views = await watch.untilSplit(half, quietMs);
  progress.quorate = views.filter(({ isQuorate }) => isQuorate).map(({ node }) => node);
  // After a cut link, the split is no second kind of fault.
  if (mustKeepQuorum(round) && round.faults[0]?.name === 'link-cut')
    progress.withoutQuorumMs = await watch.measureLoss();
  if (!watch.areOverlaps) return [];

  progress.times['repaired'] = Date.now();
  await injector.end();
  await lab.heal();
  // Without the await, the watch would end before the recovery.
  return [...stallsIn(round, progress.withoutQuorumMs), ...(await operator.recover())];
};

const stallsIn = (round: Round, withoutQuorumMs: number): string[] =>
  mustKeepQuorum(round) && withoutQuorumMs > LONGEST_WITHOUT_QUORUM_MS
    ? [`no node had quorum for ${withoutQuorumMs} ms (invariant 37)`]
    : [];

const untilIdle = async ({ client }: Site, isLate: () => boolean): Promise<void> => {
  const deadline = Date.now() + 300_000;
  while (!isLate() && Date.now() < deadline && !(await isIdle(client))) await pause(500);
};
