import type { FoundVote } from '../../../client/umpire.ts';
import { find } from '../find.ts';
import { Session } from '../session.ts';
import type { ServiceLogin } from '../sign-in/service-login.ts';

export type NamedVote = Pick<FoundVote, 'clusterName' | 'customerName' | 'vote'>;

/** As with --yes, only a whole name counts: a check must not drift to another cluster. */
export const sessionOfCheck = (login: ServiceLogin): Session => new Session({ yes: true }, login);

/** Takes two requests, but works with any version of the service, and explains a name that does not fit one cluster. */
export const searchVote = async (login: ServiceLogin, text: string): Promise<NamedVote> => {
  const session = sessionOfCheck(login);
  const { id, name, customerName } = await find(session, text, 'cluster');
  return { clusterName: name, customerName, vote: await session.umpire.votes.get(id) };
};
