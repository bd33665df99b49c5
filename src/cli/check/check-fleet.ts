import {
  UmpireError,
  type ClusterWithVote,
  type Incident,
  type VoteState,
  type FoundVote,
} from '../../../client/umpire.ts';
import { idOf, find } from '../find.ts';
import { readinessTrouble } from '../service-trouble.ts';
import type { Session } from '../session.ts';
import type { ServiceLogin } from '../sign-in/service-login.ts';
import { isMuted } from '../terminal/incidents.ts';
import { counted, fullName } from '../terminal/text.ts';
import { diagnosisText } from '../terminal/diagnosis.ts';
import { countOf } from '../terminal/tally.ts';
import { sessionOfCheck, urgencyOf, type Checked } from './plugin.ts';

/** A known problem must not hide behind an unknown one. */
const WORST_FIRST: readonly VoteState[] = ['lost', 'at-risk', 'unknown'];

/** Monitoring systems show the summary in one line. */
const NAMED_INCIDENTS = 3;

/** This check is about the votes and about Umpire. */
const ABOUT_GUESTS: readonly string[] = ['guest_down', 'guest_unprotected'];

type Filter = Readonly<Record<'arbiterId' | 'customerId', string | undefined>>;

export interface Selection {
  readonly arbiter?: string;
  readonly customer?: string;
  /** Of the incidents, only a low disk counts. */
  readonly votesOnly?: boolean;
}

/** Umpire itself would alert nobody during a grace period, or while an incident is muted. */
const needsAttention = ({ notified, mutedUntil, diagnosis }: Incident): boolean =>
  notified && !isMuted({ mutedUntil }) && !ABOUT_GUESTS.includes(diagnosis.cause);

/** Without room on its disk, Umpire stores no readings, so what it says about the votes gets old. */
const isAboutLowDisk = ({ diagnosis }: Incident): boolean => diagnosis.cause === 'umpire_disk_low';

/** What no vote shows, such as an expired certificate, or a full disk on which Umpire stores no readings. */
const otherTrouble = async (
  session: Session,
  filter: Filter,
  unwell: readonly ClusterWithVote[],
  votesOnly: boolean | undefined,
): Promise<string[]> => {
  const isSelection = filter.arbiterId !== undefined || filter.customerId !== undefined;
  if (votesOnly && isSelection) return [];
  const [unready, incidents] = await Promise.all([
    isSelection ? [] : readinessTrouble(session),
    Array.fromAsync(session.umpire.incidents.all({ ...filter, state: 'open', limit: 500 })),
  ]);
  if (unready.length > 0) return unready;
  const shown = new Set(unwell.map(({ vote }) => vote?.diagnosis?.key));
  const others = incidents
    .filter(({ key, clearedAt }) => clearedAt === null && !shown.has(key))
    .filter(votesOnly ? isAboutLowDisk : needsAttention);
  const unnamed = others.length - NAMED_INCIDENTS;
  return [
    ...others.slice(0, NAMED_INCIDENTS).map(({ diagnosis }) => diagnosis.what),
    ...(unnamed > 0 ? [`${counted(unnamed, 'more incident')}.`] : []),
  ];
};

export const checkFleet = async (
  login: ServiceLogin,
  { arbiter, customer, votesOnly }: Selection,
): Promise<Checked> => {
  const session = sessionOfCheck(login);
  const filter = {
    arbiterId: await idOf(session, arbiter, 'arbiter'),
    customerId: await idOf(session, customer, 'customer'),
  };
  const { total } = await session.umpire.clusters.list({ ...filter, state: 'onboarded', limit: 1 });
  const items = await Array.fromAsync(
    session.umpire.clusters.all({ ...filter, state: 'not-ok', sort: 'trouble', limit: 500 }),
  );
  const count = (state: VoteState): number => items.filter(({ vote }) => vote?.state === state).length;
  const found = WORST_FIRST.filter((state) => count(state) > 0);
  const trouble = await otherTrouble(session, filter, items, votesOnly);
  const urgencies = items.flatMap(({ vote }) => (vote ? urgencyOf(vote) : []));
  if (trouble.length > 0) urgencies.push('at-risk');
  const votes =
    found.length === 0
      ? `${counted(total, 'cluster')} ok`
      : `${found.map((state) => `${count(state)} ${state.replace('-', ' ')}`).join(', ')} of ${counted(total, 'cluster')}`;
  return {
    state: WORST_FIRST.find((state) => urgencies.includes(state)) ?? 'ok',
    summary: [...trouble, votes].join(' '),
    figures: [
      `ok=${total - items.length};;;0;${total}`,
      `at_risk=${count('at-risk')};0;;0;${total}`,
      `lost=${count('lost')};;0;0;${total}`,
      `unknown=${count('unknown')};;;0;${total}`,
    ],
    details: items.map(
      ({ vote, ...cluster }) => `${vote?.state ?? ''}: ${fullName(cluster)}: ${vote?.diagnosis?.what ?? ''}`,
    ),
    json: { items, total },
  };
};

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
