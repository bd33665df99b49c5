import type { Command } from 'commander';
import type { Customer } from '../../../client/umpire.ts';
import { action } from '../command.ts';
import { wrongUsage } from '../exit.ts';
import { customerFilter, withCustomerFilter } from '../find.ts';
import { hostFields, hostLabel, type HostLogin } from '../hosts/login.ts';
import { Trust, type TrustFlags } from '../hosts/trust.ts';
import { jumpLoginOf } from '../onboarding/recorded-access.ts';
import { nameKey, Records } from '../onboarding/records.ts';
import type { Session } from '../session.ts';
import { loginOf, withTrustFlags } from './onboard.ts';

/** A jump host is often the first thing that a new customer gets. */
const customerCalled = async ({ umpire }: Session, name: string): Promise<Customer> =>
  (await Records.of(umpire)).customer(name) ?? umpire.customers.create({ name });

/** The same host, reached through the jump host with this name, both by the service and by the user's own `ssh`. */
export const through = async (
  session: Session,
  name: string,
  customerId: string | null,
  login: HostLogin,
): Promise<HostLogin> => {
  const all = await Array.fromAsync(session.umpire.jumpHosts.all());
  const found = all.find((one) => one.customerId === customerId && nameKey(one.name) === nameKey(name));
  if (!found) throw wrongUsage(`There is no jump host "${name}" for this host. Add it with "umpire add jump-host".`);
  return { ...login, via: found.id, jump: (await jumpLoginOf(session, found.id)) ?? undefined };
};

const addJumpHost = async (
  session: Session,
  text: string,
  flags: TrustFlags & { name?: string; customer?: string },
): Promise<void> => {
  const { umpire, terminal } = session;
  const login = loginOf(text);
  const trust = new Trust(session, flags);
  const host = await trust.reach(login);
  const { user, address } = host;
  if (!(await trust.confirm([host]))) await session.confirm(`Add Umpire's SSH key to ${user}@${hostLabel(host)}?`);
  const customerId = flags.customer === undefined ? undefined : (await customerCalled(session, flags.customer)).id;
  const credential = await (customerId === undefined
    ? (await Records.of(umpire)).providerCredential(umpire, user)
    : umpire.credentials.defaultFor({ customerId, user }));
  const name = flags.name ?? address;
  const jumpHost = await umpire.jumpHosts.create({ name, customerId, ...hostFields(host, credential) });
  await trust.letIn(host, credential);
  await trust.openAll();
  terminal.done(`Added the jump host ${jumpHost.name}.`, jumpHost);
};

const listJumpHosts = async (session: Session): Promise<void> => {
  const items = await Array.fromAsync(session.umpire.jumpHosts.all(await customerFilter(session)));
  session.terminal.list(items, {
    columns: {
      name: ({ name }) => name,
      address: hostLabel,
      for: ({ customerName }) => customerName ?? 'arbiters',
      id: ({ id }) => id,
    },
    none: 'There are no jump hosts.',
  });
};

/** @param add the command `umpire add` */
export const addJumpHosts = (program: Command, add: Command): void => {
  withTrustFlags(add.command('jump-host <[user@]address>'))
    .description('add an SSH server through which Umpire reaches other hosts')
    .option('--name <name>', 'by default its address')
    .option('--customer <name>', 'whose nodes it serves; added if it is new. Without it, it serves arbiters')
    .action(action(addJumpHost));
  withCustomerFilter(program.command('jump-hosts')).description('list jump hosts').action(action(listJumpHosts));
};
