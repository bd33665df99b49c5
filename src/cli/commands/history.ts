import type { Command } from 'commander';
import type { Incident } from '../../../client/umpire.ts';
import { action, milliseconds } from '../command.ts';
import { find, subjectOf } from '../find.ts';
import type { Session } from '../session.ts';
import { subjectText } from '../terminal/incidents.ts';
import { duration } from '../terminal/text.ts';

const MOST_INCIDENTS = 50;

const lengthOf = ({ since, clearedAt, resolvedAt, resolution }: Incident): string => {
  const end = resolution === 'merged' ? resolvedAt : (clearedAt ?? resolvedAt);
  if (end === null) return 'not over';
  return `${duration(Date.parse(end) - Date.parse(since))}${resolution === 'merged' ? ', then continued' : ''}`;
};

const COLUMNS = {
  name: subjectText,
  since: ({ since }: Incident) => `${since.slice(0, 19)}Z`,
  lasted: lengthOf,
  message: ({ notified, state }: Incident) => (notified ? 'sent' : state === 'open' ? 'not yet' : 'none'),
  what: ({ diagnosis }: Incident) => diagnosis.what,
};

const show = async (session: Session, name: string | undefined, { since }: { since?: number }): Promise<void> => {
  const subject = name === undefined ? {} : subjectOf(await find(session, name, 'cluster', 'arbiter', 'customer'));
  const items: Incident[] = [];
  const limit = since === undefined ? MOST_INCIDENTS : 500;
  for await (const incident of session.umpire.incidents.all({ ...subject, limit })) {
    if (since !== undefined && Date.parse(incident.openedAt) < Date.now() - since) break;
    items.push(incident);
    if (since === undefined && items.length === MOST_INCIDENTS) break;
  }
  items.reverse();
  session.terminal.show({ json: { items }, rows: items, columns: COLUMNS, none: 'There was no incident.' });
};

export const addHistory = (program: Command): void => {
  program
    .command('history [name]')
    .summary('past incidents, including those that sent no message')
    .description(
      `Lists the latest ${MOST_INCIDENTS} incidents of a cluster, an arbiter, a customer or the fleet, oldest first.`,
    )
    .option('--since <duration>', 'all that were opened in this last period, such as 7d', milliseconds)
    .action(action(show));
};
