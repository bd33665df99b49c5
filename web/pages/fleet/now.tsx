import { useAwaitedApprovals, useFleet } from '../../service/fleet.tsx';
import { AccessWindows } from '../../parts/access-windows.tsx';
import { Action } from '../../parts/action.tsx';
import { Terminal } from '../../parts/command.tsx';
import { Waiting } from '../../parts/findings.tsx';
import { Heading } from '../../parts/heading.tsx';
import { ApprovalLink } from '../../parts/links.tsx';
import { Section } from '../../parts/section.tsx';
import { Tally } from '../../parts/tally.tsx';
import type { FleetSummary, Headline } from '../../service/umpire.ts';
import { STATES } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';
import { WaitingClusters } from '../onboarding/waiting-clusters.tsx';
import { WithBriefing } from './briefing.tsx';
import { ClusterList, FewClusters } from './clusters.tsx';
import { FleetField } from './fleet-field.tsx';
import { DownGuests, ExposedGuests } from './guests.tsx';
import { OpenIncidents } from './open-incidents.tsx';

/** Beyond this, a cluster is a mark instead of a row. */
const MOST_ROWS = 12;

const wordsOf = ({ headline: { kind, count: n }, clusters }: FleetSummary) => {
  const { onboarded, withoutVote, byState, inMaintenance } = clusters;
  const announced = t('{n} cluster is in announced maintenance.|{n} clusters are in announced maintenance.', {
    n: inMaintenance,
  });
  const besides = { title: t('Something besides the maintenance needs attention'), lead: announced };
  const others = withoutVote > 0 ? t('{n} has none.|{n} have none.', { n: withoutVote }) : '';
  const haveVote = `${t('{n} cluster has the arbiter’s vote.|{n} clusters have the arbiter’s vote.', { n: onboarded })} ${others}`;
  const words: Record<Headline['kind'], { title: string; lead?: string | false }> = {
    no_clusters: {
      title: t('Your first cluster takes five minutes'),
      lead: t('An arbiter is a small machine of yours that gives your customers’ clusters one more vote.'),
    },
    votes_not_ok: {
      title:
        onboarded === 1
          ? t('The cluster needs attention')
          : t('{n} of {all} clusters needs attention|{n} of {all} clusters need attention', { n, all: onboarded }),
      lead:
        byState.ok > 0 &&
        t(
          'The other one would keep its quorum after a failure.|The other {n} would keep their quorum after a failure.',
          {
            n: byState.ok,
          },
        ),
    },
    guests_may_run_twice: { title: t('The votes are ok, but guests may run twice') },
    guests_down: {
      title: t('The votes are ok, but {n} guest is down|The votes are ok, but {n} guests are down', { n }),
    },
    guests_down_and_maintenance: besides,
    other_trouble_and_maintenance: besides,
    maintenance: { title: t('Nothing needs attention'), lead: announced },
    other_trouble: { title: t('The votes are ok, but something else needs attention'), lead: haveVote },
    ok: { title: t('Every cluster with the vote would keep its quorum after a failure'), lead: haveVote },
  };
  return words[kind];
};

const headingOf = (summary: FleetSummary, isStale: boolean) =>
  isStale
    ? ({ tone: 'unknown', title: t('The state of the clusters is unknown') } as const)
    : { tone: STATES[summary.headline.severity][0], ...wordsOf(summary) };

const Welcome = ({ summary }: { summary: FleetSummary }) => (
  <>
    <Heading {...wordsOf(summary)} />
    <Section title={t('If one of two nodes fails')}>
      <div class="why">
        <span>{t('without an arbiter')}</span>
        <Tally votes={{ expected: 2, total: 1, quorum: 2, qdevice: 0 }} deviceVotes={0} />
        <span>{t('the other one stops as well.')}</span>
        <span>{t('with an arbiter')}</span>
        <Tally votes={{ expected: 3, total: 2, quorum: 2, qdevice: 1 }} deviceVotes={1} />
        <span>{t('the other one keeps running.')}</span>
      </div>
    </Section>
    <div class="acts">
      <Action needs="operate" class="primary" to="/onboard">
        {t('Onboard a cluster')}
      </Action>
      <Action needs="operate" to="/invite">
        {t('Invite a cluster')}
      </Action>
    </div>
  </>
);

export const NowPage = () => {
  const { value: summary, error, isStale } = useFleet();
  const approvals = useAwaitedApprovals();
  if (!summary) return <Waiting error={error} />;
  const { onboarded, withoutVote, byState } = summary.clusters;
  return (
    <>
      {onboarded === 0 ? (
        <Welcome summary={summary} />
      ) : (
        <Heading {...headingOf(summary, isStale)}>
          <Action needs="operate" class="wide" to="/onboard">
            {t('Onboard a cluster')}
          </Action>
        </Heading>
      )}
      <AccessWindows />
      <OpenIncidents hasTrouble={byState.ok < onboarded} />
      <DownGuests of={summary} />
      {approvals.map((approval) => (
        <p class="sheet call busy bar">
          <strong>{t('Waiting for approval')}</strong> <ApprovalLink of={approval} />
        </p>
      ))}
      {onboarded > 0 && (
        <WithBriefing>
          {onboarded > MOST_ROWS ? <FleetField /> : <FewClusters most={MOST_ROWS} />}
          <ExposedGuests />
        </WithBriefing>
      )}
      <WaitingClusters />
      {onboarded === 0 && withoutVote > 0 && <ClusterList step={20} />}
      <Terminal args={['status', '--briefing']} />
    </>
  );
};
