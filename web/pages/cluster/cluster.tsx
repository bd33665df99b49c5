import { link } from '../../frame/address.ts';
import { loadRarePages } from '../../frame/load-rare-pages.ts';
import { AboutCustomer } from '../../parts/about-customer.tsx';
import { AccessWindows } from '../../parts/access-windows.tsx';
import { Action } from '../../parts/action.tsx';
import { pathOf, Terminal } from '../../parts/command.tsx';
import { ConformanceSection } from '../../parts/conformance.tsx';
import { FoldedFindings, sentencesOf } from '../../parts/diagnosis.tsx';
import { Waiting } from '../../parts/findings.tsx';
import { Heading } from '../../parts/heading.tsx';
import { ArbiterLink } from '../../parts/links.tsx';
import { hasBegun, useIsAnnounced, Windows, windowsOf } from '../../parts/maintenance.tsx';
import { Facts, Section } from '../../parts/section.tsx';
import { Losses } from '../../parts/tally.tsx';
import { useOpenIncidents } from '../../service/fleet.tsx';
import { useLive } from '../../service/live.ts';
import { isMsp } from '../../service/session.ts';
import { staleVote } from '../../service/stale.ts';
import { umpire, type Cluster, type Diagnosis, type Vote } from '../../service/umpire.ts';
import { age, day, dayAndTime } from '../../words/format.ts';
import type { StateName } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';
import { survives } from '../../words/vote-words.ts';
import { DoNow } from '../incidents/do-now.tsx';
import { seriousAmong, useIncidentOf } from '../incidents/incident-state.ts';
import { JobList } from '../jobs/job-list.tsx';
import { GuestsSection } from './guests.tsx';
import { HeldLock, useHeldLock } from './held-lock.tsx';
import { History } from './history.tsx';
import { Lines } from './lines.tsx';
import { Nodes } from './nodes.tsx';
import { AnnounceReboot } from './reboot.tsx';
import { Seats } from './seats.tsx';
import { Tunnels } from './tunnels.tsx';

/** What the page leads with. */
interface Condition {
  readonly state: StateName;
  readonly since: string | null;
  readonly diagnosis: Diagnosis | null;
}

/** `ok` and `unknown` look calm, so any serious incident of the cluster comes before them. */
const useCondition = (id: string, vote: Vote | undefined): Condition | undefined => {
  const { value, isStale } = useOpenIncidents();
  const own = useIncidentOf(vote?.diagnosis);
  if (!vote || isStale) return vote;
  const looksCalm = vote.state === 'ok' || vote.state === 'unknown';
  const incident = looksCalm ? seriousAmong(value).find((one) => one === own || one.clusterId === id) : own;
  return incident ? { ...(incident === own ? vote : incident), state: incident.severity } : vote;
};

const headingOf = (
  { state, since, diagnosis }: Condition,
  { lossesSurvived, guests }: Vote,
): { title: string; lead: string } => {
  const when = since ? t('Since {time} ({age}).', { time: dayAndTime(since), age: age(since) }) : '';
  if (diagnosis) {
    const { what, meaning } = sentencesOf(diagnosis);
    return { title: what, lead: `${meaning} ${when}` };
  }
  if (state === 'ok' && guests.verdict === 'exposed')
    return { title: t('would keep its quorum after a failure, but not all guests'), lead: when };
  const title = state === 'ok' ? survives(lossesSurvived.withArbiter ?? 0) : t('there is no recent information');
  return { title, lead: when };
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
          [t('Arbiter'), isMsp() && <ArbiterLink of={{ ...cluster, customerName: null }} />],
          [t('Platform'), cluster.kind === 'pve' ? 'Proxmox VE' : 'Corosync'],
          [
            t('Umpire’s access'),
            <a href="/manual/how-to/restrict">{cluster.restricted ? t('restricted') : t('unrestricted')}</a>,
          ],
          [t('Algorithm'), cluster.device?.algorithm],
          [
            t('Certificates renew'),
            renewal?.dueAt && <a href={link('/certificates', { clusterId: cluster.id })}>{day(renewal.dueAt)}</a>,
          ],
          [t('Arbiter checked'), ago(readAt(true))],
          [t('Nodes checked'), ago(readAt(false))],
        ]}
      />
      <div class="acts">
        <Action needs="operate" run={async () => (await loadRarePages()).renameCluster(cluster)}>
          {t('Rename')}
        </Action>
        <Action needs="operate" run={async () => (await loadRarePages()).removeCluster(cluster)}>
          {cluster.state === 'registered' ? t('Delete') : t('Forget')}
        </Action>
      </div>
    </Section>
  );
};

export const ClusterPage = ({ id }: { id: string }) => {
  const { value: cluster, error } = useLive((options) => umpire.clusters.get(id, options), []);
  const { value: vote } = useLive((options) => umpire.votes.get(id, options), [], {
    clusterId: id,
    whenStale: staleVote,
  });
  const condition = useCondition(id, vote);
  const windows = useLive(async () => (cluster ? windowsOf(cluster) : []), [cluster?.arbiterId]).value ?? [];
  const isAnnounced = useIsAnnounced(cluster, vote);
  const lock = useHeldLock(id);
  if (!cluster || !vote || !condition) return <Waiting error={error} />;
  const isOnboarded = cluster.state === 'onboarded';
  return (
    <>
      <Heading
        customer={cluster}
        name={cluster.name}
        {...(isOnboarded
          ? { state: condition.state, ...headingOf(condition, vote) }
          : { title: t('This cluster has no vote') })}
      >
        {!isOnboarded && (
          <Action needs="operate" class="primary" to={link('/onboard', { clusterId: id })}>
            {t('Plan the onboarding')}
          </Action>
        )}
        {isOnboarded && !lock.value && <AnnounceReboot cluster={cluster} vote={vote} open={windows.filter(hasBegun)} />}
        <Action needs="operate" run={async () => (await loadRarePages()).chooseClusterChange(cluster, vote)}>
          {t('Plan a job…')}
        </Action>
      </Heading>
      <Windows of={windows.filter(({ lockId }) => lockId === null)} subjectId={id} />
      <HeldLock of={lock} />
      {cluster.restricted && <AccessWindows customerId={cluster.customerId} />}
      <div class="grid">
        <div>
          {isOnboarded && <Seats cluster={cluster} vote={vote} />}
          {isOnboarded && cluster.kind === 'pve' && <GuestsSection cluster={cluster} />}
          <FoldedFindings of={[...vote.findings, ...cluster.findings]} />
          {isOnboarded && <History cluster={cluster} vote={vote} />}
          <Section title={t('Latest jobs')}>
            <JobList only={{ clusterId: id }} step={4} />
          </Section>
          <Nodes cluster={cluster} vote={vote} />
          <Lines of={vote.lines} />
        </div>
        <div>
          <DoNow
            isAbout={({ clusterId }) => clusterId === id}
            diagnosis={isOnboarded && !(isAnnounced && condition === vote) ? condition.diagnosis : null}
            tone={vote.state === 'lost' ? 'lost' : 'risk'}
          />
          <ClusterFacts cluster={cluster} vote={vote} />
          {cluster.nodes.some(({ via }) => via) && <Tunnels cluster={cluster} />}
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
