import { setTimeout as pause } from 'node:timers/promises';
import type { Command } from 'commander';
import type { TunnelKeys } from '../../../client/umpire.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { action } from '../command.ts';
import { EXIT, type ExitCode } from '../exit.ts';
import { needsIn, offerAwaitedWindow } from '../permits/offer-window.ts';
import { requireNoFreeze } from '../requests.ts';
import type { Session } from '../session.ts';
import { findingsText } from '../terminal/terminal.ts';
import { age, counted, duration, fullName, indented, oneLine } from '../terminal/text.ts';

interface Flags {
  readonly status?: true;
  readonly force?: true;
  readonly again?: true;
}

const STATES = {
  pending: 'is being updated.',
  failed: 'could not be updated.',
  absent: 'is not connected. It is updated when it connects.',
  'locked-out': 'cannot connect. Run this there as root:',
} as const;

const PHASES = {
  installing: 'The server still uses the old keys. It switches by itself once none of these needs them:',
  removing: 'The server uses the new keys, and has deleted the old ones. These nodes still trust the old keys:',
} as const;

const FORCE = '"umpire tunnels replace-keys --force" switches without them.';
const BACK_UP = 'Older backups lack the new keys. Make a backup now, and copy it elsewhere.';

const nodeText = ({ hostname: name, customerName, state, finding, command }: TunnelKeys['tunnels'][number]): string =>
  [
    `${fullName({ name, customerName })} ${STATES[state]}`,
    ...(finding ? [indented(findingsText([finding]))] : []),
    ...(command ? [indented(command)] : []),
  ].join('\n');

const invitationText = ({ id, customerName, expiresAt }: TunnelKeys['invitations'][number]): string =>
  oneLine(
    `The invitation ${id} (${customerName}) is open for another ${duration(Date.parse(expiresAt) - Date.now())}.`,
  );

const obstaclesText = ({ tunnels, invitations }: TunnelKeys): string =>
  indented([...tunnels.map(nodeText), ...invitations.map(invitationText)].join('\n'));

const lastReplaced = ({ replacedAt }: TunnelKeys): string =>
  replacedAt === null ? 'The keys have never been replaced.' : `The keys were replaced ${age(replacedAt)} ago.`;

const statusText = (keys: TunnelKeys): string =>
  keys.phase === null
    ? `${lastReplaced(keys)} Every node trusts only the current ones. The server uses ${keys.fingerprint}.`
    : `${PHASES[keys.phase]}\n${obstaclesText(keys)}`;

/** @returns null once the service can only wait */
const progressText = ({ phase, tunnels, invitations }: TunnelKeys): string | null => {
  if (phase === 'installing' && tunnels.length + invitations.length === 0) return 'Switching to the new keys.';
  const pending = tunnels.filter(({ state }) => state === 'pending').length;
  if (pending === 0) return null;
  return `${phase === 'installing' ? 'Installing the new' : 'Removing the old'} keys: ${counted(pending, 'node')} to go.`;
};

const follow = async ({ umpire, terminal }: Session, begun: TunnelKeys): Promise<TunnelKeys> => {
  let said = '';
  for (let keys = begun; ; keys = await umpire.tunnelKeys.get()) {
    const text = progressText(keys);
    if (text === null) return keys;
    if (text !== said) terminal.say((said = text));
    else await requireNoFreeze(umpire);
    await pause(SECOND_MS);
  }
};

const beginOrRetry = async (session: Session, { again }: Flags): Promise<TunnelKeys> => {
  const { tunnelKeys } = session.umpire;
  const keys = await tunnelKeys.get();
  if (keys.phase === 'installing' || (keys.phase === 'removing' && !again)) return tunnelKeys.retry();
  await session.confirm(`${lastReplaced(keys)} Replace them on the tunnel server and on every node that has a tunnel?`);
  return tunnelKeys.replace();
};

const forceSwitch = async (session: Session, keys: TunnelKeys): Promise<TunnelKeys> => {
  const { tunnels, invitations } = keys;
  const costs: string[] = [];
  if (tunnels.length > 0)
    costs.push(`${counted(tunnels.length, 'node')} can connect again only after somebody has run a command there`);
  if (invitations.length > 0) costs.push(`${counted(invitations.length, 'invitation')} will be revoked`);
  session.terminal.say(`These still need the old keys:\n${obstaclesText(keys)}`);
  await session.confirm(`If you switch now, ${costs.join(', and ')}. No vote is affected. Switch?`);
  return session.umpire.tunnelKeys.force({ without: [...tunnels, ...invitations].map(({ id }) => id) });
};

const followInWindow = async (session: Session, begun: TunnelKeys): Promise<TunnelKeys> => {
  const keys = await follow(session, begun);
  const needs = keys.tunnels.flatMap(({ finding }) => needsIn(finding));
  return (await offerAwaitedWindow(session, needs)) ? follow(session, await session.umpire.tunnelKeys.retry()) : keys;
};

const replace = async (session: Session, flags: Flags): Promise<TunnelKeys> => {
  const keys = await followInWindow(session, await beginOrRetry(session, flags));
  return flags.force && keys.phase === 'installing' ? follow(session, await forceSwitch(session, keys)) : keys;
};

const replaceKeys = async (session: Session, flags: Flags): Promise<ExitCode> => {
  const keys = await (flags.status ? session.umpire.tunnelKeys.get() : replace(session, flags));
  const advice = flags.status ? [] : [keys.phase === 'installing' ? FORCE : BACK_UP];
  session.terminal.done([statusText(keys), ...advice].join('\n'), keys);
  return keys.phase === null ? EXIT.yes : EXIT.person;
};

export const addReplaceTunnelKeys = (tunnels: Command): void => {
  tunnels
    .command('replace-keys')
    .summary('replace the keys of the tunnel server on all nodes')
    .description(
      'Gives every node new keys of the tunnel server, switches to them, and removes the old ones. Tunnels and votes stay up. It exits with 4 while it waits for a node or an invitation; Umpire then continues by itself, and you can run it again.',
    )
    .option('--status', 'only show how far it is')
    .option(
      '--force',
      'switch without the nodes that are missing, which then need a command, and revoke open invitations',
    )
    .option('--again', 'begin another replacement although some nodes still trust the keys before the last')
    .action(action(replaceKeys));
};
