import { Option, type Command } from 'commander';
import type { NewJob } from '../../../client/umpire.ts';
import { action } from '../command.ts';
import { EXIT, Stop, worstOf, type ExitCode } from '../exit.ts';
import { find } from '../find.ts';
import { jobCommand, runSimpleJob, withQnetdFlag } from '../jobs/job-command.ts';
import { completeJob, runJob, type JobFlags } from '../jobs/run-job.ts';
import type { Session } from '../session.ts';

interface RotateFlags extends JobFlags {
  readonly customer?: string;
  readonly outdated?: boolean;
}

/** A refusal concerns only this qnetd. @throws Stop if the job fails, because the new program may fail for the others too */
const rotateUnlessRefused = async (session: Session, name: string, request: NewJob): Promise<ExitCode> => {
  try {
    await completeJob(session, name, request, 'Restart it?');
    return EXIT.yes;
  } catch (thrown) {
    if (!(thrown instanceof Stop) || thrown.code !== 'refused') throw thrown;
    session.terminal.say(thrown.message);
    return EXIT.no;
  }
};

/** A rotation is the job that restarts a qnetd, and it first checks each of its clusters. */
const rotateOutdated = async (session: Session, name: string, flags: RotateFlags): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const { id: arbiterId } = await find(session, name, 'arbiter');
  const [arbiter, { arbiters }] = await Promise.all([umpire.arbiters.get(arbiterId), umpire.fleet.summary()]);
  const ids = arbiters?.outdated.find((one) => one.arbiterId === arbiterId)?.instanceIds ?? [];
  const results: ExitCode[] = [];
  for (const { customerId, port } of arbiter.instances.filter(({ id }) => ids.includes(id))) {
    const label = `${arbiter.name}:${port}`;
    const request: NewJob = { kind: 'rotate', arbiterId, options: { customerId: customerId ?? undefined } };
    results.push(
      await (flags.plan ? runJob(session, label, request, flags) : rotateUnlessRefused(session, label, request)),
    );
  }
  const restarted = results.filter((result) => result === EXIT.yes).length;
  if (ids.length === 0)
    terminal.done(`No qnetd on ${arbiter.name} is known to run an old program.`, { restarted, refused: 0 });
  else if (!flags.plan)
    terminal.done(`Restarted ${restarted} of ${ids.length}.`, { restarted, refused: ids.length - restarted });
  return worstOf(results);
};

export const addRotate = (program: Command): void => {
  withQnetdFlag(jobCommand(program, 'rotate <name>', 'replace the certificates of a cluster, or of a qnetd'))
    .addOption(
      new Option(
        '--outdated',
        'each qnetd of this arbiter that still runs the old program, which restarts it',
      ).conflicts(['customer', 'detach', 'option']),
    )
    .action(
      action((session, name: string, flags: RotateFlags) =>
        flags.outdated
          ? rotateOutdated(session, name, flags)
          : runSimpleJob('rotate', 'cluster', 'arbiter')(session, name, flags),
      ),
    );
};
