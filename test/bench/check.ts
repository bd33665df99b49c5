import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Relay } from '../cli/relay.ts';
import type { JobView } from '../e2e/client.ts';
import { Inventory } from '../e2e/inventory.ts';
import { Service, TOKEN } from '../e2e/service.ts';
import { quantile } from '../e2e/vote-gaps.ts';
import { Lab } from '../lab/lab.ts';
import { done, inLab } from './vote-times/watched-rounds.ts';

/*
 * What `umpire check NAME` costs a monitoring system: its requests, and its processor time against that of an empty Node. It is started
 * as `umpire install` sets it up, and signs in by variables and by a stored context. `umpire status` is compared with `umpire --version`.
 */
const COMMAND = join(import.meta.dirname, '../../dist/umpire.cjs');
const CLUSTER = 'one';
const ROUNDS = 31;
const MOST_RATIO = 1.5;
const RESULT = 'bench-results/check.json';

type Env = Readonly<Record<string, string>>;

const run = promisify(execFile);

/** @throws unless it exits with 0 */
const processorMs = async (argv: readonly string[], env: Env): Promise<number> => {
  const line = 'TIMEFORMAT="%3U %3S"; time "$@"';
  const { stderr } = await run('/bin/bash', ['--norc', '-c', line, 'bash', ...argv], { env });
  const [user = NaN, system = NaN] = stderr.split(' ').map(Number);
  return Math.round((user + system) * 1000);
};

const compare = async (serviceUrl: string, home: string): Promise<void> => {
  await using relay = await Relay.to(serviceUrl);
  const { url, paths } = relay;
  const launcher = join(home, 'launcher');
  const empty = join(home, 'empty.cjs');
  writeFileSync(launcher, `#!/bin/sh\nexec ${process.execPath} ${COMMAND} "$@"\n`, { mode: 0o755 });
  writeFileSync(empty, '');
  mkdirSync(join(home, 'umpire'));
  const contexts = { current: 'lab', contexts: { lab: { url, token: TOKEN } } };
  writeFileSync(join(home, 'umpire/config.json'), JSON.stringify(contexts));

  const check = [launcher, 'check', CLUSTER];
  const rounds: Record<'empty' | 'variables' | 'context' | 'version' | 'status', number>[] = [];
  // In turns, so that the load of the machine affects all alike.
  while (rounds.length < ROUNDS)
    rounds.push({
      empty: await processorMs([process.execPath, empty], {}),
      variables: await processorMs(check, { HOME: home, UMPIRE_URL: url, UMPIRE_TOKEN: TOKEN }),
      context: await processorMs([...check, '-t', '60'], { XDG_CONFIG_HOME: home }),
      version: await processorMs([launcher, '--version'], { HOME: home }),
      status: await processorMs([launcher, 'status'], { HOME: home, UMPIRE_URL: serviceUrl, UMPIRE_TOKEN: TOKEN }),
    });

  const median = (of: (round: (typeof rounds)[number]) => number): number =>
    Number(quantile(rounds.map(of), 0.5).toFixed(2));
  const result = {
    emptyMs: median((round) => round.empty),
    withVariables: median((round) => round.variables / round.empty),
    withContext: median((round) => round.context / round.empty),
    statusToVersion: median((round) => round.status / round.version),
    requests: paths.length / (2 * ROUNDS),
  };
  const text = `${JSON.stringify(result, null, 2)}\n`;
  process.stdout.write(text);
  mkdirSync('bench-results', { recursive: true });
  writeFileSync(RESULT, text);
  if (Math.max(result.withVariables, result.withContext, result.statusToVersion) > MOST_RATIO || result.requests > 1)
    process.exitCode = 1;
};

const measure = async (): Promise<void> => {
  const lab = await Lab.attach();
  const service = await Service.start();
  const home = mkdtempSync(join(tmpdir(), 'umpire-check-'));
  try {
    const inventory = await Inventory.begin(service.client, lab);
    done(await inventory.prepareArbiter());
    const clusterId = await inventory.register(CLUSTER);
    const { id } = await service.client.post<JobView>('/v1/jobs', { kind: 'onboard', clusterId });
    done(await service.client.jobEnd(id));
    await compare(service.client.url, home);
  } finally {
    rmSync(home, { recursive: true });
    await service.stop();
  }
};

await inLab([`${CLUSTER}:2`], import.meta.filename, measure);
