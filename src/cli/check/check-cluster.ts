import { Connection } from '../../../client/connection.ts';
import { UmpireError } from '../../../client/errors.ts';
import type { ServiceLogin } from '../sign-in/service-login.ts';
import { diagnosisText } from '../terminal/diagnosis.ts';
import { countOf } from '../terminal/tally.ts';
import { fullName } from '../terminal/text.ts';
import { urgencyOf, type Checked } from './plugin.ts';
import type { NamedVote } from './search.ts';

const findVote = async (login: ServiceLogin, q: string): Promise<NamedVote> => {
  try {
    // This is `votes.find`, without loading the rest of the client.
    return await new Connection(login.settings).json('GET', '/v1/search/vote', { query: { q } });
  } catch (thrown) {
    if (!(thrown instanceof UmpireError) || (thrown.status !== 404 && thrown.status !== 400)) throw thrown;
    // Either the name is empty or does not fit one cluster, or the service is 0.6 or older.
    const { searchVote } = await import('./search.ts');
    return searchVote(login, q);
  }
};

export const checkCluster = async (login: ServiceLogin, name: string): Promise<Checked> => {
  const { clusterName, customerName, vote } = await findVote(login, name);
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
