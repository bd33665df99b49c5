import { useState } from 'preact/hooks';
import { Waiting } from '../../parts/findings.tsx';
import { useOpenIncidents } from '../../service/fleet.tsx';
import { t } from '../../words/translate.ts';
import { ClearedLine, IncidentCard } from '../incidents/incident-card.tsx';
import { byUrgency, isOpen } from '../incidents/incident-state.ts';
import { Trouble } from './trouble.tsx';

const MOST_CARDS = 10;
const MOST_CLEARED = 3;

export const OpenIncidents = ({ hasTrouble }: { hasTrouble: boolean }) => {
  const { value: incidents, error, isStale } = useOpenIncidents();
  const [most, setMost] = useState(MOST_CARDS);
  if (!incidents) return <Waiting error={error} />;
  if (isStale) return null;
  const open = incidents.filter(isOpen).toSorted(byUrgency);
  const cleared = incidents.filter((one) => !isOpen(one)).slice(0, MOST_CLEARED);
  return (
    <>
      {open.slice(0, most).map((incident) => (
        <IncidentCard key={incident.id} of={incident} />
      ))}
      {open.length > most && (
        <div class="acts">
          <button onClick={() => setMost(Infinity)}>{t('Show all {n}', { n: open.length })}</button>
        </div>
      )}
      {hasTrouble && <Trouble except={open.map(({ diagnosis }) => diagnosis.key)} />}
      {cleared.map((incident) => (
        <ClearedLine key={incident.id} of={incident} />
      ))}
    </>
  );
};
