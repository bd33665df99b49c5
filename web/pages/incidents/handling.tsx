import { noteText } from '../../../client/history-text.ts';
import type { Incident } from '../../service/umpire.ts';
import { nameOf } from '../../words/format.ts';
import { t } from '../../words/translate.ts';
import { silenceOf, whoHas } from './incident-state.ts';

/** The timeline has all of them. */
const MOST_NOTES = 3;

export const handlingOf = (incident: Incident): string =>
  [silenceOf(incident), !incident.takenBy && t('unassigned'), whoHas(incident)].filter(Boolean).join(' · ');

export const Notes = ({ of: { notes } }: { of: Incident }) =>
  notes
    .slice(-MOST_NOTES)
    .map((note) => (
      <p class="note">
        {note.byCustomer ? `${t('Customer’s note')}: ${note.text}` : noteText(note, { t, actor: nameOf })}
      </p>
    ));
