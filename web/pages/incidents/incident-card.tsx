import { Advice, sentencesOf } from '../../parts/diagnosis.tsx';
import { Age } from '../../parts/section.tsx';
import { State } from '../../parts/state.tsx';
import type { Incident } from '../../service/umpire.ts';
import { age } from '../../words/format.ts';
import { STATES } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';
import { AffectedLine } from './affected.tsx';
import { handlingOf, Notes } from './handling.tsx';
import { headlineOf } from './headline.ts';
import { IncidentActions } from './incident-actions.tsx';

/** What is broken, what that means, what to do, and for whom. */
export const IncidentCard = ({ of: incident }: { of: Incident }) => {
  const { id, severity, diagnosis, since, clusterId } = incident;
  const { meaning } = sentencesOf(diagnosis);
  return (
    <article class={`sheet section incident ${STATES[severity][0]}`} data-row>
      <div>
        <h2>
          <a href={`/incidents/${id}`}>{headlineOf(incident)}</a>
        </h2>
        <p>{meaning}</p>
      </div>
      <Notes of={incident} />
      <Advice of={diagnosis} clusterId={clusterId} />
      <AffectedLine of={incident} />
      <footer class="row">
        <State is={severity} />
        <span class="soft">
          <Age of={since} /> · {handlingOf(incident)}
        </span>
        <IncidentActions of={incident} />
      </footer>
    </article>
  );
};

/** Its sentence is no longer true, so it is only quoted. */
export const ClearedLine = ({ of: incident }: { of: Incident }) => (
  <p class="sheet bar soft" data-row>
    <a href={`/incidents/${incident.id}`}>
      {headlineOf(
        incident,
        t('“{what}” no longer applies.', { what: sentencesOf(incident.diagnosis).what.replace(/\.$/, '') }),
      )}
    </a>
    <span class="end">
      <State is="resolved" /> {incident.clearedAt && t('{age} ago', { age: age(incident.clearedAt) })}
    </span>
  </p>
);
