import { Terminal } from '../../parts/command.tsx';
import { Heading } from '../../parts/heading.tsx';
import { List } from '../../parts/table.tsx';
import { umpire } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';
import { incidentColumns } from './incident-columns.tsx';

export const IncidentsPage = () => (
  <>
    <Heading title={t('Incidents')} lead={t('One row for each cause, newest first.')} />
    <div class="sheet section">
      <List read={umpire.incidents.list} empty={t('There has been no incident.')} columns={incidentColumns()} />
    </div>
    <Terminal args={['history']} />
  </>
);
