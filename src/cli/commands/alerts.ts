import type { Command } from 'commander';
import type { Alert, AlertChange } from '../../../client/umpire.ts';
import { action, collect, milliseconds } from '../command.ts';
import { EXIT, Stop, wrongUsage, yesIf } from '../exit.ts';
import { find, fullName, subjectOf } from '../find.ts';
import { referenceIn } from '../onboarding/records.ts';
import type { Session } from '../session.ts';
import { age, counted, duration } from '../terminal/text.ts';
import { takerOf } from './status.ts';

const SEVERITIES: readonly Alert['severity'][] = ['critical', 'error', 'warning', 'info'];

const list = async (session: Session, name: string | undefined) => {
  const subject = name === undefined ? {} : subjectOf(await find(session, name, 'cluster', 'arbiter', 'customer'));
  const open = await collect(session.umpire.alerts.all({ ...subject, state: 'open', limit: 500 }));
  const items = open.toSorted((a, b) => SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity));
  const isMuted = ({ mutedUntil }: Alert): boolean => Date.parse(mutedUntil ?? '') > Date.now();
  session.terminal.show({
    json: { items },
    rows: items,
    columns: {
      severity: ({ severity }) => severity,
      name: ({ clusterName, arbiterName }) => clusterName ?? arbiterName,
      customer: ({ customerName }) => customerName,
      since: ({ since }) => (session.terminal.format === 'csv' ? since : age(since)),
      taken: (alert) => [takerOf(alert), alert.ticket?.id, isMuted(alert) && 'muted'].filter(Boolean).join(', '),
      what: ({ summary }) => summary,
    },
    none: 'No alert is open.',
  });
  return yesIf(items.length === 0);
};

/** Changes all open alerts of a cluster, or those of an arbiter itself. */
const change = async (session: Session, name: string, body: AlertChange, done: string): Promise<void> => {
  const { alerts } = session.umpire;
  const hit = await find(session, name, 'cluster', 'arbiter');
  const open = (await collect(alerts.all({ ...subjectOf(hit), state: 'open' }))).filter(
    ({ clusterId }) => hit.type === 'cluster' || clusterId === null,
  );
  if (open.length === 0) throw new Stop(EXIT.no, 'no_alert', `${fullName(hit)} has no open alert.`);
  // The service changes an open alert all the time, and none of those changes conflicts with this one.
  const items = await Promise.all(open.map((alert) => alerts.update(alert, body, { ifMatch: '*' })));
  session.terminal.done(`${fullName(hit)}: ${counted(items.length, 'alert')} ${done}.`, { items });
};

const noteOf = (words: readonly string[]): string | undefined => words.join(' ') || undefined;

const mute = (session: Session, name: string, time: string, words: string[]): Promise<void> => {
  if (time === 'off') return change(session, name, { mutedUntil: null }, 'no longer muted');
  if (!/^\d/.test(time)) throw wrongUsage('Give a duration such as 2h, or "off".');
  const ms = milliseconds(time);
  return change(
    session,
    name,
    { mutedUntil: new Date(Date.now() + ms).toISOString(), note: noteOf(words) },
    `muted for ${duration(ms)}`,
  );
};

export const addAlerts = (program: Command): void => {
  program
    .command('alerts [name]')
    .summary('the open alerts')
    .description('Lists the open alerts. Exits with 1 if there are any.')
    .action(action(list));
  program
    .command('take <name> [note...]')
    .description('say that you are working on its alerts')
    .option('--give-back', 'say that you no longer are')
    .action(
      action((session, name: string, words: string[], { giveBack }: { giveBack?: boolean }) =>
        change(session, name, { taken: !giveBack, note: noteOf(words) }, giveBack ? 'given back' : 'taken'),
      ),
    );
  program
    .command('ticket <name> <system:id>')
    .description('link its alerts to a ticket')
    .action(
      action((session, name: string, ticket: string) =>
        change(session, name, { ticket: referenceIn(ticket) }, `linked to ${ticket}`),
      ),
    );
  program
    .command('mute <name> <duration> [reason...]')
    .description('send no updates about its open alerts for a while, or "off"')
    .action(action(mute));
};
