import { appendFileSync, closeSync, existsSync, openSync } from 'node:fs';
import type { Customer, IssuedInvitation } from '../../../client/umpire.ts';
import { wrongUsage } from '../exit.ts';
import type { Trust } from '../hosts/trust.ts';
import type { Session } from '../session.ts';
import { csvText, table } from '../terminal/terminal.ts';
import { counted, oneLine } from '../terminal/text.ts';
import { reusableRequest, type ReuseFlags } from './invitations.ts';
import { nameKey, NewRecords, Records, referencesOf, type Wanted } from './records.ts';

/** A customer with many rows needs more than the usual number of hosts. */
const HOSTS_PER_ROW = 4;
const USUAL_ROWS = 5;

export interface ListFlags extends ReuseFlags {
  /** The file for the table. */
  readonly commands?: string;
  readonly replace?: boolean;
  readonly plan?: boolean;
}

interface Invitee {
  readonly rows: readonly [Wanted, ...Wanted[]];
  /** undefined if it is new. */
  readonly customer: Customer | undefined;
  readonly arbiterId: string | undefined;
}

const COLUMNS = {
  from: ({ rows }: Invitee) => rows[0].where,
  customer: ({ customer, rows }: Invitee) => customer?.name ?? `${rows[0].customer} (new)`,
  arbiter: ({ rows }: Invitee) => rows[0].arbiter,
};

const arbiterIdOf = (records: Records, rows: Invitee['rows']): string | undefined => {
  const [{ arbiter, where, customer }] = rows;
  const other = rows.find((row) => nameKey(row.arbiter ?? '') !== nameKey(arbiter ?? ''));
  if (other)
    throw wrongUsage(`${other.where}: ${customer} has another arbiter in ${where}, but gets only one command.`);
  const id = arbiter === undefined ? undefined : records.arbiter(arbiter)?.id;
  if (arbiter !== undefined && id === undefined)
    throw wrongUsage(`${where}: No arbiter is called "${arbiter}". Add it first, with: umpire add arbiter`);
  return id;
};

/** The commands cannot be shown again, so no earlier table is overwritten. */
const fileFor = ({ commands }: ListFlags): string => {
  if (commands !== undefined && existsSync(commands)) throw wrongUsage(`${commands} exists. Name another file.`);
  let path = commands ?? 'commands.csv';
  for (let number = 2; existsSync(path); number++) path = `commands-${number}.csv`;
  return path;
};

/** Gives each of these customers a reusable invitation, and writes a table of their commands. */
export const inviteCustomers = async (
  session: Session,
  trust: Trust,
  wanted: readonly Wanted[],
  flags: ListFlags,
): Promise<IssuedInvitation[]> => {
  const { umpire, terminal } = session;
  const records = await Records.of(umpire);
  const byCustomer = Map.groupBy(wanted, (row) => records.customerOf(row)?.id ?? nameKey(row.customer));
  const all = ([...byCustomer.values()] as [Wanted, ...Wanted[]][]).map((rows) => ({
    rows,
    customer: records.customerOf(rows[0]),
    arbiterId: arbiterIdOf(records, rows),
  }));
  const earlier = flags.replace ? [] : await Array.fromAsync(umpire.invitations.all({ limit: 500 }));
  const open = earlier.filter(({ reusable, state, suspended }) => reusable && state === 'open' && !suspended);
  const invitees = all.filter(({ customer }) => !open.some(({ customerId }) => customerId === customer?.id));
  const skipped = all.length - invitees.length;
  if (skipped > 0)
    terminal.say(`Left out: ${counted(skipped, 'customer')} whose command still works. For new ones, add --replace.`);
  if (invitees.length === 0) return [];
  const path = fileFor(flags);
  terminal.say(table(invitees, COLUMNS));
  terminal.say(oneLine(`Each gets a command for all its nodes. They go into ${path}.`));
  if (flags.replace) terminal.say('Their earlier commands stop working, so use only that file from now on.');
  if (flags.plan) return [];
  await session.confirm(`Invite ${counted(invitees.length, 'customer')}?`);

  const newRecords = new NewRecords(session, records, trust);
  const invitations = [];
  const file = openSync(path, 'wx', 0o600);
  try {
    appendFileSync(file, csvText([['customer', 'reference', 'expires', 'command', 'one word']]));
    for (const { rows, customer: known, arbiterId } of invitees) {
      const customer = await newRecords.customer(rows.find(({ reference }) => reference) ?? rows[0], known);
      const hosts = flags.hosts ?? (rows.length > USUAL_ROWS ? HOSTS_PER_ROW * rows.length : undefined);
      const request = { ...reusableRequest({ ...flags, hosts }, arbiterId), revokeEarlier: true };
      const invitation = await umpire.invitations.create({ customerId: customer.id, ...request });
      // Row by row, so that an interruption loses no command that works.
      const { expiresAt, lines, oneWordLines } = invitation;
      const row = [customer.name, referencesOf(customer).join(' '), expiresAt, ...lines, ...oneWordLines];
      appendFileSync(file, csvText([row]));
      invitations.push(invitation);
    }
  } finally {
    closeSync(file);
  }
  const text = `Invited ${counted(invitations.length, 'customer')}. Their commands are in ${path}; treat it like a password.`;
  const next = 'Run each as root on all nodes of its customer. Then: umpire onboard --waiting';
  if (terminal.format === 'text') terminal.print(`${oneLine(text)}\n${next}`);
  return invitations;
};
