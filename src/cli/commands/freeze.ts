import { setTimeout as pause } from 'node:timers/promises';
import type { Command } from 'commander';
import type { Freeze, Restore, Umpire } from '../../../client/umpire.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { action } from '../command.ts';
import { offerToKeep } from '../keep-suspended.ts';
import { restoreBehind } from '../restore-behind.ts';
import type { Session } from '../session.ts';
import { findingsText } from '../terminal/terminal.ts';

/** Waits until all hosts have been read, because the findings that the user confirms are incomplete before that. */
const comparedRestore = async ({ terminal }: Session, umpire: Umpire, freeze: Freeze): Promise<Restore | null> => {
  let restore = await restoreBehind(umpire, freeze);
  if (restore?.comparedAt === null) terminal.say('Waiting until the hosts have been compared with the backup…');
  while (restore?.comparedAt === null) {
    await pause(SECOND_MS);
    restore = await umpire.restore.get();
  }
  return restore;
};

/** After a restore, the release is the agreement to what was found on the hosts. */
export const releaseFreeze = async (session: Session, umpire: Umpire, freeze: Freeze): Promise<void> => {
  const restore = await comparedRestore(session, umpire, freeze);
  if (!restore) return umpire.freeze.release();
  const details = { label: 'all details', text: findingsText([...restore.adopted, ...restore.unresolved]) };
  // A service of version 1.1 or older sends no summary, and suspends nothing.
  if (!restore.summary) {
    session.terminal.say(details.text);
    await session.confirm('A backup was restored. Allow jobs again?');
    return umpire.freeze.release();
  }
  const { paragraphs, findings, recommendation } = restore.summary;
  session.terminal.say([...paragraphs, findingsText(findings)].filter(Boolean).join('\n\n'));
  if (!session.flags.yes) session.terminal.say(`\n${recommendation}`);
  await session.confirm('Allow jobs again?', details);
  await umpire.freeze.release();
  await offerToKeep(session, umpire);
};

export const addFreeze = (program: Command): void => {
  program
    .command('freeze <reason...>')
    .description('stop all jobs at once; the votes continue')
    .action(
      action(async ({ umpire, terminal }, words: string[]) => {
        const freeze = await umpire.freeze.set({ reason: words.join(' ') });
        terminal.done(`Change freeze: ${freeze.reason ?? ''}\nTo continue: umpire unfreeze`, freeze);
      }),
    );
  program
    .command('unfreeze')
    .description('allow jobs again')
    .action(
      action(async (session) => {
        const { umpire, terminal } = session;
        const freeze = await umpire.freeze.get();
        if (!freeze.frozen) return terminal.done('There is no change freeze.', freeze);
        await releaseFreeze(session, umpire, freeze);
        terminal.done(
          'Jobs are allowed again. If the change freeze has stopped any, "umpire jobs --state frozen" says how to end each.',
          await umpire.freeze.get(),
        );
      }),
    );
};
