import { link, query } from '../../frame/address.ts';
import { Action } from '../../parts/action.tsx';
import { Terminal } from '../../parts/command.tsx';
import { Findings, Waiting } from '../../parts/findings.tsx';
import { Heading } from '../../parts/heading.tsx';
import { SubjectLink } from '../../parts/links.tsx';
import { Chips, Section, When } from '../../parts/section.tsx';
import { List, Table } from '../../parts/table.tsx';
import { useLive } from '../../service/live.ts';
import { isMsp, may } from '../../service/session.ts';
import { umpire, type Certificate, type Page, type Renewal } from '../../service/umpire.ts';
import { day } from '../../words/format.ts';
import { t } from '../../words/translate.ts';
import { Authorities, Year } from './timeline.tsx';

const MOST_STUCK = 100;

const USES: Readonly<Record<string, string>> = {
  reserved: t('reserved'),
  issued: t('issued'),
  installed: t('in use'),
  superseded: t('replaced'),
  discarded: t('discarded'),
  revoked: t('revoked'),
};

const Stuck = ({ renewals }: { renewals: readonly Renewal[] }) => (
  <Section title={t('Need attention')} tone="risk" class="stacked">
    <Table
      items={renewals}
      columns={[
        [t('Where'), (renewal) => <SubjectLink of={renewal} />],
        [t('Expires'), ({ endsAt }) => <When at={endsAt} as={day} />],
        [t('Reason'), ({ finding, message }) => (finding ? <Findings of={[finding]} /> : message)],
        [
          t('Actions'),
          ({ clusterId, arbiterId, customerId }) => (
            <Action
              needs="operate"
              to={
                clusterId
                  ? `/clusters/${clusterId}/plan/rotate`
                  : link(`/arbiters/${arbiterId}/plan/rotate`, { customerId })
              }
            >
              {t('Try now')}
            </Action>
          ),
          'actions',
        ],
      ]}
    />
  </Section>
);

/** The certificates of one cluster differ only in their node. */
const withNodeNames = async (page: Page<Certificate>): Promise<Page<Certificate & { nodeName?: string }>> => {
  const clusterIds = new Set(
    page.items.flatMap(({ clusterId, clusterName }) => (clusterId && clusterName ? [clusterId] : [])),
  );
  const clusters = await Promise.all([...clusterIds].map((id) => umpire.clusters.get(id)));
  const names = new Map(clusters.flatMap(({ nodes }) => nodes.map(({ id, name, address }) => [id, name ?? address])));
  return { ...page, items: page.items.map((one) => ({ ...one, nodeName: names.get(one.nodeId ?? '') })) };
};

const Inventory = ({ clusterId }: { clusterId: string | undefined }) => {
  const state = query()['all'] ? undefined : 'installed';
  return (
    <Section
      title={t('Certificates')}
      class="stacked"
      actions={<Chips name="all" options={{ '': t('In use'), yes: t('All') }} />}
    >
      <List
        read={(page) => umpire.certificates.list({ clusterId, state, ...page }).then(withNodeNames)}
        keys={[clusterId, state]}
        empty={t('Umpire issues certificates when it onboards a cluster.')}
        step={10}
        columns={[
          [t('Where'), (certificate) => <SubjectLink of={certificate} />],
          [t('Used by'), ({ nodeName, purpose, subject }) => nodeName ?? (purpose === 'server' ? t('qnetd') : subject)],
          [t('Serial number'), ({ serial }) => <code title={serial}>…{serial.slice(-8)}</code>, 'wide'],
          [t('State'), (certificate) => USES[certificate.state], 'wide'],
          [t('Expires'), ({ notAfter }) => <When at={notAfter} as={day} />],
          may('operate') && [
            t('Actions'),
            (certificate) =>
              certificate.clusterId &&
              certificate.origin === 'ours' &&
              !certificate.revokedAt && (
                <Action to={link(`/clusters/${certificate.clusterId}/plan/revoke`, { certificateId: certificate.id })}>
                  {t('Revoke')}
                </Action>
              ),
            'actions',
          ],
        ]}
      />
    </Section>
  );
};

export const CertificatesPage = () => {
  const { clusterId } = query();
  const { value: stuck, error } = useLive(
    () => umpire.renewals.list({ clusterId, failing: 'true', limit: MOST_STUCK }),
    [clusterId],
    { isUnlogged: true },
  );
  const cluster = useLive(async () => (clusterId ? umpire.clusters.get(clusterId) : undefined), [clusterId]).value;
  const revoked = useLive(
    () => umpire.certificates.list({ clusterId, state: 'revoked', unreplaced: 'true' }).then(withNodeNames),
    [clusterId],
  ).value?.items;
  if (!stuck || !revoked) return <Waiting error={error} />;
  const n = stuck.items.length;
  const title = stuck.nextCursor
    ? t('More than {n} renewals need you', { n })
    : n > 0
      ? t('{n} renewal needs you|{n} renewals need you', { n })
      : t('No renewal needs you');
  const alarm = t('{n} node has no valid certificate|{n} nodes have no valid certificate', { n: revoked.length });
  return (
    <>
      <Heading
        customer={cluster}
        name={cluster?.name}
        title={revoked.length > 0 ? alarm : title}
        lead={t('Umpire renews the certificates of nodes and arbiters by itself.')}
      />
      {revoked.map((one) => (
        <p class="sheet call risk bar">
          <SubjectLink of={one} /> <strong>{one.nodeName}</strong>{' '}
          {t('If it was stolen, take it out of its cluster first.')}
          <Action needs="operate" class="end" to={`/clusters/${one.clusterId}/plan/rotate`}>
            {t('Replace the certificates')}
          </Action>
        </p>
      ))}
      {n > 0 && <Stuck renewals={stuck.items} />}
      {isMsp() && !clusterId && <Authorities />}
      <Year clusterId={clusterId} />
      <Inventory clusterId={clusterId} />
      <Terminal args={['certificates']} />
    </>
  );
};
