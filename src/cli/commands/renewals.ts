import { InvalidArgumentError, Option, type Command } from 'commander';
import { UmpireError, type Renewal, type RenewalPolicy, type RotationSchedule } from '../../../client/umpire.ts';
import { DAY_MS, MINUTE_MS } from '../../kernel/time.ts';
import { inUnits } from '../../kernel/written-span.ts';
import { action, milliseconds } from '../command.ts';
import { wrongUsage, yesIf, type ExitCode } from '../exit.ts';
import { idOf } from '../find.ts';
import { localTime } from '../parse-time.ts';
import type { Session } from '../session.ts';
import { counted, duration } from '../terminal/text.ts';
import { hoursText, parseHours, type WeeklyHours } from '../weekly-hours.ts';

const obstacleTo = ({ endsAt, failures, finding }: Renewal, isFrozen: boolean): string | null => {
  if (failures > 0) return finding?.message ?? 'the last attempt failed';
  if (Date.parse(endsAt ?? '') <= Date.now()) return 'it has expired';
  // Such as a missing signature, which does not count as a failure.
  if (finding) return finding.message;
  return isFrozen ? 'a change freeze is in force' : null;
};

const WAITS: Readonly<Record<NonNullable<Renewal['waitsFor']>, (readyAt: string) => string>> = {
  schedule: (readyAt) => `by itself, waits for its hours until ${readyAt}`,
  back_off: (readyAt) => `by itself, tries again at ${readyAt}`,
  turn: () => 'by itself, as soon as no other job is in the way',
  job: () => 'now',
};

const whenOf = ({ waitsFor, readyAt, dueAt, lastCallAt }: Renewal): string => {
  if (!waitsFor) return `by itself${dueAt ? `, from ${dueAt.slice(0, 10)}` : ''}`;
  const time = readyAt ? localTime(readyAt) : '';
  if (waitsFor === 'schedule' && readyAt === lastCallAt)
    return `by itself at ${time}, outside its hours, which come too late`;
  return WAITS[waitsFor](time);
};

const list = async (session: Session, customerId: string | undefined, endsWithin: number): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const [all, { frozen }] = await Promise.all([
    Array.fromAsync(umpire.renewals.all({ customerId, limit: 500 })),
    umpire.freeze.get(),
  ]);
  const items = all
    .filter(({ endsAt }) => Date.parse(endsAt ?? '') <= Date.now() + endsWithin)
    .toSorted((a, b) => Date.parse(a.endsAt ?? '') - Date.parse(b.endsAt ?? ''));
  terminal.list(items, {
    columns: {
      ends: ({ endsAt }) => endsAt?.slice(0, 10),
      name: ({ clusterName, arbiterName }) => clusterName ?? `qnetd on ${arbiterName ?? ''}`,
      customer: ({ customerName }) => customerName,
      renews: (renewal) => {
        const obstacle = obstacleTo(renewal, frozen);
        return obstacle === null ? whenOf(renewal) : `NO: ${obstacle}`;
      },
    },
    none:
      endsWithin === Infinity
        ? 'There are no certificates yet.'
        : `No certificate ends within ${duration(endsWithin)}.`,
  });
  return yesIf(items.every((renewal) => obstacleTo(renewal, frozen) === null));
};

const listWithSettings = async (session: Session, { customer }: { customer?: string }): Promise<ExitCode> => {
  const customerId = await idOf(session, customer, 'customer');
  const exitCode = await list(session, customerId, Infinity);
  if (session.terminal.format === 'text') session.terminal.print(`\n${(await settingsOf(session, customerId)).text}`);
  return exitCode;
};

const listEnding = async (session: Session, flags: { endsWithin: number; customer?: string }): Promise<ExitCode> =>
  list(session, await idOf(session, flags.customer, 'customer'), flags.endsWithin);

interface Flags {
  readonly customer?: string;
  readonly lifetime?: number | 'default';
  readonly renewBefore?: number;
  readonly arbiters?: boolean;
  /** Empty for "default". */
  readonly hours?: readonly WeeklyHours[];
  readonly zone?: string;
}

const OWNERS = { client: 'Nodes’', server: 'Arbiters’' };

const span = (minutes: number): string => inUnits(minutes * MINUTE_MS, ['day', 'hour', 'minute'], { language: 'en' });

const policyText = ({ certificates, validityMinutes, windowMinutes }: RenewalPolicy): string =>
  `${OWNERS[certificates]} certificates last ${span(validityMinutes)}, and renew ${span(windowMinutes)} before they end, or a little earlier.`;

const allSchedules = ({ umpire }: Session): Promise<RotationSchedule[]> =>
  Array.fromAsync(umpire.rotationSchedules.all({ limit: 500 }));

/** Those of this customer as a whole, or without one those of the fleet. */
const schedulesOf = (all: readonly RotationSchedule[], customerId: string | undefined): RotationSchedule[] =>
  all.filter((one) => one.customerId === (customerId ?? null) && (one.clusterId ?? one.arbiterId) === null);

const hoursLines = (all: readonly RotationSchedule[], customerId: string | undefined): string[] => {
  const own = schedulesOf(all, customerId);
  const shown = own.length > 0 ? own : schedulesOf(all, undefined);
  const hours = shown.toReversed().map((one) => `${hoursText(one)} (${one.timeZone})`);
  const others = all.filter((one) => !shown.includes(one) && (!customerId || one.customerId === customerId));
  const usual = `Renewals may begin: ${hours.join('; ') || 'at any time'}.`;
  const exceptions = `Exceptions: ${counted(others.length, 'schedule')} for single customers, clusters or arbiters. To list them: umpire api GET rotation-schedules`;
  return others.length > 0 ? [usual, exceptions] : [usual];
};

const settingsOf = async (session: Session, customerId: string | undefined) => {
  const [{ items: policies }, schedules] = await Promise.all([
    session.umpire.renewalPolicies.list({ customerId }),
    allSchedules(session),
  ]);
  const text = [...policies.map(policyText), ...hoursLines(schedules, customerId)].join('\n');
  return { text, json: { policies, schedules: schedulesOf(schedules, customerId) } };
};

/** The lifetime as an entry of a fleet file. */
const policyFor = (before: RenewalPolicy, customer: string | undefined, { lifetime, renewBefore }: Flags) => {
  if (lifetime === 'default' || (lifetime ?? renewBefore) === undefined) return [];
  const { certificates, validityMinutes } = before;
  // A window that was chosen for another lifetime may not fit the new one.
  return [{ certificates, customer, validityMinutes: lifetime ?? validityMinutes, renewBeforeMinutes: renewBefore }];
};

/** The hours as entries of a fleet file. */
const schedulesFor = (all: readonly RotationSchedule[], customer: string | undefined, flags: Flags) => {
  const present = schedulesOf(all, customer);
  const timeZone = flags.zone ?? (present[0] ?? schedulesOf(all, undefined)[0])?.timeZone ?? Temporal.Now.timeZoneId();
  return flags.hours?.map((hours) => {
    const same = present.find((one) => one.cron === hours.cron && one.durationMinutes === hours.durationMinutes);
    return { ...hours, customer, timeZone, reason: same?.reason ?? hoursText(hours) };
  });
};

const withoutEntry = (thrown: unknown): never => {
  const cause = thrown instanceof UmpireError && thrown.findings[0]?.params['cause'];
  throw typeof cause === 'string' ? wrongUsage(cause) : thrown;
};

/** As a fleet file, because the service checks all of that before it changes anything. */
const change = async (session: Session, customerId: string | undefined, flags: Flags): Promise<void> => {
  const { umpire } = session;
  const kind = flags.arbiters ? 'server' : 'client';
  const [policy, all] = await Promise.all([umpire.renewalPolicies.get(kind, { customerId }), allSchedules(session)]);
  const fleet = {
    renewalPolicies: policyFor(policy, customerId, flags),
    rotationSchedules: schedulesFor(all, customerId, flags),
  };
  const apply = (dryRun: boolean) => umpire.fleet.apply({ fleet, dryRun }).catch(withoutEntry);
  if (flags.lifetime === 'default') {
    await apply(true);
    await umpire.renewalPolicies.reset({ id: kind, version: policy.version }, { customerId });
  }
  let { remaining } = await apply(false);
  while (remaining > 0) ({ remaining } = await apply(false));
  if (flags.hours?.length === 0)
    for (const one of schedulesOf(all, customerId)) await umpire.rotationSchedules.delete(one);
};

const set = async (session: Session, flags: Flags): Promise<void> => {
  const setsLifetime = (flags.lifetime ?? flags.renewBefore) !== undefined;
  if (!setsLifetime && !flags.hours)
    throw wrongUsage('Say what to set, such as: --lifetime 90d --hours "Saturdays 02:30"');
  if (flags.lifetime === 'default' && flags.renewBefore)
    throw wrongUsage('With --lifetime default, leave out --renew-before.');
  if (flags.zone && !flags.hours) throw wrongUsage('--zone is the time zone of --hours. Give both.');
  const customerId = await idOf(session, flags.customer, 'customer');
  await change(session, customerId, flags);
  const { text, json } = await settingsOf(session, customerId);
  session.terminal.done(text, json);
};

const minutes = (text: string): number => Math.round(milliseconds(text) / MINUTE_MS);

const moreHours = (text: string, earlier: readonly WeeklyHours[] = []): readonly WeeklyHours[] => {
  if (text === 'default') return earlier;
  const hours = parseHours(text);
  if (!hours)
    throw new InvalidArgumentError('Write it like "Saturdays 02:30", "Mon-Fri 22:00-01:00" or "daily 03:00".');
  return [...earlier, hours];
};

export const addRenewals = (program: Command): void => {
  const renewals = program.command('renewals').description('what renews when; and set lifetimes and hours');
  renewals
    .command('list', { isDefault: true })
    .summary('what renews when, and why something waits')
    .description('Lists what renews when, and why something waits. Exits with 1 if one will not be renewed by itself.')
    .option('--customer <name>', 'only of this customer')
    .action(action(listWithSettings));
  renewals
    .command('set')
    .summary('set lifetimes and hours')
    .description('Sets how long certificates last, and when renewals may begin. "default" removes a setting.')
    .option('--customer <name>', 'only for this customer; by default for the fleet')
    .option('--lifetime <duration>', 'of the nodes’ certificates, such as 90d', (text) =>
      text === 'default' ? text : minutes(text),
    )
    .option('--renew-before <duration>', 'how long before their end; by default a third of the lifetime', minutes)
    .addOption(
      new Option('--arbiters', 'set the lifetime of the arbiters’ certificates instead').conflicts([
        'customer',
        'hours',
      ]),
    )
    .option(
      '--hours <when>',
      'such as "Saturdays 02:30", for three hours, or "Mon-Fri 22:00-01:00". Can be repeated',
      moreHours,
    )
    .option(
      '--zone <name>',
      'the time zone of the hours, such as Europe/Paris; by default that of the present hours, the fleet’s, or this machine',
    )
    .action(action(set));
  program
    .command('certificates')
    .summary('what ends soon, and whether it renews by itself')
    .description('Lists the certificates that end soon. Exits with 1 if one will not be renewed by itself.')
    .addOption(
      new Option('--ends-within <duration>', 'how far to look ahead')
        .argParser(milliseconds)
        .default(60 * DAY_MS, '60d'),
    )
    .option('--customer <name>', 'only of this customer')
    .action(action(listEnding));
};
