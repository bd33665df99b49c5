import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { ageDatabase } from '../footprint/age-database.ts';
import { NIGHTLY, readSample } from '../footprint/sample.ts';
import { RESULTS, temporaryDirectory } from '../harness/bench.ts';
import { MeasuredService } from '../harness/measured-service.ts';
import { seedFleet } from '../harness/seed.ts';

const MAIN = join(import.meta.dirname, 'idle-service.ts');
const RECORDER = join(import.meta.dirname, '../footprint/record-sample.ts');

/** Runs the work with a service whose loops are off, on the history of `footprint`. Without a sample, it records one in the lab. */
export const withAgedService = async (
  clusters: number,
  { years, sample }: { readonly years: number; readonly sample: string },
  work: (service: MeasuredService) => Promise<void>,
): Promise<void> => {
  const file = resolve(sample || `${RESULTS}/footprint.sample`);
  mkdirSync(RESULTS, { recursive: true });
  if (!existsSync(file)) execFileSync(process.execPath, [...process.execArgv, RECORDER, file], { stdio: 'inherit' });
  using directory = temporaryDirectory();
  using _ = await seedFleet(directory.path, clusters);
  ageDatabase(directory.path, readSample(file), years);
  await using service = await MeasuredService.start({ dataDirectory: directory.path, env: NIGHTLY, main: MAIN });
  await work(service);
};
