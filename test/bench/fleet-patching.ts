import { readFileSync } from 'node:fs';
import { User } from '../cli/user.ts';
import { until } from '../lab/waiting.ts';
import { optionsOf, PATIENTLY, record, secondsOf, secondsSince, temporaryDirectory } from './harness/bench.ts';
import { MeasuredService, processorMsIn, processorMsOf } from './harness/measured-service.ts';
import { seedFleet } from './harness/seed.ts';

/*
 * What `umpire patch` costs for a whole fleet, without the operator's command and the reboots. The simulated hosts are not Proxmox VE, and
 * answer at once. With `--patched`, only that many clusters of each fleet are patched, which shows what grows with the fleet.
 */
const options = optionsOf({ clusters: [10, 100], patched: Infinity });

const COMMANDS = [['--plan'], ['--yes', '--no-reboot', '--at-once', '10', '--', 'true']];

const commandsMs = (): number => processorMsIn(readFileSync('/proc/self/stat', 'utf8')).children;

const measure = async (service: MeasuredService, clusters: number, names: string[], args: string[]): Promise<void> => {
  using user = new User({ UMPIRE_URL: service.client.url, UMPIRE_TOKEN: service.client.token });
  const before = { at: Date.now(), service: processorMsOf(service.pid), command: commandsMs() };
  const { exitCode, out } = await user.run('patch', ...names, ...args);
  const serviceS = secondsOf(processorMsOf(service.pid) - before.service);
  const commandS = secondsOf(commandsMs() - before.command);
  record(
    { clusters, patched: names.length, command: args.join(' '), seconds: secondsSince(before.at), serviceS, commandS },
    [exitCode !== 0 && `it has failed: ${out}`, ...service.logged('error')],
  );
};

for (const clusters of options.clusters) {
  using directory = temporaryDirectory();
  using fleet = await seedFleet(directory.path, clusters, { clustersOfCustomer: 1 });
  await using service = await MeasuredService.start({ dataDirectory: directory.path });
  const allAreOk = (): boolean => service.count("vote_states WHERE state = 'ok'") === clusters;
  await until('every node was read', () => fleet.readings >= 2 * clusters && allAreOk(), PATIENTLY);
  const names = fleet.clusters.slice(0, options.patched).map(({ name }) => name);
  for (const args of COMMANDS) await measure(service, clusters, names, args);
}
