import { useFleet, useOpenIncidents } from '../../service/fleet.tsx';
import { AccessWindows } from '../../parts/access-windows.tsx';
import { Action } from '../../parts/action.tsx';
import { Terminal } from '../../parts/command.tsx';
import { Waiting } from '../../parts/findings.tsx';
import { Heading } from '../../parts/heading.tsx';
import { Section } from '../../parts/section.tsx';
import { Tally } from '../../parts/tally.tsx';
import { useLive } from '../../service/live.ts';
import { umpire, type FleetSummary, type Incident } from '../../service/umpire.ts';
import { STATES } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';
import { seriousAmong } from '../incidents/incident-state.ts';
import { WaitingClusters } from '../onboarding/waiting-clusters.tsx';
import { WithBriefing } from './briefing.tsx';
import { ClusterList, FewClusters } from './clusters.tsx';
import { FleetField } from './fleet-field.tsx';
import { DownGuests, ExposedGuests } from './guests.tsx';
import { OpenIncidents } from './open-incidents.tsx';

/** Beyond this, a cluster is a mark instead of a row. */
const MOST_ROWS = 12;

const headlineOf = (
  { needsAttention, clusters, guestsDown }: FleetSummary,
  worst: Incident | undefined,
  isStale: boolean,
) => {
  const { onboarded, byState, announced } = clusters;
  const n = onboarded - byState.ok - announced;
  if (isStale) return { tone: 'unknown', title: t('The state of the clusters is unknown') } as const;
  if (n === 0 && announced > 0)
    return {
      tone: needsAttention ? STATES[worst?.severity ?? 'warning'][0] : 'ok',
      title: needsAttention ? t('Something besides the maintenance needs attention') : t('Nothing needs attention'),
      lead: t('{n} cluster is in announced maintenance.|{n} clusters are in announced maintenance.', { n: announced }),
    } as const;
  const down = guestsDown.flatMap(({ guests }) => guests).length;
  if (n === 0 && down > 0)
    return {
      tone: worst?.severity === 'critical' ? 'lost' : 'serious',
      title: t('The votes are ok, but {n} guest is down|The votes are ok, but {n} guests are down', { n: down }),
    } as const;
  if (n === 0)
    return {
      tone: needsAttention ? STATES[worst?.severity ?? 'warning'][0] : 'ok',
      title: needsAttention
        ? t('The votes are ok, but something else needs attention')
        : t('Every cluster would keep its quorum after a failure'),
      lead: t('{n} cluster has the arbiter’s vote.|{n} clusters have the arbiter’s vote.', { n: onboarded }),
    } as const;
  const isCritical = byState.lost > 0 || worst?.severity === 'critical';
  return {
    tone: isCritical ? 'lost' : byState['at-risk'] > 0 ? 'risk' : 'unknown',
    title:
      onboarded === 1
        ? t('The cluster needs attention')
        : t('{n} of {all} clusters needs attention|{n} of {all} clusters need attention', { n, all: onboarded }),
    lead:
      byState.ok > 0 &&
      t('The other one would keep its quorum after a failure.|The other {n} would keep their quorum after a failure.', {
        n: byState.ok,
      }),
  } as const;
};

const Welcome = () => (
  <>
    <Heading
      title={t('Your first cluster takes five minutes')}
      lead={t('An arbiter is a small machine of yours that gives your customers’ clusters one more vote.')}
    />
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
  const [worst] = seriousAmong(useOpenIncidents().value);
  const isEmpty = summary?.clusters.onboarded === 0;
  const hasRegistered = useLive(
    async () => isEmpty && (await umpire.clusters.list({ limit: 1 })).total > 0,
    [isEmpty],
  ).value;
  if (!summary) return <Waiting error={error} />;
  const { onboarded, byState } = summary.clusters;
  return (
    <>
      {onboarded === 0 ? (
        <Welcome />
      ) : (
        <Heading {...headlineOf(summary, worst, isStale)}>
          <Action needs="operate" class="wide" to="/onboard">
            {t('Onboard a cluster')}
          </Action>
        </Heading>
      )}
      <AccessWindows />
      <OpenIncidents hasTrouble={byState.ok < onboarded} />
      <DownGuests of={summary} />
      {onboarded > 0 && (
        <WithBriefing>
          {onboarded > MOST_ROWS ? <FleetField /> : <FewClusters most={MOST_ROWS} />}
          <ExposedGuests />
        </WithBriefing>
      )}
      <WaitingClusters />
      {hasRegistered && <ClusterList step={20} />}
      <Terminal args={['status', '--briefing']} />
    </>
  );
};
