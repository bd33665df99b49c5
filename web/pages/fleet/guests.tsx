import { GuestsHeadline } from '../../parts/guests.tsx';
import { ClusterLink } from '../../parts/links.tsx';
import { Section } from '../../parts/section.tsx';
import { Table } from '../../parts/table.tsx';
import { useLive } from '../../service/live.ts';
import { umpire, type FleetSummary } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';

const MOST_ROWS = 5;

/** They need attention even if every vote is ok again. */
export const DownGuests = ({ of: { guestsDown } }: { of: FleetSummary }) =>
  guestsDown.length === 0 ? null : (
    <Section title={t('Guests still down after the failure of a node')} tone="serious">
      <Table
        items={guestsDown.map((cluster) => ({ ...cluster, id: cluster.clusterId }))}
        columns={[
          [t('Cluster'), (cluster) => <ClusterLink of={cluster} />],
          [t('Guests'), ({ guests }) => guests.join(', ')],
        ]}
      />
    </Section>
  );

/** The clusters whose vote looks fine, although a guest would stay down. */
export const ExposedGuests = () => {
  const { value } = useLive((options) => umpire.fleet.guests({ limit: 100 }, options), []);
  const exposed = value?.items.filter(({ verdict, keepsQuorum }) => verdict === 'exposed' && keepsQuorum) ?? [];
  if (exposed.length === 0) return null;
  return (
    <Section
      title={t('Clusters with unprotected guests')}
      actions={exposed.length > MOST_ROWS && <a href="/reports">{t('The exposure report lists all')}</a>}
    >
      <Table
        items={exposed.slice(0, MOST_ROWS)}
        columns={[
          [t('Cluster'), (cluster) => <ClusterLink of={cluster} />],
          [t('If a node fails'), (cluster) => <GuestsHeadline of={cluster} />],
        ]}
      />
    </Section>
  );
};
