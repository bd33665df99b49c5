import type { Command } from 'commander';
import type { Hit, MaintenanceWindow } from '../../../client/umpire.ts';
import { MINUTE_MS } from '../../kernel/time.ts';
import { action, milliseconds } from '../command.ts';
import { ambiguous, EXIT, Stop, wrongUsage } from '../exit.ts';
import { customerFilter, findPreferring, pathOf, quoted, subjectOf, withCustomerFilter } from '../find.ts';
import { localTime, parseTime } from '../parse-time.ts';
import { serviceNow } from '../requests.ts';
import type { Session } from '../session.ts';
import { fullName, oneLine } from '../terminal/text.ts';

/** A cluster may be named after its customer, and is then meant. */
const findSubject = (session: Session, name: string): Promise<Hit> =>
  findPreferring(session, name, ['cluster', 'arbiter'], ['customer']);

const nameOf = ({ clusterName, arbiterName, customerName }: MaintenanceWindow): string =>
  clusterName ? pathOf({ name: clusterName, customerName }) : (arbiterName ?? customerName ?? '');

const periodOf = ({ from, to }: MaintenanceWindow): string => `from ${localTime(from)} to ${localTime(to)}`;

const subjectText = (hit: Hit): string =>
  hit.type === 'cluster' ? fullName(hit) : `the ${hit.type} ${oneLine(hit.name)} with all its clusters`;

/** Silence does not make a restart safe. */
const precautionFor = (hit: Hit): string[] => {
  const name = quoted(pathOf(hit));
  if (hit.type === 'arbiter') return [`Just before you restart it: umpire restart-safe ${name}`];
  return hit.type === 'cluster' ? [`Just before you restart a node: umpire what-if ${name} --down NODE`] : [];
};

/** The next failure could stop such a cluster, and the window would hide that. */
const warningFor = async ({ umpire }: Session, hit: Hit): Promise<string[]> => {
  if (hit.type !== 'cluster') return [];
  const { state, diagnosis } = await umpire.votes.get(hit.id);
  const ofVote = state !== 'ok' && diagnosis ? [`Warning: its vote is not ok now. ${diagnosis.what}`] : [];
  // qnetd checks a certificate only when its node connects, so the vote is ok until the reboot.
  const { items } = await umpire.incidents.list({ clusterId: hit.id, state: 'open' });
  const ofCertificates = items
    .filter((one) => one.clearedAt === null && one.diagnosis.cause === 'certificate_refused')
    .map(({ diagnosis: { what, next } }) => `Warning: the vote would not return after a reboot. ${what} ${next}`);
  return [...ofVote, ...ofCertificates];
};

const beginning = (at: string | undefined, now: number): number => {
  const from = at === undefined ? now : parseTime(at, now);
  if (from === null) throw wrongUsage('Write --at like 22:00, or like "2027-01-09 22:00".');
  if (from < now - MINUTE_MS) throw wrongUsage(`${localTime(from)} is in the past. Leave out --at to begin now.`);
  return from;
};

interface Flags {
  readonly at?: string;
  readonly wholeCluster?: boolean;
  readonly allowRenewals?: boolean;
}

const announce = async (session: Session, name: string, time: string, words: string[], flags: Flags) => {
  const ms = milliseconds(time);
  const now = await serviceNow(session);
  const from = beginning(flags.at, now);
  const hit = await findSubject(session, name);
  const [earlier, warning] = await Promise.all([windowsOf(session, hit, now), warningFor(session, hit)]);
  const window = await session.umpire.maintenanceWindows.create({
    ...subjectOf(hit),
    from: new Date(from).toISOString(),
    to: new Date(from + ms).toISOString(),
    reason: words.join(' ') || 'Maintenance',
    stopsCluster: flags.wholeCluster,
    allowsRenewals: flags.allowRenewals,
  });
  const lines = [
    `Maintenance of ${subjectText(hit)} ${periodOf(window)}.`,
    window.effect,
    ...(window.stopsCluster || window.arbiterId ? [] : ['If all nodes will stop, add --whole-cluster.']),
    ...earlier
      .filter(({ id }) => id !== window.id)
      .map((other) => `Also announced: ${periodOf(other)}, ${oneLine(other.reason)}`),
    ...warning,
    ...precautionFor(hit),
  ];
  session.terminal.done(lines.join('\n'), window);
};

/** Those that are not over, the earliest first. */
const windowsOf = async (session: Session, hit: Hit | null, now: number): Promise<MaintenanceWindow[]> => {
  const whose = { ...(await customerFilter(session)), ...(hit && subjectOf(hit)) };
  const all = await Array.fromAsync(session.umpire.maintenanceWindows.all({ ...whose, limit: 500 }));
  // The time of the service is known only to the second, and a window may have been ended within it.
  const isOver = ({ to }: MaintenanceWindow): boolean => Date.parse(to) < now + 1_000;
  return all.filter((window) => !isOver(window)).toSorted((a, b) => Date.parse(a.from) - Date.parse(b.from));
};

const purposeOf = ({ reason, stopsCluster, allowsRenewals, arbiterId }: MaintenanceWindow): string =>
  `${reason}${stopsCluster && !arbiterId ? ' (whole cluster)' : ''}${allowsRenewals ? ' (allows renewals)' : ''}`;

const list = async (session: Session, name: string | undefined): Promise<void> => {
  const hit = name === undefined ? null : await findSubject(session, name);
  const items = await windowsOf(session, hit, await serviceNow(session));
  session.terminal.list(items, {
    columns: {
      name: nameOf,
      from: ({ from }) => from,
      to: ({ to }) => to,
      reason: ({ reason }) => reason,
    },
    forPeople: { from: ({ from }) => localTime(from), to: ({ to }) => localTime(to), reason: purposeOf },
    none: 'No maintenance is announced.',
  });
};

const windowCalled = async (session: Session, text: string): Promise<MaintenanceWindow> => {
  const all = await windowsOf(session, null, await serviceNow(session));
  const named = all.find(({ id }) => id === text);
  if (named) return named;
  const hit = await findSubject(session, text);
  const own = all.filter(({ clusterId, arbiterId, customerId }) => (clusterId ?? arbiterId ?? customerId) === hit.id);
  // A window that Umpire has opened for HA's maintenance mode ends by itself.
  const planned = own.filter(({ haNode }) => !haNode);
  const [window, another] = planned.length > 0 ? planned : own;
  if (!window) throw new Stop(EXIT.no, 'no_maintenance', `No maintenance is announced for ${fullName(hit)} itself.`);
  if (!another) return window;
  const lines = own.map((one) => `${one.id}  ${periodOf(one)}  ${oneLine(one.reason)}`);
  throw ambiguous(`${fullName(hit)} has several. Give the id of one:`, lines);
};

const cancel = async (session: Session, text: string): Promise<void> => {
  const window = await windowCalled(session, text);
  await session.umpire.maintenanceWindows.delete(window);
  session.terminal.done(`Cancelled the maintenance of ${oneLine(nameOf(window))} ${periodOf(window)}.`, window);
};

const DESCRIPTION = `Announces work on a cluster, or on an arbiter or a customer with all its clusters. Votes that fail in that time raise no alert, and reports count the time as maintenance. A lost quorum or a guest that stays down is still reported, and routine renewals wait. Announce it first: it does not excuse what has already begun.
Without a duration, it lists what is announced.`;

const EXAMPLES = `
Examples:
  umpire maintenance acme-pve 30m kernel update
  umpire maintenance arbiter-1 2h new disks --at 22:00
  umpire maintenance acme-pve 4h power is off --whole-cluster`;

export const addMaintenance = (program: Command): void => {
  const maintenance = withCustomerFilter(program.command('maintenance [name] [duration] [reason...]'))
    .summary('announce a reboot or other work, and suppress its alerts')
    .description(DESCRIPTION)
    .option('--at <time>', 'when it begins, in your time zone: 22:00, or "2027-01-09 22:00"; by default now')
    .option(
      '--whole-cluster',
      'all nodes stop: also excuse a lost quorum, and guests that stay down; not for an arbiter',
    )
    .option('--allow-renewals', 'let certificates be renewed in that time, whatever their hours')
    .addHelpText('after', EXAMPLES)
    .action(
      action((session, name: string | undefined, time: string | undefined, words: string[], flags: Flags) => {
        if (time !== undefined && session.flags.customer !== undefined)
          throw wrongUsage('--customer only filters the list. To announce work, give the customer as the name.');
        if (name !== undefined && time !== undefined) return announce(session, name, time, words, flags);
        if (flags.at !== undefined || flags.wholeCluster || flags.allowRenewals)
          throw wrongUsage('Give a name and a duration, such as: acme-pve 30m');
        return list(session, name);
      }),
    );
  withCustomerFilter(maintenance.command('list [name]'))
    .description('list what is announced, and not over')
    .action(action(list));
  maintenance
    .command('cancel <name>')
    .description('end it now, or call it off if it has not begun')
    .action(action(cancel));
};
