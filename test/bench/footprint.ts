import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { SECOND_MS } from '../../src/kernel/time.ts';
import { requireBuild } from './fleet-load/measured-service.ts';
import { shown, type Figures } from './footprint/figures.ts';
import { missedGoals } from './footprint/goals.ts';
import { runFootprint } from './footprint/run-footprint.ts';
import { readSample } from './footprint/sample.ts';

/*
 * What a healthy fleet costs, when it is new and after years: `npm run build && npm run bench -- footprint [--clusters 30,300,3000]
 * [--years 0,3] [--faults 4] [--processes 1] [--seconds 300] [--sample FILE] [--copy-to DIRECTORY]`. The built service has its default
 * settings, each customer has its own qnetd, and no node has an agent. See docs/explanation/sizing.md.
 *
 * It first takes one real cluster in the lab through all that the years bring. `--sample` names a file for the result, which later runs
 * use again. `--copy-to` leaves the aged data directory there.
 */
const { values } = parseArgs({
  options: {
    clusters: { type: 'string', default: '30,300,3000' },
    years: { type: 'string', default: '0,3' },
    faults: { type: 'string', default: '4' },
    processes: { type: 'string', default: '1' },
    seconds: { type: 'string', default: '300' },
    sample: { type: 'string' },
    'copy-to': { type: 'string' },
  },
});
const count = z.coerce.number().int().positive();
const amount = z.coerce.number().nonnegative();
const ascending = (numbers: readonly number[]): number[] => numbers.toSorted((a, b) => a - b);
const SIZES = ascending(z.array(count).parse(values.clusters.split(',')));
const AGES = ascending(z.array(amount).parse(values.years.split(',')));
const SETTINGS = {
  faults: amount.parse(values.faults),
  processes: count.parse(values.processes),
  idleMs: count.parse(values.seconds) * SECOND_MS,
  copyTo: values['copy-to'],
};
const SAMPLE = resolve(values.sample ?? 'bench-results/footprint.sample');
const RESULT = 'bench-results/footprint.json';
const LARGEST_PARTS = 10;

const recordSample = (): void => {
  console.log('one real cluster');
  const env = { ...process.env, UMPIRE_BENCH_SAMPLE: SAMPLE };
  execFileSync(process.execPath, [join(import.meta.dirname, 'footprint/record-sample.ts')], { stdio: 'inherit', env });
};

const largestOf = (amounts: Readonly<Record<string, number>>, unit = 1): string =>
  Object.entries(amounts)
    .toSorted(([, a], [, b]) => b - a)
    .slice(0, LARGEST_PARTS)
    .map(([name, value]) => `${name} ${shown(value / unit)}`)
    .join(', ');

const print = (figures: Figures, missed: readonly string[]): void => {
  const { measures, longestStatement, bytesByTable, dailyMbByWork, changesByTable } = figures;
  for (const [name, value] of Object.entries(measures) as [string, number][])
    console.log(`  ${name.padEnd(24)}${shown(value)}`);
  console.log(`  MB stored: ${largestOf(bytesByTable, 1e6)}`);
  console.log(`  MB of daily work: ${largestOf(dailyMbByWork)}`);
  console.log(`  changes while watching: ${largestOf(changesByTable)}`);
  console.log(`  longest statement: ${longestStatement.replace(/\s+/g, ' ').slice(0, 300)}`);
  console.log(missed.length === 0 ? '  all goals are met' : `  missed: ${missed.join('; ')}`);
};

requireBuild();
mkdirSync('bench-results', { recursive: true });
if (values.sample === undefined) rmSync(SAMPLE, { force: true });
if (!existsSync(SAMPLE)) recordSample();
const sample = readSample(SAMPLE);
const runs: (Figures & { readonly missed: readonly string[] })[] = [];
for (const clusters of SIZES)
  for (const years of AGES) {
    console.log(`${clusters} clusters, ${years} years`);
    const figures = await runFootprint({ ...SETTINGS, clusters, years }, sample);
    const missed = missedGoals(figures, runs, SETTINGS.processes === 1);
    print(figures, missed);
    runs.push({ ...figures, missed });
    writeFileSync(RESULT, `${JSON.stringify({ settings: SETTINGS, runs }, null, 2)}\n`);
    if (missed.length > 0) process.exitCode = 1;
  }
