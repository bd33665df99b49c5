import { Option, type Command } from 'commander';
import type { Token } from '../../../client/umpire.ts';
import { nameKey } from '../../kernel/folded.ts';
import { TOKEN_SCOPES, type TokenScope } from '../../kernel/token-scopes.ts';
import { action } from '../command.ts';
import { notFound } from '../exit.ts';
import { customerFilter, idOf, pathOf, withCustomerFilter } from '../find.ts';
import type { Session } from '../session.ts';
import { age } from '../terminal/text.ts';
import { addressForPeople, forwardingLine, isInContainer, isLoopback } from '../this-machine.ts';

const isColleague = ({ origin }: Token): boolean => origin === 'colleague';

const list = async (session: Session): Promise<void> => {
  const items = (await Array.fromAsync(session.umpire.tokens.all(await customerFilter(session)))).filter(isColleague);
  session.terminal.list(items, {
    columns: {
      name: ({ name }) => name,
      may: ({ scopes, suspended }) => (suspended ? 'nothing, until "umpire tokens keep"' : scopes.join(', ')),
      customer: ({ customerName }) => customerName ?? 'all',
      'last seen': ({ lastUsedAt }) => lastUsedAt,
    },
    forPeople: { 'last seen': ({ lastUsedAt }) => (lastUsedAt === null ? 'never' : `${age(lastUsedAt)} ago`) },
    none: 'There are no colleagues yet. Add one: umpire colleagues add NAME',
  });
};

const welcome = (address: string, token: string): string[] => [
  `Your token:     ${token}`,
  ...(isLoopback(address) ? [`First run:      ${forwardingLine(address, null)}`] : []),
  `The dashboard:  open ${address} and paste the token`,
  `The command:    umpire login ${address}   (download it from ${address}/cli)`,
];

const add = async (session: Session, name: string, flags: { may: TokenScope; customer?: string }): Promise<void> => {
  const { umpire, terminal, target } = session;
  const customerId = await idOf(session, flags.customer, 'customer');
  const url = addressForPeople(target.url, await umpire.me.get());
  const added = await umpire.tokens.create({ name, scopes: [flags.may], customerId, colleague: true });
  const withTls = isInContainer() ? 'With TLS (/manual/how-to/containers#settings)' : 'After "umpire tls"';
  const lines = [
    `Added ${pathOf(added)}, with the scope ${flags.may}. Pass this on privately; the token is shown only this once.`,
    ...welcome(url, added.token).map((line) => `  ${line}`),
    ...(isLoopback(url) ? [`That needs an SSH login on this server. ${withTls}, the address alone is enough.`] : []),
  ];
  if (terminal.format === 'names') terminal.print(added.token);
  else terminal.done(lines.join('\n'), { ...added, url });
};

const findColleague = (tokens: readonly Token[], name: string): Token => {
  const colleagues = tokens.filter(isColleague);
  const found = colleagues.find((one) => nameKey(pathOf(one)) === nameKey(name));
  if (found) return found;
  const names = colleagues.map(pathOf).join(', ') || 'none';
  throw notFound(`No colleague is called "${name}". There are: ${names}.`);
};

/** The tokens that a colleague could go on using. That of the caller stays valid, or nobody might be left to replace the others. */
const seenBy = async ({ umpire }: Session, { id }: Token): Promise<{ others: Token[]; own: Token[] }> => {
  const [seen, me] = await Promise.all([Array.fromAsync(umpire.tokens.all({ seenBy: id })), umpire.me.get()]);
  return { others: seen.filter((token) => token.id !== me.id), own: seen.filter((token) => token.id === me.id) };
};

const namesOf = (tokens: readonly Token[]): string => tokens.map(pathOf).join(', ');

const remove = async (session: Session, name: string, { keepTokens }: { keepTokens?: boolean }): Promise<void> => {
  const { umpire, terminal } = session;
  const colleague = findColleague(await Array.fromAsync(umpire.tokens.all()), name);
  const { others, own } = await seenBy(session, colleague);
  const [revoked, stillValid] = keepTokens ? [[], [...others, ...own]] : [others, own];
  if (revoked.length > 0)
    terminal.say(
      `They have seen these tokens, which are revoked too unless you add --keep-tokens: ${namesOf(revoked)}`,
    );
  await session.confirm(`End the access of ${pathOf(colleague)}?`);
  // The colleague comes last, so that the command can be repeated after an interruption.
  for (const token of [...revoked, colleague]) await umpire.tokens.delete(token);
  const lines = [`Removed ${pathOf(colleague)}. Their token, their browser sessions and their invitations have ended.`];
  if (revoked.length > 0)
    lines.push(`Revoked ${namesOf(revoked)}. The people and programs that used them need new ones.`);
  if (stillValid.length > 0)
    lines.push(
      `They have seen these tokens, which stay valid: ${namesOf(stillValid)}. Replace them under Settings in the dashboard.`,
    );
  terminal.done(lines.join('\n'), { ...colleague, revoked, stillValid });
};

export const addColleagues = (program: Command): void => {
  const colleagues = withCustomerFilter(program.command('colleagues'))
    .summary('list, add and remove the people who have access')
    .description('Lists the people who have a token of their own. What they do is recorded under their name.')
    .action(action(list));
  colleagues
    .command('add <name>')
    .description('give somebody access to the dashboard and the command')
    .addOption(new Option('--may <scope>', 'what they may do').choices(TOKEN_SCOPES).default('operate'))
    .option('--customer <name>', "only for this customer's clusters")
    .action(action(add));
  colleagues
    .command('remove <[customer/]name>')
    .description('end their access at once, and revoke the tokens that they created or rotated')
    .option('--keep-tokens', 'leave those tokens valid')
    .action(action(remove));
};
