import type { Command } from 'commander';
import type { NewJob } from '../../../client/umpire.ts';
import { action } from '../command.ts';
import type { ExitCode } from '../exit.ts';
import { find, idOf, subjectOf } from '../find.ts';
import type { Session } from '../session.ts';
import { fullName } from '../terminal/text.ts';
import { runJob, withJobFlags, type JobFlags } from './run-job.ts';

/** Adds a command that is one job. */
export const jobCommand = (parent: Command, usage: string, description: string): Command =>
  withJobFlags(parent.command(usage).description(description));

export const withQnetdFlag = (command: Command): Command =>
  command.option('--customer <name>', 'whose qnetd is meant; required unless the arbiter has a shared one');

/** Runs a job that takes no option but the customer whose qnetd is meant. */
export const runSimpleJob =
  (kind: NewJob['kind'], ...about: ('cluster' | 'arbiter')[]) =>
  async (session: Session, name: string, flags: JobFlags & { customer?: string }): Promise<ExitCode> => {
    const hit = await find(session, name, ...about);
    const options = { customerId: await idOf(session, flags.customer, 'customer') };
    return runJob(session, fullName(hit), { kind, ...subjectOf(hit), options } as NewJob, flags);
  };

export const simpleJob = (...job: Parameters<typeof runSimpleJob>) => action(runSimpleJob(...job));
