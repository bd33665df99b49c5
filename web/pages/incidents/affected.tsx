import { link } from '../../frame/address.ts';
import { ClusterLink } from '../../parts/links.tsx';
import { Section } from '../../parts/section.tsx';
import { State } from '../../parts/state.tsx';
import { Table } from '../../parts/table.tsx';
import type { Incident } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';
import { isOpen } from './incident-state.ts';

const MOST_NAMES = 4;

type Affected = Incident['affected'];

/** The next failure is no question for a cluster that has recovered, or has already lost its quorum. */
const hasOutlook = (incident: Incident): boolean => isOpen(incident) && !incident.diagnosis.key.startsWith('quorum:');

const extentOf = ({ customers, clusters }: Affected): string =>
  `${t('{n} cluster|{n} clusters', { n: clusters })} ${t('of {n} customer|of {n} customers', { n: customers })}`;

/** The first few, on one line. The service lists first those that would not survive. */
export const AffectedLine = ({ of: incident }: { of: Incident }) => {
  const { affected, id } = incident;
  const shown = affected.first.slice(0, MOST_NAMES);
  if (shown.length === 0) return null;
  const lists = Map.groupBy(shown, (one) => hasOutlook(incident) && one.survivesAnotherFailure === false);
  return (
    <p class="affected">
      {[...lists].map(([isExposed, clusters]) => (
        <span>
          <span class="soft">
            {isExposed
              ? t('Would not survive another failure:')
              : lists.size > 1
                ? t('Also affected:')
                : t('Affected:')}
          </span>{' '}
          {clusters.map((one, at) => (
            <>
              {at > 0 && ', '}
              <ClusterLink of={one} />
            </>
          ))}
        </span>
      ))}
      {affected.clusters > shown.length && (
        <a href={`/incidents/${id}`}>{t('In all: {extent}', { extent: extentOf(affected) })}</a>
      )}
    </p>
  );
};

const Outlook = ({ survives }: { survives: boolean | null }) => {
  if (survives === null) return <State is="unknown" />;
  return survives ? <>{t('would keep its quorum')}</> : <State is="at-risk">{t('would not survive it')}</State>;
};

export const AffectedClusters = ({ of: incident }: { of: Incident }) => {
  const { affected, arbiterId, customerId } = incident;
  const isOnlyItsOwn = affected.clusters === 1 && affected.first[0]?.clusterId === incident.clusterId;
  if (affected.first.length === 0 || (isOnlyItsOwn && !hasOutlook(incident))) return null;
  return (
    <Section title={t('Affected')} hint={extentOf(affected)}>
      <Table
        items={affected.first}
        columns={[
          [t('Cluster'), (one) => <ClusterLink of={one} />],
          hasOutlook(incident) && [t('Another failure'), (one) => <Outlook survives={one.survivesAnotherFailure} />],
        ]}
      />
      {isOpen(incident) && affected.clusters > affected.first.length && (
        <a href={link('/clusters', { state: 'not-ok', sort: 'trouble', arbiterId, customerId })}>
          {t('Show all {n}', { n: affected.clusters })}
        </a>
      )}
    </Section>
  );
};
