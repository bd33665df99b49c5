import { Advice, sentencesOf } from '../../parts/diagnosis.tsx';
import { Section } from '../../parts/section.tsx';
import { useOpenIncidents } from '../../service/fleet.tsx';
import type { Diagnosis, Incident } from '../../service/umpire.ts';
import { STATES, type Tone } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';
import { handlingOf, Notes } from './handling.tsx';
import { IncidentActions } from './incident-actions.tsx';
import { isOpen, useIncidentOf } from './incident-state.ts';

interface DoNowProps {
  /** Chooses the incidents that belong on this page. */
  readonly isAbout: (incident: Incident) => boolean;
  readonly diagnosis: Diagnosis | null;
  readonly tone: Tone;
}

/** On the page of a cluster or an arbiter: what to do, who is doing it, and its other incidents. */
export const DoNow = ({ isAbout, diagnosis, tone }: DoNowProps) => {
  const open = useOpenIncidents().value?.filter(isOpen) ?? [];
  const own = useIncidentOf(diagnosis);
  const others = open.filter((one) => one !== own && isAbout(one));
  if (!diagnosis && others.length === 0) return null;
  return (
    <Section title={t('Do now')} tone={own ? STATES[own.severity][0] : tone} class="first">
      {own && <Notes of={own} />}
      {diagnosis && <Advice of={diagnosis} />}
      {own && (
        <>
          <p class="soft">
            <a href={`/incidents/${own.id}`}>{t('Incident')}</a> · {handlingOf(own)}
          </p>
          <IncidentActions of={own} />
        </>
      )}
      {others.map((other) => (
        <a href={`/incidents/${other.id}`}>{sentencesOf(other.diagnosis).what}</a>
      ))}
    </Section>
  );
};
