import { UmpireError, type FleetCheck, type FoundVote, type VoteState } from '../../../client/umpire.ts';
import { idOf, find } from '../find.ts';
import type { Session } from '../session.ts';
import type { ServiceLogin } from '../sign-in/service-login.ts';
import { fullName } from '../terminal/text.ts';
import { diagnosisText } from '../terminal/diagnosis.ts';
import { sessionOfCheck, type Checked } from './plugin.ts';

export interface Selection {
  readonly arbiter?: string;
  readonly customer?: string;
  /** Of the incidents, only a low disk counts. */
  readonly votesOnly?: boolean;
}

export const queryOf = async (session: Session, { arbiter, customer, votesOnly }: Selection) => ({
  arbiterId: await idOf(session, arbiter, 'arbiter'),
  customerId: await idOf(session, customer, 'customer'),
  votesOnly: votesOnly ? ('true' as const) : undefined,
});

const lineOf = ({ state, clusterName, customerName, summary }: FleetCheck['items'][number]): string =>
  `${state}: ${fullName({ name: clusterName ?? '', customerName })}: ${summary}`;

export const checkFleet = async (login: ServiceLogin, selection: Selection, isJson: boolean): Promise<Checked> => {
  const session = sessionOfCheck(login);
  const { votesOnly, ...filter } = await queryOf(session, selection);
  const unwell = { ...filter, state: 'not-ok' } as const;
  const { status, summary, total, items } = await session.umpire.fleet.check({ ...unwell, votesOnly });
  const count = (state: VoteState): number => items.filter((item) => item.state === state).length;
  const clusters = isJson ? session.umpire.clusters.all({ ...unwell, sort: 'trouble', limit: 500 }) : [];
  return {
    status,
    summary,
    figures: [
      `ok=${total - items.length};;;0;${total}`,
      `at_risk=${count('at-risk')};0;;0;${total}`,
      `lost=${count('lost')};;0;0;${total}`,
      `unknown=${count('unknown')};;;0;${total}`,
    ],
    details: items.map(lineOf),
    json: { items: await Array.fromAsync(clusters), total },
  };
};

const findVote = async (session: Session, q: string): Promise<FoundVote> => {
  try {
    return await session.umpire.votes.find({ q });
  } catch (thrown) {
    if (!(thrown instanceof UmpireError) || (thrown.status !== 404 && thrown.status !== 400)) throw thrown;
    // The name is empty or does not fit one cluster. `find` explains that, and suggests other names.
    const { id } = await find(session, q, 'cluster');
    return session.umpire.votes.find({ q: id });
  }
};

export const checkCluster = async (login: ServiceLogin, name: string): Promise<Checked> => {
  const { clusterName, customerName, vote, check } = await findVote(sessionOfCheck(login), name);
  const { total, quorum, expected, qdevice } = vote.votes;
  const figures = [
    `votes=${total ?? 'U'};${expected === null ? '' : `${expected}:`};${quorum === null ? '' : `${quorum}:`};0;${expected ?? ''}`,
    `arbiter_votes=${qdevice ?? 'U'};;;0`,
    `losses_survived=${vote.lossesSurvived.withArbiter ?? 'U'};;;0`,
  ];
  const { diagnosis, findings } = vote;
  // The summary has the first line of a diagnosis. A cluster that is not onboarded has none.
  const [reason = '', ...details] = diagnosis
    ? diagnosisText(diagnosis).split('\n').with(0, '')
    : findings.filter(({ severity }) => severity !== 'info').map(({ message }) => message);
  const summary = `${fullName({ name: clusterName ?? name, customerName })}: ${check.summary} ${reason}`;
  return { status: check.status, summary, figures, details, json: vote };
};
