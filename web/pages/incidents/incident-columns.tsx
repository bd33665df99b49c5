import { When } from '../../parts/section.tsx';
import { State } from '../../parts/state.tsx';
import type { Column } from '../../parts/table.tsx';
import type { Incident } from '../../service/umpire.ts';
import { duration } from '../../words/format.ts';
import { t } from '../../words/translate.ts';
import { headlineOf } from './headline.ts';
import { isOpen, silenceOf, stateOf, whoHas } from './incident-state.ts';

const durationOf = ({ causeSince, clearedAt, resolvedAt }: Incident): string | null => {
  const endedAt = clearedAt ?? resolvedAt;
  return endedAt && duration(Date.parse(endedAt) - Date.parse(causeSince));
};

const Summary = ({ of: incident }: { of: Incident }) => (
  <>
    <a class={isOpen(incident) ? '' : 'ended'} href={`/incidents/${incident.id}`}>
      {headlineOf(incident)}
    </a>
    <small>
      <When at={incident.causeSince} />
      {[durationOf(incident), silenceOf(incident), whoHas(incident)].map((part) => part && ` · ${part}`)}
    </small>
  </>
);

export const incidentColumns = (): Column<Incident>[] => [
  [t('Incident'), (one) => <Summary of={one} />],
  [t('State'), (one) => <State is={stateOf(one)} />],
];
