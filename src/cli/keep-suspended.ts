import type { Restore, Umpire } from '../../client/umpire.ts';
import type { Session } from './session.ts';
import { table } from './terminal/terminal.ts';

type Suspended = Restore['suspended'][number];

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

/** `--yes` keeps none, because a script that was written for the other question has not seen them. */
export const offerToKeep = async ({ terminal, flags }: Session, umpire: Umpire): Promise<void> => {
  const { suspended } = await umpire.restore.get();
  if (suspended.length === 0) return;
  terminal.say(`\n${suspendedText(suspended)}`);
  if (!flags.yes) terminal.say('Recommended answer: no, unless you are sure of them all. No vote needs them.');
  if (!flags.yes && /^y(es)?$/i.test(await terminal.ask('Keep them? [y/N]')))
    await umpire.restore.keep({ ids: suspended.map(({ id }) => id) });
  else terminal.say('They stay suspended. To keep them later: umpire invitations keep');
};
