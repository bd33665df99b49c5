import { readFileSync } from 'node:fs';
import { User } from '../cli/user.ts';
import { withAgedService } from './aged/aged-service.ts';
import { optionsOf, record, secondsOf, shown } from './harness/bench.ts';
import { processorMsIn, processorMsOf, type MeasuredService } from './harness/measured-service.ts';

/*
 * What the commands for tools and monitoring cost, in the command and in the service. The history is that of `footprint`, whose
 * `--sample` it takes. No host is read, so every vote is unknown, which is the most work for `status` and `check`.
 */
const options = optionsOf({ clusters: [30, 3_000], years: 1, sample: '' });
const MOST_SECONDS = 3;
const CUSTOMER = ['--customer', 'customer 1'];

const COMMANDS = [
  ['status'],
  ['history'],
  ['history', ...CUSTOMER],
  ['incidents'],
  ['incidents', ...CUSTOMER],
  ['jobs', ...CUSTOMER],
  ['clusters', '--tag', 'none'],
  ['renewals'],
  ['renewals', 'set', ...CUSTOMER, '--hours', 'Saturdays 02:30'],
  ['check'],
  ['check', '--checkmk'],
  ['restart-safe', 'arbiter-0'],
  ['locks'],
  ['audit', '--since', '1d'],
  ['api', 'GET', 'fleet/check'],
  ['api', 'GET', 'fleet/status'],
  ['api', 'GET', 'jobs', 'from=2020-01-01T00:00:00Z', 'to=2020-01-02T00:00:00Z'],
  ['api', 'POST', 'customers', 'name=customer 1'],
  ['remove', ...CUSTOMER, '--plan'],
];

const commandsMs = (): number => processorMsIn(readFileSync('/proc/self/stat', 'utf8')).children;

const measure = async (service: MeasuredService, user: User, clusters: number, args: string[]): Promise<void> => {
  await service.ask();
  const before = { service: processorMsOf(service.pid), command: commandsMs() };
  const { out, err } = await user.run(...args);
  const serviceS = secondsOf(processorMsOf(service.pid) - before.service);
  const commandS = secondsOf(commandsMs() - before.command);
  const blockMs = shown(await service.ask<number>());
  record({ clusters, command: args.join(' '), kb: shown(out.length / 1000), serviceS, commandS, blockMs }, [
    /error: unknown|internal error/i.test(err) && `it has failed: ${err}`,
    serviceS + commandS > MOST_SECONDS && `it takes over ${MOST_SECONDS} s`,
  ]);
};

for (const clusters of options.clusters)
  await withAgedService(clusters, options, async (service) => {
    using user = new User({ UMPIRE_URL: service.client.url, UMPIRE_TOKEN: service.client.token });
    for (const args of COMMANDS) await measure(service, user, clusters, args);
  });
