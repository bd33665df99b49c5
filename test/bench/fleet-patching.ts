import { readFileSync } from 'node:fs';
import { User } from '../cli/user.ts';
import { done, optionsOf, record, secondsOf, secondsSince, temporaryDirectory } from './harness/bench.ts';
import { processorMsIn, processorMsOf, type MeasuredService } from './harness/measured-service.ts';
import { ReachableFleet } from './harness/reachable-fleet.ts';
import { register, startForJobs } from './harness/register.ts';

/*
 * What `umpire patch` costs for a whole fleet, without the operator's command and the reboots. The simulated hosts are not Proxmox VE, and
 * answer at once.
 */
const options = optionsOf({ clusters: [10, 100] });

const COMMANDS = [['--plan'], ['--yes', '--no-reboot', '--at-once', '10', '--', 'true']];

const commandsMs = (): number => processorMsIn(readFileSync('/proc/self/stat', 'utf8')).children;

const measure = async (service: MeasuredService, names: string[], args: string[]): Promise<void> => {
  using user = new User({ UMPIRE_URL: service.client.url, UMPIRE_TOKEN: service.client.token });
  const before = { at: Date.now(), service: processorMsOf(service.pid), command: commandsMs() };
  const { exitCode, out } = await user.run('patch', ...names, ...args);
  const serviceS = secondsOf(processorMsOf(service.pid) - before.service);
  const commandS = secondsOf(commandsMs() - before.command);
  record({ clusters: names.length, command: args.join(' '), seconds: secondsSince(before.at), serviceS, commandS }, [
    exitCode !== 0 && `it has failed: ${out}`,
    ...service.logged('error'),
  ]);
};

for (const clusters of options.clusters) {
  using directory = temporaryDirectory();
  using fleet = await ReachableFleet.start(1, clusters);
  await using service = await startForJobs(directory.path);
  const { client } = service;
  await register(client, fleet, async ({ arbiterId, customerId, clusterId }) => {
    done(await client.run({ kind: 'prepare-arbiter', arbiterId, options: { customerId } }));
    done(await client.run({ kind: 'onboard', clusterId }));
  });
  const names = fleet.clusters.map(({ name }) => name);
  for (const args of COMMANDS) await measure(service, names, args);
}
