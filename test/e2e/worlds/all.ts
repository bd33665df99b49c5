import { CERTIFICATES } from './certificates.ts';
import { FAILURES } from './failures.ts';
import { JOBS } from './jobs.ts';
import { MANUAL } from './manual.ts';
import { SITES } from './sites.ts';
import { VOTES } from './votes.ts';
import type { Worlds } from './world-plan.ts';

export const WORLDS: Worlds = { ...CERTIFICATES, ...FAILURES, ...JOBS, ...MANUAL, ...SITES, ...VOTES };

/** In starting order. */
export const SUITES: readonly string[] = Object.entries(WORLDS)
  .toSorted(([, one], [, other]) => other.minutes - one.minutes)
  .map(([suite]) => suite);

export const QUICK: readonly string[] = SUITES.filter((suite) => WORLDS[suite]?.isQuick);

const nodesOf = (suite: string): number =>
  (WORLDS[suite]?.clusters ?? []).reduce((sum, cluster) => sum + Number(cluster.split(':')[1]), 0);

/** How many processor cores a suite keeps busy. It mostly waits for daemons: measured were 0.25 with two nodes, and 0.6 with ten. */
export const coresOf = (suite: string): number => 0.19 + 0.035 * nodesOf(suite);
