import type { Command } from 'commander';
import { nameKey } from '../../kernel/folded.ts';
import { action } from '../command.ts';
import { EXIT, notFound, Stop } from '../exit.ts';
import { pathOf } from '../find.ts';
import { suspendedTokensText, tokensTable, type SuspendedToken } from '../keep-suspended.ts';
import type { Session } from '../session.ts';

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
