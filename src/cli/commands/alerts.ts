import type { Command } from 'commander';
import type { Alert, AlertChange, Incident } from '../../../client/umpire.ts';
import { action, collect, milliseconds } from '../command.ts';
import { EXIT, Stop, wrongUsage, yesIf } from '../exit.ts';
import { find, fullName, subjectOf } from '../find.ts';
import { referenceIn } from '../onboarding/records.ts';
import type { Session } from '../session.ts';
import { handlingOf } from '../terminal/incidents.ts';
import { age, counted, duration } from '../terminal/text.ts';

const SEVERITIES: readonly Alert['severity'][] = ['critical', 'error', 'warning', 'info'];

const list = async (session: Session, name: string | undefined) => {
  const subject = name === undefined ? {} : subjectOf(await find(session, name, 'cluster', 'arbiter', 'customer'));
  const open = await collect(session.umpire.alerts.all({ ...subject, state: 'open', limit: 500 }));
  const items = open.toSorted((a, b) => SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity));
  session.terminal.show({
    json: { items },
    rows: items,
    columns: {
      severity: ({ severity }) => severity,
      name: ({ clusterName, arbiterName }) => clusterName ?? arbiterName,
      customer: ({ customerName }) => customerName,
      since: ({ since }) => (session.terminal.format === 'csv' ? since : age(since)),
      taken: handlingOf,
      what: ({ summary, clearedAt }) => (clearedAt === null ? summary : `Over: ${summary}`),
    },
    none: 'No alert is open.',
  });
  return yesIf(items.length === 0);
};

/** A cluster may be named after its customer, and is then meant. */
const findSubject = (session: Session, name: string): ReturnType<typeof find> =>
  find(session, name, 'cluster', 'arbiter').catch((thrown: unknown) => {
    if (thrown instanceof Stop && thrown.code === 'not_found')
      return find(session, name, 'cluster', 'arbiter', 'customer');
    throw thrown;
  });

/** @returns null for an incident about Umpire itself */
const subjectIdOf = ({ clusterId, arbiterId, customerId }: Incident): string | null =>
  clusterId ?? arbiterId ?? customerId;

/** Changes the open incidents of a cluster, of an arbiter itself, of a customer's site, or of Umpire, together with their alerts. */
const change = async (session: Session, name: string, body: AlertChange, done: string): Promise<void> => {
  const { alerts, incidents } = session.umpire;
  const open = await collect(incidents.all({ state: 'open', limit: 500 }));
  const isUmpire = name.toLowerCase() === 'umpire' && open.some((one) => subjectIdOf(one) === null);
  const hit = isUmpire ? null : await findSubject(session, name);
  const own = open.filter((one) => subjectIdOf(one) === (hit?.id ?? null));
  const ownAlerts =
    hit && hit.type !== 'customer'
      ? (await collect(alerts.all({ ...subjectOf(hit), state: 'open' }))).filter(
          ({ clusterId }) => hit.type === 'cluster' || clusterId === null,
        )
      : [];
  const subject = hit ? fullName(hit) : 'Umpire';
  if (own.length + ownAlerts.length === 0) throw new Stop(EXIT.no, 'no_alert', `${subject} has no open alert.`);
  // The service changes what is open all the time, and none of those changes conflicts with this one.
  const items: Alert[] = [];
  for (const alert of ownAlerts) items.push(await alerts.update(alert, body, { ifMatch: '*' }));
  const changed = await Promise.all(own.map((incident) => incidents.update(incident, body, { ifMatch: '*' })));
  const what = changed.length > 0 ? counted(changed.length, 'incident') : counted(items.length, 'alert');
  session.terminal.done(`${subject}: ${what} ${done}.`, { items, incidents: changed });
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
    .description('say that you are working on its incident')
    .option('--give-back', 'say that you no longer are')
    .action(
      action((session, name: string, words: string[], { giveBack }: { giveBack?: boolean }) =>
        change(session, name, { taken: !giveBack, note: noteOf(words) }, giveBack ? 'given back' : 'taken'),
      ),
    );
  program
    .command('ticket <name> <system:id>')
    .description('link its incident to a ticket')
    .action(
      action((session, name: string, ticket: string) =>
        change(session, name, { ticket: referenceIn(ticket) }, `linked to ${ticket}`),
      ),
    );
  program
    .command('mute <name> <duration> [reason...]')
    .description('send no updates about its incident for a while, or "off"')
    .action(action(mute));
};
