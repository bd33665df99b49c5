import { setTimeout as pause } from 'node:timers/promises';
import type { Command } from 'commander';
import type { TunnelAddress } from '../../../client/umpire.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { action } from '../command.ts';
import { EXIT, type ExitCode } from '../exit.ts';
import { idOf } from '../find.ts';
import { needsIn, offerAwaitedWindow } from '../permits/offer-window.ts';
import { requireNoFreeze } from '../restore-behind.ts';
import type { Session } from '../session.ts';
import { findingsText } from '../terminal/terminal.ts';
import { counted, fullName, indented, oneLine } from '../terminal/text.ts';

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

export const addMoveTunnels = (tunnels: Command): void => {
  tunnels
    .command('move [customer]')
    .summary('move the tunnels to a new name or port of the tunnel server')
    .description(
      'Makes the nodes connect to the present UMPIRE_TUNNEL_ADDRESS. Each node keeps its old address unless a test connection to the new one works. Tunnels and votes stay up. It exits with 4 while a node is left; Umpire then continues by itself, and you can run it again.',
    )
    .option('--status', 'only show which nodes are left')
    .action(action(moveTunnels));
};
