import { InvalidArgumentError, type Command } from 'commander';
import type { NewMailRecipient } from '../../../client/umpire.ts';
import { action } from '../command.ts';
import { EXIT, worstOf, type ExitCode } from '../exit.ts';
import { Trust } from '../hosts/trust.ts';
import { reportUnrestricted } from '../onboarding/await-restriction.ts';
import { enrol } from '../onboarding/enrol.ts';
import { GiveVotes, type OnboardFlags } from '../onboarding/give-votes.ts';
import { withReuseFlags } from '../onboarding/invitations.ts';
import { inviteCustomers, type ListFlags } from '../onboarding/invite-customers.ts';
import { Records, type Wanted } from '../onboarding/records.ts';
import { warnOfSilence } from '../receivers/receivers.ts';
import type { Session } from '../session.ts';
import type { Chosen } from '../spreadsheet/columns.ts';
import { FIELDS, headingKey } from '../spreadsheet/headings.ts';
import { readClusters } from '../spreadsheet/read-clusters.ts';
import type { SheetFlags } from '../spreadsheet/read-sheet.ts';
import type { Defaults } from '../spreadsheet/wanted-in-row.ts';
import { table } from '../terminal/terminal.ts';
import { counted } from '../terminal/text.ts';
import { withClusterFlags, withOnboardFlags, type ClusterFlags } from './onboard.ts';

const aColumn = (text: string, earlier: Chosen = new Map()): Chosen => {
  const [, name = '', heading = ''] = /^(\w+)=(.+)$/.exec(text) ?? [];
  const field = name === 'ignore' ? null : FIELDS.find((one) => one.toLowerCase() === name.toLowerCase());
  if (field === undefined)
    throw new InvalidArgumentError(`Write FIELD=HEADING, where FIELD is one of ${FIELDS.join(', ')} or ignore.`);
  return new Map([...earlier, [headingKey(heading), field]]);
};

type ImportFlags = ClusterFlags & OnboardFlags & Defaults & SheetFlags & ListFlags & { check?: boolean };

const loginText = ({ user, address, sshPort }: Wanted['nodes'][number]): string =>
  `${user ? `${user}@` : ''}${address}${sshPort === 22 ? '' : ` port ${sshPort}`}`;

const READ_COLUMNS = {
  from: ({ where }: Wanted) => where,
  customer: ({ customer }: Wanted) => customer,
  reference: ({ reference }: Wanted) => reference && `${reference.system}:${reference.id}`,
  name: ({ name }: Wanted) => name,
  nodes: ({ nodes }: Wanted) => nodes.map(loginText).join(', ') || 'needs an invitation',
  arbiter: ({ arbiter }: Wanted) => arbiter,
};

const OPTIONAL_COLUMNS = {
  via: ({ via }: Wanted) => via,
  'summary to': ({ summaryTo }: Wanted) => summaryTo?.join(', '),
};

const showUnderstood = ({ terminal }: Session, wanted: readonly Wanted[]): ExitCode => {
  const used = Object.entries(OPTIONAL_COLUMNS).filter(([, valueOf]) => wanted.some(valueOf));
  const columns = { ...READ_COLUMNS, ...Object.fromEntries(used) };
  terminal.list(wanted, { columns, text: table(wanted, columns) });
  return EXIT.yes;
};

const onboardAll = async (
  session: Session,
  trust: Trust,
  wanted: readonly Wanted[],
  flags: ImportFlags,
): Promise<ExitCode> => {
  const { terminal } = session;
  const reachable = wanted.filter(({ nodes }) => nodes.length > 0);
  const calling = wanted.filter(({ nodes }) => nodes.length === 0);
  const invitations = calling.length > 0 ? await inviteCustomers(session, trust, calling, flags) : [];
  if (invitations.length > 0 && (flags.restricted ?? flags.firewall))
    terminal.say('For these customers, give --restricted and --firewall to "umpire onboard --waiting".');
  if (reachable.length === 0) {
    if (terminal.format === 'json') terminal.json({ items: [], invitations });
    return EXIT.yes;
  }
  const enrolled = await enrol(session, trust, reachable, { isPlan: flags.plan === true, willOnboard: true });
  if (flags.plan && enrolled.clusters.length === 0) return enrolled.exitCode;
  const waiting = enrolled.clusters.filter(({ state }) => state !== 'onboarded');
  const { exitCode, results } = await new GiveVotes(session, trust, flags).to(waiting, enrolled.mayPrepare);
  const given = results.filter((result) => 'state' in result && result.state === 'done');
  const onboarded = enrolled.clusters.length - waiting.length + given.length;
  const restriction = flags.restricted ? reportUnrestricted(session, enrolled.clusters) : EXIT.yes;
  const outcome = worstOf([exitCode, enrolled.exitCode, restriction]);
  const rest = outcome === EXIT.yes ? '' : ' Fix what is listed above, and run the same command again.';
  terminal.done(`Onboarded: ${onboarded} of ${counted(enrolled.clusters.length, 'registered cluster')}.${rest}`, {
    items: results,
    invitations,
  });
  if (!flags.plan) await warnOfSilence(session);
  return outcome;
};

type Recipient = NewMailRecipient & { readonly customerName: string };

const COLUMNS = {
  customer: ({ customerName }: Recipient) => customerName,
  'summary to': ({ address }: Recipient) => address,
};

const keyOf = ({ customerId, address }: { customerId?: string | null; address: string }): string =>
  `${customerId} ${address.toLowerCase()}`;

/** Adds those that the list names for customers on record. A recipient that exists stays as it is. */
const addSummaryRecipients = async (session: Session, rows: readonly Wanted[]): Promise<void> => {
  const { umpire, terminal } = session;
  if (!rows.some(({ summaryTo = [] }) => summaryTo.length > 0)) return;
  const records = await Records.of(umpire);
  const missing = new Map<string, Recipient>();
  for (const row of rows) {
    const customer = records.customerOf(row);
    if (!customer) continue;
    for (const address of row.summaryTo ?? []) {
      const recipient = { address, customerId: customer.id, customerName: customer.name };
      missing.set(keyOf(recipient), recipient);
    }
  }
  for (const known of await Array.fromAsync(umpire.mailRecipients.all({ limit: 500 }))) missing.delete(keyOf(known));
  if (missing.size === 0) return;
  terminal.say(table([...missing.values()], COLUMNS));
  await session.confirm(`Add ${counted(missing.size, 'recipient')} of the monthly summary?`);
  for (const { address, customerId } of missing.values())
    await umpire.mailRecipients.create({ address, customerId, events: ['report.ready'] });
  terminal.say(`Added ${counted(missing.size, 'recipient')}.`);
  const schedules = await Array.fromAsync(umpire.reportSchedules.all({ limit: 500 }));
  if (!schedules.some(({ kind, forEachCustomer }) => kind === 'summary' && forEachCustomer))
    terminal.say('To send them the summary: umpire schedules add summary --each-customer');
};

const importSheet = async (session: Session, file: string, flags: ImportFlags): Promise<ExitCode> => {
  const wanted = await readClusters(session.terminal, file, flags);
  if (flags.check) return showUnderstood(session, wanted);
  const trust = new Trust(session, flags);
  const exitCode = await onboardAll(session, trust, wanted, flags);
  if (!flags.plan) await addSummaryRecipients(session, wanted);
  return exitCode;
};

export const addImport = (program: Command): void => {
  withReuseFlags(withOnboardFlags(withClusterFlags(program.command('import <file>'))))
    .summary('onboard the clusters in a spreadsheet')
    .description(
      'Onboards the clusters in an Excel workbook (.xlsx) or a CSV file of up to 5 MiB. Each row has a customer and the address of one node. If the list has no addresses, each customer gets a command for its nodes. Rows that are hidden, struck through or begin with # are left out. If anything is unclear, nothing is imported.',
    )
    .option('--column <field=heading>', `what a column means: ${FIELDS.join(', ')} or ignore`, aColumn)
    .option('--sheet <name>', 'the worksheet, if several have a list')
    .option('--encoding <name>', 'of a CSV file that is not Unicode, such as windows-1250, macintosh or cp850')
    .option('--ref-system <name>', "the system that the customers' numbers come from", 'psa')
    .option('--invite', 'invite the customers without an address, although other rows or columns have some')
    .option('--commands <file>', 'for the table of their commands; by default commands.csv')
    .option('--replace', 'also give a new command to customers whose command still works')
    .option('--check', 'only read the file, and show what was understood')
    .action(action(importSheet));
};
