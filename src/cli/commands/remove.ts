import type { Command } from 'commander';
import { action } from '../command.ts';
import { find } from '../find.ts';
import { fullName } from '../terminal/text.ts';
import type { Session } from '../session.ts';
import { findingsText } from '../terminal/terminal.ts';

const remove = async (session: Session, name: string, { keepKey }: { keepKey?: boolean }): Promise<void> => {
  const { umpire, terminal } = session;
  const cluster = await find(session, name, 'cluster');
  // Nobody should be asked about what would be refused.
  await umpire.clusters.remove(cluster.id, { keepKey, dryRun: true });
  await session.confirm(
    `Delete ${fullName(cluster)}${keepKey ? '' : ", and remove Umpire's SSH key and any tunnel from its nodes"}?`,
  );
  const removal = await umpire.clusters.remove(cluster.id, { keepKey });
  const left = findingsText(removal.findings) || 'Umpire can no longer log in to its nodes.';
  terminal.done(`Deleted ${fullName(cluster)}.\n${left}`, removal);
};

export const addRemove = (program: Command): void => {
  program
    .command('remove <cluster>')
    .description("delete an off-boarded cluster, and remove Umpire's SSH key and any tunnel from its nodes")
    .option('--keep-key', 'change no node')
    .action(action(remove));
};
