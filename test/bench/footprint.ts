import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { DAY_MS, MINUTE_MS, SECOND_MS } from '../../src/kernel/time.ts';
import { until } from '../lab/waiting.ts';
import { ageDatabase } from './footprint/age-database.ts';
import { timesPerDay } from './footprint/calendar.ts';
import { openPages } from './footprint/pages.ts';
import { NIGHTLY, readSample, subjectsIn, type Sample, type Subject } from './footprint/sample.ts';
import type { Statement } from './footprint/timed-service.ts';
import { optionsOf, PATIENTLY, record, RESULTS, shown, sum, temporaryDirectory } from './harness/bench.ts';
import { MB, MeasuredService } from './harness/measured-service.ts';
import { seedFleet } from './harness/seed.ts';

/*
 * What a healthy fleet costs, when it is new and after years. The service has its default settings, each customer has its own qnetd, and
 * no node has an agent. It first takes one real cluster in the lab through all that the years bring. `--sample` names a file for the
 * result, which later runs use again.
 */
const options = optionsOf({ clusters: [30, 300, 3_000], years: [0, 3], seconds: 300, sample: '' });
const RECORDER = join(import.meta.dirname, 'footprint/record-sample.ts');
const MAIN = join(import.meta.dirname, 'footprint/timed-service.ts');
/** The service needs this long for the first figures of the connections. */
const WARM_UP_MS = 3 * MINUTE_MS;

/** Each figure may grow with the fleet, and only the database with its age, at most in proportion. These differences are chance. */
const NOISE = { databaseMb: 1, memoryMb: 50, percentOfCore: 1, writtenMbPerDay: 20, longestStatementMs: 30 };
const TOLERANCE = 1.25;

type Figure = keyof typeof NOISE;
type Run = Readonly<Record<Figure | 'clusters' | 'years', number>>;

const limitsOf = ({ clusters, years }: Run): Partial<Record<Figure, number>> => ({
  longestStatementMs: 50,
  ...(clusters === 300 && { writtenMbPerDay: 120, memoryMb: 290, ...(years <= 3 && { databaseMb: 250 }) }),
});

const limitAfter = (small: Run, large: Run, name: Figure): number => {
  const age = name === 'databaseMb' && large.years > small.years ? large.years / small.years : 1;
  return small[name] * (large.clusters / small.clusters) * age * TOLERANCE + NOISE[name];
};

const runs: Run[] = [];

const missedGoals = (run: Run): (string | false)[] =>
  (Object.keys(NOISE) as Figure[]).map((name) => {
    const smaller = runs.filter(({ clusters, years }) => clusters <= run.clusters && years <= run.years);
    const limit = Math.min(limitsOf(run)[name] ?? Infinity, ...smaller.map((small) => limitAfter(small, run, name)));
    return run[name] > limit && `${name} is above ${shown(limit)}`;
  });

/** Ages a fleet, lets the service watch it while nothing happens, and then opens its pages. */
const measure = async (clusters: number, years: number, sample: Sample): Promise<void> => {
  const idleMs = options.seconds * SECOND_MS;
  using directory = temporaryDirectory();
  using fleet = await seedFleet(directory.path, clusters);
  const databaseBytes = ageDatabase(directory.path, sample, years);
  await using service = await MeasuredService.start({ dataDirectory: directory.path, env: NIGHTLY, main: MAIN });
  const subjects = subjectsIn(service.file);
  const allAreOk = (): boolean => service.count("vote_states WHERE state = 'ok'") === clusters;
  await until('every node was read', () => fleet.readings >= 2 * clusters && allAreOk(), PATIENTLY);
  await wait(WARM_UP_MS);

  await service.ask();
  const readingsBefore = fleet.readings;
  const idle = await service.spentOn(() => wait(idleMs));
  const readingsPerMinute = ((fleet.readings - readingsBefore) * MINUTE_MS) / idleMs;
  const { memoryMb } = service;
  await openPages(service.client, subjects[0] as Subject, sample);
  const longest = await service.ask<Statement>();
  // What jobs, proofs and scans write in a day is what they wrote for the real cluster, times the fleet.
  const workBytes = sum(timesPerDay(subjects).map(([name, times]) => times * sample.episodes[name].writtenBytes));
  const run: Run = {
    clusters,
    years,
    databaseMb: shown(databaseBytes / MB),
    memoryMb,
    percentOfCore: shown(100 * idle.shareOfCore),
    writtenMbPerDay: shown((idle.writtenBytes * (DAY_MS / idleMs) + workBytes) / MB),
    longestStatementMs: shown(longest.ms),
  };
  record({ ...run, longestStatement: longest.sql }, [
    ...missedGoals(run),
    // A service that has stopped watching would meet all other goals.
    readingsPerMinute * TOLERANCE < 2 * clusters && 'the nodes were not read once a minute',
    !allAreOk() && 'a cluster is not ok',
    ...service.logged('warning'),
  ]);
  runs.push(run);
};

const file = resolve(options.sample || `${RESULTS}/footprint.sample`);
mkdirSync(RESULTS, { recursive: true });
if (options.sample === '' || !existsSync(file))
  execFileSync(process.execPath, [...process.execArgv, RECORDER, file], { stdio: 'inherit' });
for (const clusters of options.clusters)
  for (const years of options.years) await measure(clusters, years, readSample(file));
