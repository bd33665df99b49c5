import { useState } from 'preact/hooks';
import { Findings } from '../../parts/findings.tsx';
import { SubjectLink } from '../../parts/links.tsx';
import { State } from '../../parts/state.tsx';
import { List } from '../../parts/table.tsx';
import { umpire, type Alert } from '../../service/umpire.ts';
import { ALERT_TITLES, type StateName } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';

export const stateOf = ({ state, severity }: Alert): StateName => (state === 'open' ? severity : 'resolved');

const AlertDetails = ({ of: { rule, findings, jobId } }: { of: Alert }) => (
  <details>
    <summary>{ALERT_TITLES[rule]}</summary>
    <Findings of={findings} />
    {jobId && <a href={`/jobs/${jobId}`}>{t('Open the job')}</a>}
  </details>
);

/** The symptoms of an incident. There can be thousands, so they are read only when they are unfolded. */
export const FoldedAlerts = ({ incidentId }: { incidentId: string }) => {
  const [isOpen, setOpen] = useState(false);
  return (
    <details class="sheet section" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{t('Its alerts, and what Umpire found')}</summary>
      {isOpen && (
        <List
          read={(page) => umpire.alerts.list({ incidentId, ...page })}
          step={20}
          columns={[
            [t('Where'), (alert) => <SubjectLink of={alert} />],
            [t('Alert'), (alert) => <AlertDetails of={alert} />],
            [t('State'), (alert) => <State is={stateOf(alert)} />],
          ]}
        />
      )}
    </details>
  );
};
