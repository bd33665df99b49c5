import type { Command } from 'commander';
import type { Tunnel } from '../../../client/umpire.ts';
import { leftOnHost } from '../../kernel/guarded-commands.ts';
import { action } from '../command.ts';
import { customerFilter, withCustomerFilter } from '../customer-filter.ts';
import { ambiguous, notFound } from '../exit.ts';
import type { Session } from '../session.ts';
import { fullName } from '../terminal/text.ts';
import { addMoveTunnels } from './move-tunnels.ts';
import { addReplaceTunnelKeys } from './replace-tunnel-keys.ts';

const tunnelsOf = async (session: Session, customer: string | undefined): Promise<Tunnel[]> =>
  Array.fromAsync(session.umpire.tunnels.all(await customerFilter(session, customer)));

const nameOf = ({ hostname: name, customerName }: Tunnel): string => fullName({ name, customerName });

const listTunnels = async (session: Session, customer: string | undefined): Promise<void> => {
  const items = await tunnelsOf(session, customer);
  session.terminal.list(items, {
    columns: {
      node: ({ hostname }) => hostname,
      customer: ({ customerName }) => customerName,
      address: ({ address }) => address,
      state: ({ state, suspended }) => (suspended ? 'suspended' : state),
      id: ({ id }) => id,
    },
    none: 'No node has a tunnel.',
  });
};

const deleteTunnel = async (session: Session, name: string, { customer }: { customer?: string }): Promise<void> => {
  const all = await tunnelsOf(session, customer);
  const matches = all.filter(({ id, hostname }) => id === name || hostname.toLowerCase() === name.toLowerCase());
  const [tunnel] = matches;
  if (!tunnel) throw notFound(`No node called "${name}" has a tunnel.`);
  const choices = matches.map((one) => `${nameOf(one)}  ${one.id}`);
  if (choices.length > 1) throw ambiguous(`"${name}" fits several. Give one of these ids:`, choices);
  await session.confirm(`Delete the tunnel of ${nameOf(tunnel)}? It will need a new invitation to connect again.`);
  await session.umpire.tunnels.delete(tunnel);
  session.terminal.done(`Deleted. ${leftOnHost(tunnel)}`, tunnel);
};

export const addTunnels = (program: Command): void => {
  const tunnels = withCustomerFilter(program.command('tunnels [customer]'))
    .description('list the nodes that have a tunnel, and whether they are connected')
    .action(action(listTunnels));
  tunnels
    .command('delete <node>')
    .description('delete a tunnel that no cluster uses, by its id or the name of its node')
    .option('--customer <name>', 'whose node it is')
    .action(action(deleteTunnel));
  addReplaceTunnelKeys(tunnels);
  addMoveTunnels(tunnels);
};
