import { setTimeout as pause } from 'node:timers/promises';
import type { Command } from 'commander';
import type { Freeze, Restore, Umpire } from '../../../client/umpire.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { action } from '../command.ts';
import { restoreBehind } from '../requests.ts';
import type { Session } from '../session.ts';
import { findingsText } from '../terminal/terminal.ts';
import { offerToKeep } from './suspended.ts';

type ComparedRestore = Restore & { readonly summary: NonNullable<Restore['summary']> };

/** Waits until all hosts have been read, because there is no summary for the user to confirm before that. */
const compared = async ({ terminal }: Session, umpire: Umpire, begun: Restore): Promise<ComparedRestore> => {
  let restore = begun;
  if (restore.summary === null) terminal.say('Waiting until the hosts have been compared with the backup…');
  while (restore.summary === null) {
    await pause(SECOND_MS);
    restore = await umpire.restore.get();
  }
  return { ...restore, summary: restore.summary };
};

/** After a restore, the release is the agreement to what was found on the hosts. */
export const releaseFreeze = async (session: Session, umpire: Umpire, freeze: Freeze): Promise<void> => {
  const begun = await restoreBehind(umpire, freeze);
  if (!begun) return umpire.freeze.release();
  const restore = await compared(session, umpire, begun);
  const details = { label: 'all details', text: findingsText([...restore.adopted, ...restore.unresolved]) };
  const { paragraphs, findings, recommendation } = restore.summary;
  session.terminal.say([...paragraphs, findingsText(findings)].filter(Boolean).join('\n\n'));
  if (!session.flags.yes) session.terminal.say(`\n${recommendation}`);
  await session.confirm('Allow jobs again?', details);
  await umpire.freeze.release();
  await offerToKeep(session, umpire);
};

const beginFreeze = async ({ umpire, terminal }: Session, words: string[]): Promise<void> => {
  const freeze = await umpire.freeze.set({ reason: words.join(' ') });
  terminal.done(`Change freeze: ${freeze.reason ?? ''}\nTo continue: umpire unfreeze`, freeze);
};

const unfreeze = async (session: Session): Promise<void> => {
  const { umpire, terminal } = session;
  const freeze = await umpire.freeze.get();
  if (!freeze.frozen) return terminal.done('There is no change freeze.', freeze);
  await releaseFreeze(session, umpire, freeze);
  terminal.done(
    'Jobs are allowed again. If the change freeze has stopped any, "umpire jobs --state frozen" says how to end each.',
    await umpire.freeze.get(),
  );
};

export const addFreeze = (program: Command): void => {
  program
    .command('freeze <reason...>')
    .description('stop all jobs at once; the votes continue')
    .action(action(beginFreeze));
  program.command('unfreeze').description('allow jobs again').action(action(unfreeze));
};
