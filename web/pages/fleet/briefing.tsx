import type { ComponentChildren } from 'preact';
import { LastBackup } from '../../parts/backup.tsx';
import { Findings, Waiting } from '../../parts/findings.tsx';
import { SubjectLink } from '../../parts/links.tsx';
import { Section, When } from '../../parts/section.tsx';
import { State } from '../../parts/state.tsx';
import { Table } from '../../parts/table.tsx';
import { useFleet } from '../../service/fleet.tsx';
import { useLive } from '../../service/live.ts';
import { umpire, type Briefing, type FleetSummary, type Watcher } from '../../service/umpire.ts';
import type { StateName } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';
import { incidentColumns } from '../incidents/incident-columns.tsx';
import { Standby } from './standby-copy.tsx';
import { reasonOf } from '../../words/format.ts';

const WATCHERS: Readonly<Record<Watcher['state'], readonly [StateName, string]>> = {
  heartbeat: ['ok', t('A watcher gets Umpire’s heartbeat.')],
  metrics: ['ok', t('Your monitoring reads Umpire’s metrics.')],
  failing: ['warning', t('Umpire’s heartbeat does not arrive.')],
  unknown: ['unknown', t('It is unknown whether anything watches Umpire.')],
  none: ['warning', t('Nobody would notice if Umpire stopped.')],
};

const Past = ({ days, notified, silent }: Briefing) => (
  <Section title={t('Last {days} days', { days })} actions={<a href="/incidents">{t('All incidents')}</a>}>
    <p>
      {notified.total + silent.total === 0 && t('No incident was resolved in this time.')}
      {notified.total > 0 &&
        t('{n} incident was reported, and has ended.|{n} incidents were reported, and have ended.', {
          n: notified.total,
        })}{' '}
      {silent.total > 0 &&
        t('{n} incident ended before a message was due.|{n} incidents ended before a message was due.', {
          n: silent.total,
        })}
    </p>
    {notified.total + silent.total > 0 && (
      <Table items={[...notified.first, ...silent.first]} columns={incidentColumns()} />
    )}
  </Section>
);

type Props = { readonly of: Briefing; readonly summary: FleetSummary };

const Due = ({ of: { days, maintenance, renewals }, summary: { supportFiles, oldTunnelAddress } }: Props) => (
  <Section title={t('Now and in the next {days} days', { days })}>
    {renewals.failing > 0 && (
      <a href="/certificates">
        <State is="warning">{t('{n} renewal needs you|{n} renewals need you', { n: renewals.failing })}</State>
      </a>
    )}
    {maintenance.first.map((window) => (
      <p>
        <SubjectLink of={window} />: {reasonOf(window)}
        <small>
          <When at={window.from} /> – <When at={window.to} />
        </small>
      </p>
    ))}
    {maintenance.total > maintenance.first.length && (
      <a href="/settings/maintenance">{t('Show all {n}', { n: maintenance.total })}</a>
    )}
    {renewals.due > renewals.failing && (
      <a href="/certificates">
        {t('{n} renewal runs by itself.|{n} renewals run by themselves.', { n: renewals.due - renewals.failing })}
      </a>
    )}
    <Findings of={[supportFiles.finding, oldTunnelAddress]} />
    {maintenance.total + renewals.due + renewals.failing + supportFiles.due === 0 && !oldTunnelAddress && (
      <p>{t('No maintenance or renewal is due.')}</p>
    )}
  </Section>
);

const Service = ({ of: { backups, watcher }, summary: { standbyCopy, endOfLife, sharedKeys } }: Props) => {
  if (!backups || !watcher) return null;
  const [state, sentence] = WATCHERS[watcher.state];
  const isWell = backups.state === 'ok' && state !== 'warning' && standbyCopy?.state !== 'failing';
  return (
    <Section title={t('Umpire itself')} {...(!isWell && { tone: 'risk', class: 'first' })}>
      <LastBackup of={backups} />
      {standbyCopy && <Standby copy={standbyCopy} />}
      <p class="row">
        <State is={state}>{sentence}</State>
        {watcher.problem && <small lang="en">{watcher.problem}</small>}
        {state !== 'ok' && <a href="/manual/how-to/alerts#watch-umpire-itself">{t('How to set it up')}</a>}
      </p>
      <Findings of={[sharedKeys, endOfLife]} />
    </Section>
  );
};

/** What somebody on call wants to know before going to bed. @param children the clusters */
export const WithBriefing = ({ children }: { children: ComponentChildren }) => {
  const { value: summary, isStale } = useFleet();
  const { value, error } = useLive((options) => umpire.fleet.briefing(options), []);
  const briefing = !isStale && error === undefined && value;
  return (
    <div class="grid">
      <div>
        {briefing ? <Past {...briefing} /> : !isStale && <Waiting error={error} />}
        {children}
      </div>
      {briefing && summary && (
        <div>
          <Service of={briefing} summary={summary} />
          <Due of={briefing} summary={summary} />
        </div>
      )}
    </div>
  );
};
