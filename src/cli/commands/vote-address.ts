import type { Command } from 'commander';
import { action } from '../command.ts';
import { find } from '../find.ts';
import type { Session } from '../session.ts';

const voteAddress = async (session: Session, name: string, wanted: string | undefined): Promise<void> => {
  const { umpire, terminal } = session;
  const before = await umpire.arbiters.get((await find(session, name, 'arbiter')).id);
  if (wanted === undefined) return terminal.done(before.voteAddress ?? before.address, before);
  const after = await umpire.arbiters.update(before, { voteAddress: wanted === before.address ? null : wanted });
  for (const { message } of after.findings) terminal.say(message);
  terminal.done(`The vote address of ${after.name} is ${after.voteAddress ?? after.address}.`, after);
};

export const addVoteAddress = (program: Command): void => {
  program
    .command('vote-address <arbiter> [address]')
    .description('show or change the address that nodes dial for their vote')
    .action(action(voteAddress));
};
