import { dirname } from 'node:path';
import { Option, type Command } from 'commander';
import { stringify } from 'yaml';
import {
  UmpireError,
  type AppliedFleet,
  type Finding,
  type FleetChange,
  type FleetToApply,
} from '../../../client/umpire.ts';
import { action } from '../command.ts';
import { EXIT, worstOf, yesIf, type ExitCode } from '../exit.ts';
import { FleetFile } from '../fleet/read-fleet.ts';
import { Trust } from '../hosts/trust.ts';
import { runJob } from '../jobs/run-job.ts';
import { GiveVotes, type OnboardFlags } from '../onboarding/give-votes.ts';
import { textOfFile } from '../read-input.ts';
import { Session } from '../session.ts';
import { counted, fullName, oneLine } from '../terminal/text.ts';
import { withOnboardFlags } from './onboard.ts';

type ApplyFlags = OnboardFlags & { exitCode?: boolean };

const runJobs = async (session: Session, changes: readonly FleetChange[], flags: OnboardFlags): Promise<ExitCode> => {
  const { clusters, jobs } = session.umpire;
  const toOnboard = changes.flatMap((change) => change.jobs?.filter((job) => job.kind === 'onboard') ?? []);
  const waiting = await Array.fromAsync(toOnboard, ({ clusterId }) => clusters.get(clusterId));
  // It starts the missing qnetds itself, after it has checked the hosts.
  const votes = await new GiveVotes(session, new Trust(session, { ssh: false }), flags).to(waiting, true);
  const exitCodes = [votes.exitCode];
  const moves = changes.filter((change) => change.jobs?.some(({ kind }) => kind === 'reconcile'));
  for (const job of moves.flatMap((change) => change.jobs ?? [])) {
    if (job.kind === 'prepare-arbiter') await jobs.run(job);
    else exitCodes.push(await runJob(session, fullName(await clusters.get(job.clusterId)), job, flags));
  }
  return worstOf(exitCodes);
};

const remarkOf = ({ code, message, params }: Finding): string =>
  code === 'fleet_secret_hidden'
    ? `${message} To get one: umpire api POST /v1/webhooks/${String(params['webhookId'])}/rotate-secret`
    : message;

/** A function that sends the file, and says once what the service remarks on it. */
const senderOf = ({ umpire, terminal }: Session, file: FleetFile) => {
  const said = new Set<string>();
  const say = (findings: readonly Finding[]): void => {
    for (const text of findings.filter(({ severity }) => severity === 'info').map(remarkOf))
      if (said.size < said.add(text).size) terminal.say(text);
  };
  return async (request: Omit<FleetToApply, 'fleet'>): Promise<AppliedFleet> => {
    const answer = await umpire.fleet.apply({ fleet: file.fleet, ...request }).catch((thrown: unknown) => {
      // With 400, every finding is printed anyway.
      if (thrown instanceof UmpireError && thrown.status !== 400) say(thrown.findings);
      throw file.explained(thrown);
    });
    say(answer.findings);
    return answer;
  };
};

const apply = async (
  session: Session,
  path: string,
  { exitCode: showsDrift, ...flags }: ApplyFlags,
): Promise<ExitCode> => {
  const { terminal } = session;
  const file = new FleetFile(textOfFile(path), dirname(path));
  const send = senderOf(session, file);
  const { changes, outline } = await send({ dryRun: true });
  // The service has not checked these keys yet.
  if (file.readKeysFor(changes)) await send({ dryRun: true });
  const text = outline.map(oneLine).join('\n');
  if (changes.length === 0 || flags.plan)
    return terminal.conclude(text || 'Nothing to change.', { changes }, yesIf(changes.length === 0 || !showsDrift));
  terminal.say(text);
  const hasJobs = changes.some((change) => change.action === 'job');
  await session.confirm(
    `Apply ${counted(changes.length, 'change')}?${hasJobs ? ' This starts any missing qnetd. You will see each plan before a cluster is changed.' : ''}`,
  );
  let applied = await send({ confirmed: outline });
  while (applied.remaining > 0) {
    terminal.say(`${counted(applied.remaining, 'change')} to go.`);
    applied = await send({ confirmed: outline });
  }
  // The jobs must not each print a JSON document of their own.
  const withoutJson = new Session({ ...session.flags, json: false, quiet: terminal.format !== 'text' });
  const exitCode = await runJobs(withoutJson, applied.changes, flags);
  if (exitCode === EXIT.yes) return terminal.conclude(`Applied ${counted(changes.length, 'change')}.`, { changes });
  return terminal.conclude('The records are up to date, but not every job is done.', { changes }, exitCode);
};

const exportFleet = async ({ umpire, terminal }: Session): Promise<void> => {
  const fleet = await umpire.fleet.export();
  if (terminal.format === 'json') terminal.json(fleet);
  else process.stdout.write(stringify(fleet, { lineWidth: 0, aliasDuplicateObjects: false }));
};

export const addFleet = (program: Command): void => {
  withOnboardFlags(program.command('apply <file>'))
    .summary('make the fleet match a YAML file')
    .description(
      "Shows how Umpire's records differ from a YAML file, and applies that. It never off-boards anything, and deletes only the schedules that the file replaces.",
    )
    .addOption(new Option('--exit-code', 'like --plan, but exit with 1 if anything differs').implies({ plan: true }))
    .action(action(apply));
  program.command('export').description('print the fleet as such a file').action(action(exportFleet));
};
