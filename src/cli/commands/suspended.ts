import type { Command } from 'commander';
import type { Restore, Umpire } from '../../../client/umpire.ts';
import { nameKey } from '../../kernel/folded.ts';
import { action } from '../command.ts';
import { EXIT, notFound, Stop } from '../exit.ts';
import { pathOf } from '../find.ts';
import type { Session } from '../session.ts';
import { table } from '../terminal/terminal.ts';

type Suspended = Restore['suspended'][number];
type SuspendedToken = Restore['suspendedTokens'][number];

const COLUMNS = {
  customer: ({ customerName }: Suspended) => customerName,
  what: ({ hostname }: Suspended) => (hostname === null ? 'invitation' : `host ${hostname}`),
  'outside address': ({ outsideAddress }: Suspended) => outsideAddress,
  id: ({ id }: Suspended) => id,
};

export const suspendedText = (suspended: readonly Suspended[]): string =>
  `These are suspended, because you may have revoked or deleted them after the backup:
${table(suspended, COLUMNS)}
To drop one: "umpire invitations revoke ID" or "umpire tunnels delete ID"`;

const tokensTable = (tokens: readonly SuspendedToken[]): string =>
  table(tokens, {
    name: ({ name, clusterName }) => (clusterName ? `${name} on ${clusterName}` : name),
    may: ({ scopes }) => scopes.join(', '),
    customer: ({ customerName }) => customerName ?? 'all',
    id: ({ id }) => id,
  });

const suspendedTokensText = (tokens: readonly SuspendedToken[]): string =>
  `These tokens are suspended, because you may have revoked or rotated them after the backup:
${tokensTable(tokens)}
To drop one: umpire tokens drop NAME`;

export const offerToKeep = async (session: Session, umpire: Umpire): Promise<void> => {
  // After a rollback, a command from npm ends the freeze of version 1.2, which suspends no token.
  const { suspended = [], suspendedTokens = [] } = (await umpire.restore.get()) as Partial<Restore>;
  await offer(session, umpire, suspendedTokens, suspendedTokensText(suspendedTokens), 'tokens');
  await offer(session, umpire, suspended, suspendedText(suspended), 'invitations');
};

/** `--yes` keeps none, because a script that was written for the other question has not seen them. */
const offer = async (
  { terminal, flags }: Session,
  umpire: Umpire,
  suspended: readonly { readonly id: string }[],
  text: string,
  command: string,
): Promise<void> => {
  if (suspended.length === 0) return;
  terminal.say(`\n${text}`);
  if (!flags.yes) terminal.say('Recommended answer: no, unless you are sure of them all. No vote needs them.');
  if (!flags.yes && /^y(es)?$/i.test(await terminal.ask('Keep them? [y/N]')))
    await umpire.restore.keep({ ids: suspended.map(({ id }) => id) });
  else terminal.say(`They stay suspended. To keep them later: umpire ${command} keep`);
};

/** @param names none for all */
const findSuspended = async ({ umpire }: Session, names: readonly string[]): Promise<SuspendedToken[]> => {
  const { suspendedTokens: all } = await umpire.restore.get();
  const named = names.flatMap((name) => {
    const found = all.filter((one) => [one.id, one.name, pathOf(one)].map(nameKey).includes(nameKey(name)));
    if (found.length === 1) return found;
    const problem = found.length === 0 ? 'No suspended token is' : 'Give an id, because several tokens are';
    throw notFound(`${problem} called "${name}". "umpire tokens keep" lists them.`);
  });
  return names.length === 0 ? all : [...new Set(named)];
};

const keep = async (session: Session, names: string[]): Promise<void> => {
  const { umpire, terminal } = session;
  const items = await findSuspended(session, names);
  if (items.length === 0) return terminal.done('No token is suspended.', { items });
  terminal.say(suspendedTokensText(items));
  await session.confirm('Keep them?');
  await umpire.restore.keep({ ids: items.map(({ id }) => id) });
  terminal.done('They work again.', { items });
};

const drop = async (session: Session, names: string[]): Promise<void> => {
  const { umpire, terminal } = session;
  const items = await findSuspended(session, names);
  if (items.some(({ clusterId }) => clusterId !== null))
    throw new Stop(EXIT.usage, 'agent_token', 'The token of an agent ends with: umpire agent remove CLUSTER');
  terminal.say(tokensTable(items));
  await session.confirm('Revoke them?');
  for (const { id } of items) await umpire.tokens.delete(await umpire.tokens.get(id));
  terminal.done('They are revoked.', { items });
};

export const addTokens = (program: Command): void => {
  const tokens = program.command('tokens').description('keep or drop the tokens that a restore has suspended');
  tokens.command('keep [name...]').description('make them work again; by default all').action(action(keep));
  tokens.command('drop <name...>').description('revoke them').action(action(drop));
};
