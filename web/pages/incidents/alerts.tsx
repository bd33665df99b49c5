import { useEffect, useState } from 'preact/hooks';
import { go } from '../../frame/address.ts';
import { FoldedFindings } from '../../parts/diagnosis.tsx';
import { Findings, Waiting } from '../../parts/findings.tsx';
import { Heading } from '../../parts/heading.tsx';
import { SubjectLink } from '../../parts/links.tsx';
import { State } from '../../parts/state.tsx';
import { List } from '../../parts/table.tsx';
import { useLive } from '../../service/live.ts';
import { umpire, type Alert } from '../../service/umpire.ts';
import { age, dayAndTime } from '../../words/format.ts';
import { ALERT_TITLES, type StateName } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';

const stateOf = ({ state, severity }: Alert): StateName => (state === 'open' ? severity : 'resolved');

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

/** The link of an alert leads to its incident. Alerts from before there were incidents have none. */
export const AlertPage = ({ id }: { id: string }) => {
  const { value: alert, error } = useLive((options) => umpire.alerts.get(id, options), []);
  const incidentId = alert?.incidentId;
  useEffect(() => {
    if (incidentId) go(`/incidents/${incidentId}`, 'replaceState');
  }, [incidentId]);
  if (!alert || incidentId) return <Waiting error={error} />;
  const { rule, since, resolvedAt, note, customerNote, findings } = alert;
  const when = resolvedAt
    ? t('Resolved on {time}.', { time: dayAndTime(resolvedAt) })
    : t('Since {time} ({age}).', { time: dayAndTime(since), age: age(since) });
  return (
    <>
      <Heading
        customer={alert}
        above={(alert.clusterName ?? alert.arbiterName) && <SubjectLink of={{ ...alert, customerName: null }} />}
        state={stateOf(alert)}
        title={ALERT_TITLES[rule]}
        lead={[when, note, customerNote && `${t('Customer’s note')}: ${customerNote}`].filter(Boolean).join(' ')}
      />
      <FoldedFindings of={findings} isOpen />
    </>
  );
};
