import { Option, type Command } from 'commander';
import type { Incident } from '../../../client/umpire.ts';
import { action } from '../command.ts';
import { yesIf, type ExitCode } from '../exit.ts';
import { subjectIn } from '../find.ts';
import type { Session } from '../session.ts';
import { handlingOf, subjectText } from '../terminal/incidents.ts';
import type { Columns } from '../terminal/terminal.ts';
import { age } from '../terminal/text.ts';

const MOST_RESOLVED = 50;

interface Flags {
  readonly state: Incident['state'];
  readonly customer?: string;
}

const COLUMNS: Columns<Incident> = {
  id: ({ id }) => id,
  name: subjectText,
  severity: ({ severity }) => severity,
  since: ({ since }) => since,
  taken: handlingOf,
  what: ({ diagnosis, clearedAt }) => (clearedAt === null ? diagnosis.what : `Resolved: ${diagnosis.what}`),
};

const list = async (session: Session, name: string | undefined, { state, customer }: Flags): Promise<ExitCode> => {
  const { incidents } = session.umpire;
  const query = { ...(await subjectIn(session, name, customer)), state };
  const items =
    state === 'open'
      ? await Array.fromAsync(incidents.all({ ...query, limit: 500 }))
      : (await incidents.list({ ...query, limit: MOST_RESOLVED })).items;
  session.terminal.list(items, {
    columns: COLUMNS,
    forPeople: { since: ({ since }) => age(since) },
    none: `No incident is ${state}.`,
  });
  return yesIf(state === 'resolved' || items.every(({ clearedAt }) => clearedAt !== null));
};

export const addIncidents = (program: Command): void => {
  program
    .command('incidents [name]')
    .summary('the open incidents')
    .description(
      'Lists the open incidents of a cluster, an arbiter, a customer or the fleet, newest first. Exits with 1 while the cause of one lasts. "umpire history ID" shows the timeline of one.',
    )
    .addOption(
      new Option('--state <state>', `with "resolved", the latest ${MOST_RESOLVED} that are`)
        .choices(['open', 'resolved'])
        .default('open'),
    )
    .option('--customer <name>', 'only those that affect this customer')
    .action(action(list));
};
