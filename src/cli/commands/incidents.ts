import { Option, type Command } from 'commander';
import type { Alert, AlertChange, Incident } from '../../../client/umpire.ts';
import { action, milliseconds } from '../command.ts';
import { EXIT, isStop, Stop, wrongUsage, yesIf, type ExitCode } from '../exit.ts';
import {
  customerFilter,
  find,
  findCluster,
  findToShow,
  quoted,
  subjectIn,
  subjectOf,
  withCustomerFilter,
} from '../find.ts';
import { referenceIn } from '../onboarding/records.ts';
import { localTime } from '../parse-time.ts';
import type { Session } from '../session.ts';
import { handlingOf, subjectText } from '../terminal/incidents.ts';
import type { Columns } from '../terminal/terminal.ts';
import { age, counted, duration, fullName, oneLine } from '../terminal/text.ts';

const MOST_RESOLVED = 50;

interface IncidentFlags {
  readonly state: Incident['state'];
  readonly customer?: string;
}

const INCIDENT_COLUMNS: Columns<Incident> = {
  id: ({ id }) => id,
  name: subjectText,
  severity: ({ severity }) => severity,
  since: ({ since }) => since,
  taken: handlingOf,
  what: ({ diagnosis, clearedAt }) => (clearedAt === null ? diagnosis.what : `Resolved: ${diagnosis.what}`),
};

const listIncidents = async (
  session: Session,
  name: string | undefined,
  { state, customer }: IncidentFlags,
): Promise<ExitCode> => {
  const { incidents } = session.umpire;
  const query = { ...(await subjectIn(session, name, customer)), state };
  const items =
    state === 'open'
      ? await Array.fromAsync(incidents.all({ ...query, limit: 500 }))
      : (await incidents.list({ ...query, limit: MOST_RESOLVED })).items;
  session.terminal.list(items, {
    columns: INCIDENT_COLUMNS,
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
    .action(action(listIncidents));
};

const SEVERITIES: readonly Alert['severity'][] = ['critical', 'error', 'warning', 'info'];

const listAlerts = async (session: Session, name: string | undefined) => {
  const subject = name === undefined ? {} : subjectOf(await findToShow(session, name));
  const whose = await customerFilter(session);
  const open = await Array.fromAsync(session.umpire.alerts.all({ ...whose, ...subject, state: 'open', limit: 500 }));
  const items = open.toSorted((a, b) => SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity));
  session.terminal.list(items, {
    columns: {
      customer: ({ customerName }) => customerName,
      severity: ({ severity }) => severity,
      name: ({ clusterName, arbiterName }) => clusterName ?? arbiterName,
      since: ({ since }) => since,
      taken: handlingOf,
      what: ({ summary, clearedAt }) => (clearedAt === null ? summary : `Resolved: ${summary}`),
    },
    forPeople: { since: ({ since }) => age(since) },
    none: 'No alert is open.',
  });
  return yesIf(items.length === 0);
};

/** A cluster may be named after its customer, and is then meant. */
const findSubject = (session: Session, name: string): ReturnType<typeof find> =>
  find(session, name, 'cluster', 'arbiter').catch((thrown: unknown) => {
    if (isStop(thrown, 'not_found')) return find(session, name, 'cluster', 'arbiter', 'customer');
    throw thrown;
  });

/** @returns null for an incident about Umpire itself */
const subjectIdOf = ({ clusterId, arbiterId, customerId }: Incident): string | null =>
  clusterId ?? arbiterId ?? customerId;

/** What a command does to an incident. */
interface Change {
  readonly body: AlertChange;
  readonly done: string;
  /** The command as it was typed, without the name. */
  readonly typed: readonly [verb: string, ...rest: string[]];
}

/** About an incident that affects a cluster, but has its cause elsewhere. */
const widerIncidentText = (incident: Incident, [verb, ...rest]: Change['typed']): string => {
  const { arbiterId, arbiterName, diagnosis } = incident;
  // A customer sees no name of an arbiter, and cannot change its incident.
  if (arbiterId !== null && arbiterName === null) return `It is part of an incident of the provider: ${diagnosis.what}`;
  const name = subjectText(incident);
  return [
    `It is part of the incident of ${name}, which was not changed: ${diagnosis.what}`,
    'To do the same for that incident, run:',
    `  umpire ${[verb, name, ...rest].map(quoted).join(' ')}`,
  ].join('\n');
};

/** Whether the change would take it from a colleague, shorten its mute, or replace its ticket. */
const undoes = (body: AlertChange, { takenBy, mutedUntil, ticket }: Alert | Incident, tokenId: string): boolean => {
  if (body.taken !== undefined) return takenBy?.kind === 'token' && takenBy.tokenId !== tokenId;
  if (body.mutedUntil) return mutedUntil !== null && mutedUntil > body.mutedUntil;
  return Boolean(body.ticket && ticket && body.ticket.id !== ticket.id);
};

/** The user has not seen what is noted there. A script is only told, because it cannot answer. */
const confirmUndoing = async (session: Session, body: AlertChange, all: readonly (Alert | Incident)[]) => {
  const { id } = await session.umpire.me.get();
  const undone = all.find((one) => undoes(body, one, id));
  if (!undone) return;
  const until = undone.mutedUntil && body.mutedUntil ? ` until ${localTime(undone.mutedUntil)}` : '';
  session.terminal.say(oneLine(`So far: ${undone.takenBy ? 'taken by ' : ''}${handlingOf(undone)}${until}.`));
  if (session.terminal.canAsk) await session.confirm('Change that?');
};

/** Changes the open incidents of a cluster, of an arbiter itself, of a customer's site, or of Umpire, together with their alerts. */
const change = async (session: Session, name: string, { body, done, typed }: Change): Promise<void> => {
  const { alerts, incidents } = session.umpire;
  const open = await Array.fromAsync(incidents.all({ state: 'open', limit: 500 }));
  const isUmpire = name.toLowerCase() === 'umpire' && open.some((one) => subjectIdOf(one) === null);
  const hit = isUmpire ? null : await findSubject(session, name);
  const own = open.filter((one) => subjectIdOf(one) === (hit?.id ?? null));
  const listed = hit && hit.type !== 'customer' ? alerts.all({ ...subjectOf(hit), state: 'open' }) : [];
  const ownAlerts = (await Array.fromAsync(listed)).filter(
    ({ clusterId }) => hit?.type === 'cluster' || clusterId === null,
  );
  const subject = hit ? fullName(hit) : 'Umpire';
  const affecting =
    hit?.type === 'cluster' ? await Array.fromAsync(incidents.all({ state: 'open', clusterId: hit.id })) : [];
  const wider = affecting.filter(({ clusterId }) => clusterId === null).map((one) => widerIncidentText(one, typed));
  if (own.length + ownAlerts.length === 0)
    throw new Stop(EXIT.no, 'no_alert', [`${subject} has no open incident.`, ...wider].join('\n'));
  await confirmUndoing(session, body, [...own, ...ownAlerts]);
  // The service changes the versions all the time, so they do not show a colleague's change.
  const items: Alert[] = [];
  for (const alert of ownAlerts) items.push(await alerts.update(alert, body, { ifMatch: '*' }));
  const changed = await Promise.all(own.map((one) => incidents.update(one, body, { ifMatch: '*' })));
  const what = changed.length > 0 ? counted(changed.length, 'incident') : counted(items.length, 'alert');
  session.terminal.done([`${subject}: ${what} ${done}.`, ...wider].join('\n'), { items, incidents: changed });
};

const noteOf = (words: readonly string[]): string | undefined => words.join(' ') || undefined;

const mute = (session: Session, name: string, time: string, words: string[]): Promise<void> => {
  const typed = ['mute', time, ...words] as const;
  if (time === 'off') return change(session, name, { body: { mutedUntil: null }, done: 'no longer muted', typed });
  if (!/^\d/.test(time)) throw wrongUsage('Give a duration such as 2h, or "off".');
  const ms = milliseconds(time);
  const body = { mutedUntil: new Date(Date.now() + ms).toISOString(), note: noteOf(words) };
  return change(session, name, { body, done: `muted for ${duration(ms)}`, typed });
};

const take = (session: Session, name: string, words: string[], { giveBack }: { giveBack?: boolean }): Promise<void> =>
  change(session, name, {
    body: { taken: !giveBack, note: noteOf(words) },
    done: giveBack ? 'given back' : 'taken',
    typed: ['take', ...words, ...(giveBack ? ['--give-back'] : [])],
  });

const linkTicket = (session: Session, name: string, ticket: string): Promise<void> =>
  change(session, name, {
    body: { ticket: referenceIn(ticket) },
    done: `linked to ${ticket}`,
    typed: ['ticket', ticket],
  });

const resolve = async (session: Session, name: string): Promise<void> => {
  const { alerts } = session.umpire;
  const cluster = await findCluster(session, name);
  const [alert] = (await alerts.list({ clusterId: cluster.id, rule: 'split_brain_unchecked', state: 'open' })).items;
  if (!alert) {
    const why = `${fullName(cluster)} has no split brain to check. Other incidents end by themselves.`;
    throw new Stop(EXIT.no, 'no_alert', why);
  }
  session.terminal.done(`${fullName(cluster)}: its guests are recorded as checked.`, await alerts.resolve(alert));
};

export const addAlerts = (program: Command): void => {
  withCustomerFilter(program.command('alerts [name]'))
    .summary('the open alerts')
    .description('Lists the open alerts. Exits with 1 if there are any.')
    .action(action(listAlerts));
  program
    .command('take <name> [note...]')
    .description('say that you are working on the incident of a cluster or an arbiter')
    .option('--give-back', 'say that you no longer are')
    .action(action(take));
  program.command('ticket <name> <system:id>').description('link its incident to a ticket').action(action(linkTicket));
  program
    .command('mute <name> <duration> [reason...]')
    .description('send no updates about its incident for a while, or "off"')
    .action(action(mute));
  program
    .command('resolve <cluster>')
    .description('confirm after a split brain that no guest runs twice, which ends its incident')
    .action(action(resolve));
};
