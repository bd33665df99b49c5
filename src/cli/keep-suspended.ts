import type { Restore, Umpire } from '../../client/umpire.ts';
import type { Session } from './session.ts';
import { table } from './terminal/terminal.ts';

type Suspended = Restore['suspended'][number];
export type SuspendedToken = Restore['suspendedTokens'][number];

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

export const tokensTable = (tokens: readonly SuspendedToken[]): string =>
  table(tokens, {
    name: ({ name, clusterName }) => (clusterName ? `${name} on ${clusterName}` : name),
    may: ({ scopes }) => scopes.join(', '),
    customer: ({ customerName }) => customerName ?? 'all',
    id: ({ id }) => id,
  });

export const suspendedTokensText = (tokens: readonly SuspendedToken[]): string =>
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
