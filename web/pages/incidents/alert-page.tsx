import { useEffect } from 'preact/hooks';
import { go } from '../../frame/address.ts';
import { FoldedFindings } from '../../parts/diagnosis.tsx';
import { Waiting } from '../../parts/findings.tsx';
import { Heading } from '../../parts/heading.tsx';
import { SubjectLink } from '../../parts/links.tsx';
import { useLive } from '../../service/live.ts';
import { umpire } from '../../service/umpire.ts';
import { age, dayAndTime } from '../../words/format.ts';
import { ALERT_TITLES } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';
import { stateOf } from './alerts.tsx';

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
