import { readFileSync } from 'node:fs';

/** How many milliseconds each script takes on real hosts, by its name. `npm run bench -- script-costs` measures them. */
export type Costs = Readonly<Record<'arbiter' | 'node', Readonly<Record<string, number>>>>;

export const COSTS_FILE = new URL('./costs.json', import.meta.url);

/** The same for an onboarding, from `onboarding-costs`. */
export const ONBOARDING_COSTS_FILE = new URL('./onboarding-costs.json', import.meta.url);

export const readCosts = (file = COSTS_FILE): Costs => JSON.parse(readFileSync(file, 'utf8')) as Costs;

/** Readings that go on beside a failover were not measured, and count as the most expensive one that was. */
export const costOf = (costs: Costs['node'] | undefined, name: string): number =>
  costs ? (costs[name] ?? costs['gather-node.sh'] ?? costs['gather-arbiter.sh'] ?? 0) : 0;
