import type { Command } from 'commander';
import { action } from '../command.ts';
import { find } from '../find.ts';
import type { Session } from '../session.ts';
import { oneLine } from '../terminal/text.ts';

const statusPage = async (session: Session, text: string, { off }: { off?: boolean }): Promise<void> => {
  const { umpire, terminal } = session;
  const { id, name } = await find(session, text, 'customer');
  const isShared = (await umpire.customers.statusPage(id)).sharedAt !== null;
  if (isShared) await session.confirm(`The present links of ${oneLine(name)} will stop working. Continue?`);
  if (off) {
    if (isShared) await umpire.customers.withdrawStatus(id, { ifMatch: '*' });
    return terminal.done(`${oneLine(name)} has no status page now.`, { customerId: id });
  }
  const links = await umpire.customers.shareStatus(id);
  terminal.say(`Anyone with these links sees the clusters of ${oneLine(name)}. They are shown only now.`);
  terminal.done(`Page:  ${links.pageUrl}\nBadge: ${links.badgeUrl}`, links);
};

export const addStatusPage = (program: Command): void => {
  program
    .command('status-page <customer>')
    .summary('give a customer a link to the state of its clusters')
    .description("Prints new links to a customer's status page and its badge. Earlier links stop working.")
    .option('--off', 'end the links, and make no new ones')
    .action(action(statusPage));
};
