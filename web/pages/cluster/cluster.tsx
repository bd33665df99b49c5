import { link } from '../../frame/address.ts';
import { AboutCustomer } from '../../parts/about-customer.tsx';
import { Action } from '../../parts/action.tsx';
import { pathOf, Terminal } from '../../parts/command.tsx';
import { ConformanceSection } from '../../parts/conformance.tsx';
import { Findings, Prose, Waiting } from '../../parts/findings.tsx';
import { Heading } from '../../parts/heading.tsx';
import { ArbiterLink, CustomerLink } from '../../parts/links.tsx';
import { Facts, Section } from '../../parts/section.tsx';
import { Losses } from '../../parts/tally.tsx';
import { useLive } from '../../service/live.ts';
import { isMsp } from '../../service/session.ts';
import { staleVote } from '../../service/stale.ts';
import { umpire, type Cluster, type Vote } from '../../service/umpire.ts';
import { age, day, dayAndTime } from '../../words/format.ts';
import { t } from '../../words/translate.ts';
import { causesOf, meaningOf } from '../../words/vote-words.ts';
import { AlertActions, titleOf } from '../alerts/alert-actions.tsx';
import { JobList } from '../jobs/jobs.tsx';
import { chooseClusterChange } from './cluster-changes.tsx';
import { History } from './history.tsx';
import { Nodes } from './nodes.tsx';
import { Seats } from './seats.tsx';

const DoNow = ({ cluster, vote }: { cluster: Cluster; vote: Vote }) => {
  const open = useLive((options) => umpire.alerts.list({ clusterId: cluster.id, state: 'open' }, options), [], {
    on: ['alert'],
  });
  const alerts = open.value?.items ?? [];
  const causes = vote.state === 'ok' ? [] : causesOf(vote, cluster);
  if (causes.length + alerts.length === 0) return null;
  return (
    <Section title={t('Do now')} tone={vote.state === 'lost' ? 'lost' : 'risk'} class="first">
      {causes.length > 0 && (
        <ol>
          {causes.map(({ advice }) => (
            <li>
              <Prose text={advice} />
            </li>
          ))}
        </ol>
      )}
      {alerts.map((alert) => (
        <a href={`/alerts/${alert.id}`} class="soft">
          {titleOf(alert)}
        </a>
      ))}
      {alerts.length > 0 && <AlertActions alerts={alerts} />}
    </Section>
  );
};

const ClusterFacts = ({ cluster, vote }: { cluster: Cluster; vote: Vote }) => {
  const renewal = useLive(() => umpire.renewals.list({ clusterId: cluster.id }), [cluster.state]).value?.items[0];
  const isKnown = vote.lossesSurvived.withArbiter !== null;
  const readAt = (isArbiter: boolean) =>
    vote.sources
      .filter(({ source }) => (source === 'arbiter') === isArbiter)
      .map(({ at }) => at)
      .toSorted()
      .at(-1);
  const ago = (at: string | undefined) => at && t('{age} ago', { age: age(at) });
  return (
    <Section title={t('Facts')}>
      <Facts
        rows={[
          [
            t('Nodes it can lose'),
            isKnown ? <Losses of={vote.lossesSurvived} /> : vote.state !== 'lost' && t('unknown'),
          ],
          [t('Arbiter'), isMsp() && <ArbiterLink of={cluster} />],
          [t('Platform'), cluster.kind === 'pve' ? 'Proxmox VE' : 'Corosync'],
          [t('Algorithm'), cluster.device?.algorithm],
          [
            t('Certificates renew'),
            renewal?.dueAt && <a href={link('/certificates', { clusterId: cluster.id })}>{day(renewal.dueAt)}</a>,
          ],
          [t('Arbiter checked'), ago(readAt(true))],
          [t('Nodes checked'), ago(readAt(false))],
        ]}
      />
    </Section>
  );
};

export const ClusterPage = ({ id }: { id: string }) => {
  const { value: cluster, error } = useLive((options) => umpire.clusters.get(id, options), [], { on: ['cluster'] });
  const { value: vote } = useLive((options) => umpire.votes.get(id, options), [], {
    on: ['vote', 'cluster'],
    clusterId: id,
    whenStale: staleVote,
  });
  if (!cluster || !vote) return <Waiting error={error} />;
  const isOnboarded = cluster.state === 'onboarded';
  const since = vote.since && t('Since {time} ({age}).', { time: dayAndTime(vote.since), age: age(vote.since) });
  const lead = [...(vote.state === 'ok' ? [] : causesOf(vote, cluster).map(({ what }) => what)), since]
    .filter(Boolean)
    .join(' ');
  const findings = [...vote.findings, ...cluster.findings];
  return (
    <>
      <Heading
        above={<CustomerLink of={cluster} />}
        name={cluster.name}
        {...(isOnboarded
          ? { state: vote.state, title: meaningOf(vote), lead }
          : { title: t('This cluster has no vote yet') })}
      >
        {!isOnboarded && (
          <Action needs="operate" class="primary" to={link('/onboard', { clusterId: id })}>
            {t('Plan the onboarding')}
          </Action>
        )}
        <Action needs="operate" opens={() => chooseClusterChange(cluster, vote)}>
          {t('Plan a change…')}
        </Action>
      </Heading>
      <div class="grid">
        <div>
          {isOnboarded && <Seats cluster={cluster} vote={vote} />}
          {findings.length > 0 && (
            <details class="sheet section">
              <summary>{t('What Umpire found ({n})', { n: findings.length })}</summary>
              <Findings of={findings} />
            </details>
          )}
          {isOnboarded && <History cluster={cluster} vote={vote} />}
          <Section title={t('Changes')}>
            <JobList only={{ clusterId: id }} step={4} />
          </Section>
          <Nodes cluster={cluster} />
        </div>
        <div>
          {isOnboarded && <DoNow cluster={cluster} vote={vote} />}
          <ClusterFacts cluster={cluster} vote={vote} />
          <AboutCustomer id={cluster.customerId} />
          {isOnboarded && (
            <ConformanceSection
              read={() => umpire.conformance.ofCluster(id)}
              check={() => umpire.conformance.checkCluster(id)}
            />
          )}
        </div>
      </div>
      <Terminal args={['vote', pathOf(cluster)]} />
    </>
  );
};
