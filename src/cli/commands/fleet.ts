import { dirname } from 'node:path';
import type { Command } from 'commander';
import { stringify } from 'yaml';
import { action } from '../command.ts';
import { EXIT, worstOf, type ExitCode } from '../exit.ts';
import { compareFleet } from '../fleet/compare-fleet.ts';
import { Comparison } from '../fleet/comparison.ts';
import { exportFleet } from '../fleet/export-fleet.ts';
import { readFleet } from '../fleet/fleet-file.ts';
import { readFleetState } from '../fleet/fleet-state.ts';
import { textOfFile } from '../hosts/fingerprints.ts';
import { Trust } from '../hosts/trust.ts';
import { runJob } from '../jobs/run-job.ts';
import { GiveVotes, type OnboardFlags } from '../onboarding/give-votes.ts';
import { Session } from '../session.ts';
import { counted, fullName, oneLine } from '../terminal/text.ts';
import { withOnboardFlags } from './onboard.ts';

const SIGNS = { add: '+', change: '~', job: '!' };

const runJobs = async (session: Session, { toOnboard, toMove }: Comparison, flags: OnboardFlags): Promise<ExitCode> => {
  const clusters = await Promise.all(toOnboard.map(({ id }) => session.umpire.clusters.get(id)));
  const exitCodes = [
    (await new GiveVotes(session, new Trust(session, { ssh: false }), flags).to(clusters, true)).exitCode,
  ];
  for (const { cluster, arbiter } of toMove) {
    const { instances } = await session.umpire.arbiters.get(arbiter.id);
    const { customerId } = cluster;
    if (!instances.some((one) => one.state === 'prepared' && (one.customerId ?? customerId) === customerId))
      await session.umpire.jobs.run({
        kind: 'prepare-arbiter',
        arbiterId: arbiter.id,
        options: instances.some((one) => one.customerId === null) ? {} : { customerId },
      });
    exitCodes.push(
      await runJob(
        session,
        fullName(cluster),
        { kind: 'reconcile', clusterId: cluster.id, options: { toArbiterId: arbiter.id } },
        flags,
      ),
    );
  }
  return worstOf(exitCodes);
};

const apply = async (session: Session, file: string, flags: OnboardFlags): Promise<ExitCode> => {
  const { terminal } = session;
  const fleet = readFleet(textOfFile(file));
  const comparison = compareFleet(new Comparison(session, await readFleetState(session.umpire), dirname(file)), fleet);
  const { changes } = comparison;
  const text = changes
    .map(({ action: kind, what, details }) => oneLine(`${SIGNS[kind]} ${what}${details ? `: ${details}` : ''}`))
    .join('\n');
  if (changes.length === 0 || flags.plan) {
    terminal.done(text || 'Nothing to change.', { changes });
    return EXIT.yes;
  }
  terminal.say(text);
  const hasJobs = changes.some((change) => change.action === 'job');
  await session.confirm(
    `Apply ${counted(changes.length, 'change')}?${hasJobs ? ' This starts any missing qnetd. You will see each plan before a cluster is changed.' : ''}`,
  );
  for (const { what, apply: change } of changes)
    await change?.().catch((thrown: unknown) => {
      terminal.say(`Failed: ${what}. The changes above it were made.`);
      throw thrown;
    });
  // The jobs must not each print a JSON document of their own.
  const exitCode = await runJobs(
    new Session({ ...session.flags, json: false, quiet: terminal.format !== 'text' }),
    comparison,
    flags,
  );
  terminal.done(
    exitCode === EXIT.yes
      ? `Applied ${counted(changes.length, 'change')}.`
      : 'The records are up to date, but not every job is done.',
    { changes },
  );
  return exitCode;
};

export const addFleet = (program: Command): void => {
  withOnboardFlags(program.command('apply <file>'))
    .summary('make the fleet match a YAML file')
    .description(
      "Shows how Umpire's records differ from a YAML file, and applies that. It never deletes or off-boards anything.",
    )
    .action(action(apply));
  program
    .command('export')
    .description('print the fleet as such a file')
    .action(
      action(async ({ umpire, terminal }) => {
        const fleet = exportFleet(await readFleetState(umpire));
        if (terminal.format === 'json') terminal.json(fleet);
        else process.stdout.write(stringify(fleet, { lineWidth: 0, aliasDuplicateObjects: false }));
      }),
    );
};
