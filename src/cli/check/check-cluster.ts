import { UmpireError, type FoundVote } from '../../../client/umpire.ts';
import { find } from '../find.ts';
import type { Session } from '../session.ts';
import type { ServiceLogin } from '../sign-in/service-login.ts';
import { diagnosisText } from '../terminal/diagnosis.ts';
import { countOf } from '../terminal/tally.ts';
import { fullName } from '../terminal/text.ts';
import { sessionOfCheck, urgencyOf, type Checked } from './plugin.ts';

type NamedVote = Pick<FoundVote, 'clusterName' | 'customerName' | 'vote'>;

const findVote = async (session: Session, q: string): Promise<NamedVote> => {
  try {
    return await session.umpire.votes.find({ q });
  } catch (thrown) {
    if (!(thrown instanceof UmpireError) || (thrown.status !== 404 && thrown.status !== 400)) throw thrown;
    // The name is empty or does not fit one cluster. `find` explains that, and suggests other names.
    const { id, name, customerName } = await find(session, q, 'cluster');
    return { clusterName: name, customerName, vote: await session.umpire.votes.get(id) };
  }
};

export const checkCluster = async (login: ServiceLogin, name: string): Promise<Checked> => {
  const { clusterName, customerName, vote } = await findVote(sessionOfCheck(login), name);
  const { total, quorum, expected, qdevice } = vote.votes;
  const figures = [
    `votes=${total ?? 'U'};${expected === null ? '' : `${expected}:`};${quorum === null ? '' : `${quorum}:`};0;${expected ?? ''}`,
    `arbiter_votes=${qdevice ?? 'U'};;;0`,
    `losses_survived=${vote.lossesSurvived.withArbiter ?? 'U'};;;0`,
  ];
  const { diagnosis, findings } = vote;
  // A cluster that is not onboarded has no diagnosis.
  const [reason = '', ...details] = diagnosis
    ? diagnosisText(diagnosis).split('\n')
    : findings.filter(({ severity }) => severity !== 'info').map(({ message }) => message);
  const summary = `${fullName({ name: clusterName ?? name, customerName })}: ${countOf(vote)}. ${reason}`;
  return { state: urgencyOf(vote), summary, figures, details, json: vote };
};
