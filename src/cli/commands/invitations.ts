import type { Command } from 'commander';
import type { Invitation } from '../../../client/umpire.ts';
import { tokenLabel } from '../../kernel/bearer.ts';
import { action } from '../command.ts';
import { EXIT, Stop } from '../exit.ts';
import { customerFilter, find, idOf, quoted, withCustomerFilter } from '../find.ts';
import type { Session } from '../session.ts';
import { counted, duration, oneLine } from '../terminal/text.ts';
import { suspendedText } from './suspended.ts';

const hostsOf = ({ tunnels }: Invitation): string[] => tunnels.map(({ hostname }) => hostname);

const timeLeft = ({ state, expiresAt }: Invitation): string =>
  state === 'open' ? `in ${duration(Math.max(0, Date.parse(expiresAt) - Date.now()))}` : '';

const list = async (session: Session, customer: string | undefined): Promise<void> => {
  const { umpire, terminal } = session;
  const items = await Array.fromAsync(umpire.invitations.all(await customerFilter(session, customer)));
  terminal.list(items, {
    columns: {
      customer: ({ customerName }) => customerName,
      state: ({ state, suspended }) => (suspended ? 'suspended' : state),
      'unused commands': ({ unusedLines }) => unusedLines,
      expires: ({ expiresAt }) => expiresAt,
      'made by': ({ tokenName }) => tokenLabel(tokenName),
      connected: (invitation) => hostsOf(invitation).join(', '),
      id: ({ id }) => id,
      reusable: ({ reusable }) => (reusable ? 'yes' : ''),
    },
    forPeople: { expires: timeLeft },
    none: 'There was no invitation in the last week.',
  });
};

/** A reusable command that is used up still lets its hosts connect again. */
const stillWorks = ({ state, reusable, expiresAt }: Invitation): boolean =>
  state === 'open' || (state === 'used' && reusable && Date.parse(expiresAt) > Date.now());

/** The invitation with this id, or the open ones of the customer with this name. */
const findInvitations = async (session: Session, text: string): Promise<Invitation[]> => {
  const all = await Array.fromAsync(session.umpire.invitations.all());
  const named = all.find(({ id }) => id === text.toLowerCase());
  if (named) return [named];
  const customer = await find(session, text, 'customer');
  const open = all.filter((one) => one.customerId === customer.id && stillWorks(one));
  if (open.length > 0) return open;
  const look = `See which hosts have connected: umpire invitations ${quoted(customer.name)}`;
  throw new Stop(EXIT.no, 'no_invitation', oneLine(`${customer.name} has no open invitation. ${look}`));
};

const revoke = async (session: Session, text: string): Promise<void> => {
  const { umpire, terminal } = session;
  const items: Invitation[] = [];
  for (const invitation of await findInvitations(session, text)) {
    await umpire.invitations.delete(invitation, { ifMatch: '*' });
    // Only now is the list of its hosts final.
    items.push(await umpire.invitations.get(invitation));
  }
  const hosts = items.flatMap(hostsOf).join(', ');
  const lines = [
    `Revoked ${counted(items.length, 'invitation')} of ${items[0]?.customerName}.`,
    hosts
      ? `These hosts had connected, and keep their tunnels: ${hosts}. To shut one out: umpire tunnels delete NAME`
      : 'No host had connected.',
  ];
  terminal.done(lines.map(oneLine).join('\n'), { items });
};

const keep = async (session: Session, customer: string | undefined): Promise<void> => {
  const { umpire, terminal } = session;
  const customerId = await idOf(session, customer, 'customer');
  const { suspended } = await umpire.restore.get();
  const items = suspended.filter((one) => one.customerId === (customerId ?? one.customerId));
  if (items.length === 0) return terminal.done('Nothing is suspended.', { items });
  terminal.say(suspendedText(items));
  await session.confirm('Keep them?');
  await umpire.restore.keep({ ids: items.map(({ id }) => id) });
  terminal.done('They work again. Hosts reconnect by themselves.', { items });
};

export const addInvitations = (program: Command): void => {
  const invitations = withCustomerFilter(program.command('invitations [customer]'))
    .description('list the invitations of the last week, and who has used them')
    .action(action(list));
  invitations
    .command('keep [customer]')
    .description('make the invitations and waiting hosts that a restore has suspended work again')
    .action(action(keep));
  invitations
    .command('revoke <customer-or-id>')
    .description('make the commands of one invitation, or of all open ones of a customer, stop working')
    .action(action(revoke));
};
