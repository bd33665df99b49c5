import { AboutCustomer } from '../../parts/about-customer.tsx';
import { Terminal } from '../../parts/command.tsx';
import { Advice, sentencesOf } from '../../parts/diagnosis.tsx';
import { Waiting } from '../../parts/findings.tsx';
import { Recoveries } from '../../parts/guests.tsx';
import { Heading } from '../../parts/heading.tsx';
import { SubjectLink } from '../../parts/links.tsx';
import { Facts, Section, When } from '../../parts/section.tsx';
import { useLive } from '../../service/live.ts';
import { umpire, type Incident } from '../../service/umpire.ts';
import { dayAndTime } from '../../words/format.ts';
import { STATES } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';
import { AffectedClusters } from './affected.tsx';
import { FoldedAlerts } from './alerts.tsx';
import { handlingOf, Notes } from './handling.tsx';
import { placeOf } from './headline.ts';
import { IncidentActions } from './incident-actions.tsx';
import { isOpen, silenceOf, stateOf, whoHas } from './incident-state.ts';
import { Timeline } from './timeline.tsx';

const RESOLUTIONS = {
  healthy: (time: string) => t('Resolved on {time}.', { time }),
  merged: (time: string) => t('Marked as resolved on {time}, because its alerts moved to another incident.', { time }),
  disabled: (time: string) => t('Marked as resolved on {time}, because its alert rule was switched off.', { time }),
  gone: (time: string) =>
    t('Marked as resolved on {time}, because Umpire no longer watches what it was about.', { time }),
};

const leadOf = ({ diagnosis, clearedAt, resolvedAt, resolution }: Incident): string => {
  if (resolvedAt && resolution) return RESOLUTIONS[resolution](dayAndTime(clearedAt ?? resolvedAt));
  return clearedAt
    ? t('Resolved on {time}. It reopens if its cause returns in the next few minutes.', {
        time: dayAndTime(clearedAt),
      })
    : sentencesOf(diagnosis).meaning;
};

const IncidentFacts = ({ of: incident }: { of: Incident }) => {
  const { since, clearedAt, resolvedAt, ticket, clusterId, arbiterName, customerId } = incident;
  const endedAt = clearedAt ?? resolvedAt;
  return (
    <Section title={t('Facts')}>
      <Facts
        rows={[
          [t('Where'), (clusterId ?? arbiterName ?? customerId) && <SubjectLink of={incident} />],
          [t('Since'), <When at={since} />],
          [t('Until'), endedAt && <When at={endedAt} />],
          [t('Messages'), !isOpen(incident) && silenceOf(incident)],
          [t('Who'), !isOpen(incident) && whoHas(incident)],
          [
            t('Ticket'),
            ticket?.url && (
              <a href={ticket.url} rel="noreferrer">
                {ticket.id}
              </a>
            ),
          ],
        ]}
      />
    </Section>
  );
};

export const IncidentPage = ({ id }: { id: string }) => {
  const { value: incident, error, isStale } = useLive((options) => umpire.incidents.get(id, options), []);
  if (!incident) return <Waiting error={error} />;
  const { what } = sentencesOf(incident.diagnosis);
  return (
    <>
      <Heading
        {...placeOf(incident)}
        state={isStale && incident.state === 'open' ? 'unknown' : stateOf(incident)}
        title={what}
        lead={leadOf(incident)}
      />
      <div class="grid">
        <div>
          {isOpen(incident) && (
            <Section title={t('Do now')} tone={STATES[incident.severity][0]}>
              <Notes of={incident} />
              <Advice of={incident.diagnosis} clusterId={incident.guests.length > 0 ? null : incident.clusterId} />
              <p class="soft">{handlingOf(incident)}</p>
              <IncidentActions of={incident} />
            </Section>
          )}
          <Recoveries of={incident.guests} />
          <AffectedClusters of={incident} />
          <Timeline of={incident} />
          <FoldedAlerts incidentId={id} />
        </div>
        <div>
          <IncidentFacts of={incident} />
          <AboutCustomer id={incident.customerId} />
        </div>
      </div>
      <Terminal args={['history', id]} />
    </>
  );
};
