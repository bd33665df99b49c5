import { Terminal } from '../../parts/command.tsx';
import { sentencesOf } from '../../parts/diagnosis.tsx';
import { Heading } from '../../parts/heading.tsx';
import { When } from '../../parts/section.tsx';
import { State } from '../../parts/state.tsx';
import { List } from '../../parts/table.tsx';
import { umpire, type Incident } from '../../service/umpire.ts';
import { duration } from '../../words/format.ts';
import { t } from '../../words/translate.ts';
import { extentOf } from './affected.tsx';
import { stateOf, whoHas } from './incident-state.ts';

const durationOf = ({ since, clearedAt, resolvedAt }: Incident): string | null => {
  const endedAt = clearedAt ?? resolvedAt;
  return endedAt && duration(Date.parse(endedAt) - Date.parse(since));
};

const whoIsAffected = ({ affected }: Incident): string | null => {
  const [only] = affected.first;
  if (!only) return null;
  return affected.clusters === 1 ? `${only.clusterName} (${only.customerName})` : extentOf(affected);
};

export const IncidentsPage = () => (
  <>
    <Heading title={t('Incidents')} lead={t('One line for each cause, newest first.')} />
    <div class="sheet section">
      <List
        read={umpire.incidents.list}
        on={['incident']}
        empty={t('There has been no incident.')}
        columns={[
          [t('State'), (incident) => <State is={stateOf(incident)} />],
          [t('Cause'), ({ id, diagnosis }) => <a href={`/incidents/${id}`}>{sentencesOf(diagnosis).what}</a>],
          [t('Affected'), whoIsAffected, 'wide'],
          [t('Since'), ({ since }) => <When at={since} />, 'wide'],
          [t('Duration'), durationOf, 'wide'],
          [t('Who'), whoHas, 'wide'],
        ]}
      />
    </div>
    <Terminal args={['alerts']} />
  </>
);
