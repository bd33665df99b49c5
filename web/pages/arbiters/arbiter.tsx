import { link } from '../../frame/address.ts';
import { Action } from '../../parts/action.tsx';
import { Terminal } from '../../parts/command.tsx';
import { ConformanceSection } from '../../parts/conformance.tsx';
import { FoldedFindings, sentencesOf } from '../../parts/diagnosis.tsx';
import { Findings, Waiting } from '../../parts/findings.tsx';
import { Heading } from '../../parts/heading.tsx';
import { ClusterLink, CustomerLink, withCustomer } from '../../parts/links.tsx';
import { announceReboot, hasBegun, Windows, windowsAbout } from '../../parts/maintenance.tsx';
import { Section } from '../../parts/section.tsx';
import { State } from '../../parts/state.tsx';
import { List, Table } from '../../parts/table.tsx';
import { useFleet } from '../../service/fleet.tsx';
import { useLive } from '../../service/live.ts';
import { may } from '../../service/session.ts';
import { umpire, type Diagnosis } from '../../service/umpire.ts';
import { STATES } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';
import { DoNow } from '../incidents/do-now.tsx';
import { useIncidentOf } from '../incidents/incident-state.ts';
import { JobList } from '../jobs/job-list.tsx';
import { askToDeleteArbiter, chooseArbiterChange, chooseInstanceChange, editArbiter } from './arbiter-changes.tsx';
import { useInstanceStates } from './arbiter-state.ts';
import { Tests } from './arbiter-tests.tsx';

const Restart = ({ id, isAnnounced }: { id: string; isAnnounced: boolean }) => {
  const { value: impact, error, isStale } = useLive((options) => umpire.arbiters.restartImpact(id, options), []);
  if (!impact) return <Waiting error={error} />;
  const obstacles = impact.instances.flatMap(({ wouldLose, notKnown, lost }) => [...wouldLose, ...notKnown, ...lost]);
  const n = impact.instances.reduce((sum, { staysQuorate }) => sum + staysQuorate, 0);
  const [state, answer] =
    isStale || impact.verdict === 'unknown'
      ? (['unknown', t('Unknown. Do not restart it now.')] as const)
      : impact.safe
        ? ([
            'ok',
            n === 0
              ? t('Yes. No cluster depends on it.')
              : t('Yes. {n} cluster would keep running without it.|Yes. {n} clusters would keep running without it.', {
                  n,
                }),
          ] as const)
        : (['lost', t('No. This page changes as soon as it is safe.')] as const);
  return (
    <Section
      title={t('Can it be restarted now?')}
      tone={STATES[state][0]}
      actions={
        state === 'ok' &&
        !isAnnounced && (
          <Action needs="operate" run={() => announceReboot({ arbiterId: id })}>
            {t('Announce a reboot')} <small>{t('Silences its missing vote for 30 minutes')}</small>
          </Action>
        )
      }
    >
      <p class="verdict" role="status">
        <State is={state}>{answer}</State>
      </p>
      <Findings of={impact.instances.flatMap(({ findings }) => findings).slice(0, 5)} />
      {obstacles.length > 0 && (
        <Table
          items={obstacles}
          columns={[
            [t('Cluster'), (one) => (one.clusterId ? <ClusterLink of={one} /> : withCustomer(one, one.name))],
            [t('Reason'), ({ reason }) => <span lang="en">{reason.message}</span>],
          ]}
        />
      )}
    </Section>
  );
};

const Clients = ({ id }: { id: string }) => (
  <Section title={t('Connected nodes')}>
    <List
      read={(page) => umpire.arbiters.clients(id, page)}
      empty={t('No node is connected.')}
      step={10}
      isUnlogged
      columns={[
        [
          t('Cluster'),
          (client) => (client.clusterId ? <ClusterLink of={client} /> : withCustomer(client, client.clusterName)),
        ],
        [t('Address'), (client) => client.address],
        ['TLS', ({ tls }) => (tls.certificateVerified ? t('confirmed') : <State is="unconfirmed" />), 'wide'],
      ]}
    />
  </Section>
);

export const ArbiterPage = ({ id }: { id: string }) => {
  const { value: arbiter, error } = useLive((options) => umpire.arbiters.get(id, options), []);
  const stateOf = useInstanceStates();
  const outdated = useFleet().value?.arbiters?.outdated.find(({ arbiterId }) => arbiterId === id);
  const { value: diagnosis = null } = useLive<Diagnosis | null>(
    async (options) => (await umpire.arbiters.diagnosis(id, options)).diagnosis,
    [],
    { whenStale: () => null },
  );
  const windows = useLive(() => windowsAbout({ arbiterId: id }), []).value ?? [];
  const incident = useIncidentOf(diagnosis);
  if (!arbiter) return <Waiting error={error} />;
  const { state, findings } = stateOf(arbiter.instances);
  const standby = arbiter.standbyForName && `${t('Standby for')} ${arbiter.standbyForName}`;
  const voteAddress = arbiter.voteAddress && `${t('Vote address')} ${arbiter.voteAddress}`;
  const place = [arbiter.address, voteAddress, standby].filter(Boolean).join(' · ');
  const sentences = diagnosis && sentencesOf(diagnosis);
  return (
    <>
      <Heading
        above={<a href="/arbiters">{t('Arbiters')}</a>}
        name={sentences ? `${arbiter.name} · ${place}` : undefined}
        state={incident?.severity ?? (diagnosis && state === 'ok' ? 'degraded' : state)}
        title={sentences?.what ?? arbiter.name}
        lead={sentences?.meaning ?? place}
      >
        <Action to={link('/clusters', { arbiterId: id })}>{t('Clusters')}</Action>
        <Action needs="operate" opens={() => chooseArbiterChange(arbiter)}>
          {t('Plan a job…')}
        </Action>
        {may('admin') && <Action opens={() => editArbiter(arbiter)}>{t('Edit')}</Action>}
        {may('admin') && arbiter.canDelete && <Action opens={() => askToDeleteArbiter(arbiter)}>{t('Delete')}</Action>}
      </Heading>
      <Windows of={windows} subjectId={id} />
      <div class="grid">
        <div>
          <DoNow
            isAbout={({ arbiterId, customerId }) => arbiterId === id && customerId === null}
            diagnosis={diagnosis}
            tone={state === 'unreachable' ? 'lost' : 'risk'}
          />
          <FoldedFindings of={findings} />
          <Findings of={[outdated?.finding ?? null]} />
          <Restart id={id} isAnnounced={windows.some(hasBegun)} />
          <Section title={t('qnetd')}>
            <Table
              items={arbiter.instances}
              empty={t('Umpire starts one when you onboard the first cluster.')}
              columns={[
                [
                  t('Customer'),
                  (instance) => (instance.customerId ? <CustomerLink of={instance} /> : t('all customers')),
                ],
                [t('State'), (instance) => <State is={stateOf([instance]).state} />],
                [t('Port'), ({ port, votePort }) => (votePort === port ? port : `${votePort} → ${port}`)],
                [t('Firewall'), ({ firewalled }) => (firewalled ? t('on') : t('off')), 'wide'],
                may('operate') && [
                  t('Actions'),
                  (instance) => (
                    <Action opens={() => chooseInstanceChange(arbiter, instance)}>{t('Plan a job…')}</Action>
                  ),
                  'actions',
                ],
              ]}
            />
          </Section>
          <Clients id={id} />
          <Section title={t('Latest jobs')}>
            <JobList only={{ arbiterId: id }} step={5} />
          </Section>
        </div>
        <div>
          <Tests id={id} />
          <ConformanceSection
            read={() => umpire.conformance.ofArbiter(id)}
            check={() => umpire.conformance.checkArbiter(id)}
          />
        </div>
      </div>
      <Terminal args={['restart-safe', arbiter.name]} />
    </>
  );
};
