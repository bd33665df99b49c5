import type { Command } from 'commander';
import type { Credential, Customer } from '../../../client/umpire.ts';
import { action } from '../command.ts';
import { EXIT, Stop, wrongUsage } from '../exit.ts';
import { hostLabel, type HostLogin } from '../hosts/login.ts';
import { Trust, type TrustFlags } from '../hosts/trust.ts';
import { jumpLoginOf } from '../onboarding/jump-logins.ts';
import { nameKey, Records } from '../onboarding/records.ts';
import type { Session } from '../session.ts';
import { loginOf, withTrustFlags } from './onboard.ts';
import { customerFilter, withCustomerFilter } from '../customer-filter.ts';

/** A jump host is often the first thing that a new customer gets. */
const customerCalled = async ({ umpire }: Session, name: string): Promise<Customer> =>
  (await Records.of(umpire)).customer(name) ?? umpire.customers.create({ name });

const credentialFor = async (
  { umpire }: Session,
  customerId: string | undefined,
  user: string,
): Promise<Credential> => {
  if (customerId !== undefined) return umpire.credentials.defaultFor({ customerId, user });
  return (await Records.of(umpire)).providerCredential(umpire, user);
};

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
  const login = loginOf(text);
  const trust = new Trust(session, flags);
  const host = await trust.scan(login);
  if (!host) throw new Stop(EXIT.no, 'ssh_unreachable', `Umpire gets no answer from SSH at ${hostLabel(login)}.`);
  const { user, address, sshPort, fingerprint: hostKeyFingerprint } = host;
  if (!(await trust.confirm([host]))) await session.confirm(`Add Umpire's SSH key to ${user}@${hostLabel(host)}?`);
  const customerId = flags.customer === undefined ? undefined : (await customerCalled(session, flags.customer)).id;
  const credential = await credentialFor(session, customerId, user);
  const jumpHost = await session.umpire.jumpHosts.create({
    name: flags.name ?? address,
    customerId,
    address,
    sshPort,
    hostKeyFingerprint,
    credentialId: credential.id,
  });
  await trust.letIn(host, credential);
  await trust.openAll();
  session.terminal.done(`Added the jump host ${jumpHost.name}.`, jumpHost);
};

const listJumpHosts = async (session: Session): Promise<void> => {
  const items = await Array.fromAsync(session.umpire.jumpHosts.all(await customerFilter(session)));
  session.terminal.show({
    json: { items },
    rows: items,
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
