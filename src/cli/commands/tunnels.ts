import { setTimeout as pause } from 'node:timers/promises';
import type { Command } from 'commander';
import type { Tunnel, TunnelAddress } from '../../../client/umpire.ts';
import { leftOnHost } from '../../kernel/guarded-commands.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { action } from '../command.ts';
import { ambiguous, EXIT, notFound, type ExitCode } from '../exit.ts';
import { customerFilter, idOf, withCustomerFilter } from '../find.ts';
import { needsIn, offerAwaitedWindow } from '../permits/offer-window.ts';
import { requireNoFreeze } from '../requests.ts';
import type { Session } from '../session.ts';
import { findingsText } from '../terminal/terminal.ts';
import { counted, fullName, indented, oneLine } from '../terminal/text.ts';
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

type UnmovedTunnel = TunnelAddress['tunnels'][number];

/** A new address has usually just restarted the service, and the nodes call again within ten seconds. */
const RETURN_MS = 15 * SECOND_MS;

const STATES = {
  'not-requested': '',
  pending: ' It is being moved.',
  failed: ' It could not be moved.',
  absent: ' It is not connected, and is moved when it connects.',
} as const;

const nodeText = ({ hostname: name, customerName, calls, state, finding }: UnmovedTunnel): string =>
  [
    oneLine(`${fullName({ name, customerName })} connects to ${calls ?? 'an unknown address'}.${STATES[state]}`),
    ...(finding ? [indented(findingsText([finding]))] : []),
  ].join('\n');

const only = (customerId: string | undefined, { address, tunnels }: TunnelAddress): TunnelAddress => ({
  address,
  tunnels: tunnels.filter((tunnel) => tunnel.customerId === (customerId ?? tunnel.customerId)),
});

/** Ends when the service can only wait. */
const moveAndFollow = async ({ umpire }: Session, customerId: string | undefined): Promise<TunnelAddress> => {
  let progress = only(customerId, await umpire.tunnelAddress.move({ customerId }));
  const absentUntil = performance.now() + RETURN_MS;
  const isAwaited = ({ state }: UnmovedTunnel): boolean =>
    state === 'pending' || (state === 'absent' && performance.now() < absentUntil);
  while (progress.tunnels.some(isAwaited)) {
    await requireNoFreeze(umpire);
    await pause(SECOND_MS);
    progress = only(customerId, await umpire.tunnelAddress.get());
  }
  return progress;
};

const moveTunnels = async (
  session: Session,
  customer: string | undefined,
  flags: { status?: true },
): Promise<ExitCode> => {
  const customerId = await idOf(session, customer, 'customer');
  let progress = only(customerId, await session.umpire.tunnelAddress.get());
  if (!flags.status && progress.tunnels.length > 0) {
    await session.confirm(`Move the tunnels of ${counted(progress.tunnels.length, 'node')} to ${progress.address}?`);
    progress = await moveAndFollow(session, customerId);
    const needs = progress.tunnels.flatMap(({ finding }) => needsIn(finding));
    if (await offerAwaitedWindow(session, needs)) progress = await moveAndFollow(session, customerId);
  }
  const { address, tunnels } = progress;
  const text =
    tunnels.length === 0
      ? `Every node${customer === undefined ? '' : ' of this customer'} connects to ${address}.`
      : `These do not use ${address} yet, so keep their address working:\n${indented(tunnels.map(nodeText).join('\n'))}`;
  return session.terminal.conclude(text, progress, tunnels.length === 0 ? EXIT.yes : EXIT.person);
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
  tunnels
    .command('move [customer]')
    .summary('move the tunnels to a new name or port of the tunnel server')
    .description(
      'Makes the nodes connect to the present UMPIRE_TUNNEL_ADDRESS. Each node keeps its old address unless a test connection to the new one works. Tunnels and votes stay up. It exits with 4 while a node is left; Umpire then continues by itself, and you can run it again.',
    )
    .option('--status', 'only show which nodes are left')
    .action(action(moveTunnels));
};
