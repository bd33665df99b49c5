import { useState } from 'preact/hooks';
import { query } from '../frame/address.ts';
import { Action } from '../parts/action.tsx';
import { Terminal } from '../parts/command.tsx';
import { Said } from '../parts/findings.tsx';
import { Heading } from '../parts/heading.tsx';
import { CustomerLink, SubjectLink } from '../parts/links.tsx';
import { save } from '../parts/save.ts';
import { Chips, When } from '../parts/section.tsx';
import { List } from '../parts/table.tsx';
import { useLive } from '../service/live.ts';
import { umpire, type Activity, type AuditEvent } from '../service/umpire.ts';
import { dayAndTime, exactClock, fullNameOf, reasonOf } from '../words/format.ts';
import { say } from '../words/service/say.ts';
import STEP_TITLES from '../words/service/steps.json' with { type: 'json' };
import { ALERT_TITLES, CHANGE_KINDS } from '../words/terms.ts';
import { t } from '../words/translate.ts';
import { EVENT_WORDS } from '../words/service/events.ts';
import { ActiveFilter, auditFilter, changeFilter, type AuditFilter } from './audit-filter.tsx';
import { LastCheck, saveSignedExport } from './audit-proof.tsx';
import { changesIn, STATE_NAMES } from './audit-values.ts';

/** The fields that say what an event is about, and the words for their codes. */
const DETAILS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  rule: ALERT_TITLES,
  kind: CHANGE_KINDS,
  jobKind: CHANGE_KINDS,
  approvalKind: CHANGE_KINDS,
  state: STATE_NAMES,
  to: STATE_NAMES,
  step: STEP_TITLES,
};

const periodOf = (kind: AuditEvent['kind'], data: AuditEvent['data']): string => {
  const { until, from, to, reason } = data as Record<'until' | 'from' | 'to' | 'reason', string>;
  if (kind === 'maintenance.planned') return `${reasonOf({ reason })}, ${dayAndTime(from)} – ${dayAndTime(to)}`;
  return kind.endsWith('.muted') && until ? t('muted until {time}', { time: dayAndTime(until) }) : '';
};

const detailsOf = ({ kind, data }: AuditEvent): string => {
  const words = Object.entries(DETAILS).map(([field, names]) => say(names[String(data[field])] ?? ''));
  const texts = [data['name'], ...words, data['subject'], data['address'], data['ticket'], periodOf(kind, data)];
  return [...new Set(texts)].filter((text) => typeof text === 'string' && text !== '').join(', ');
};

/** An event whose words are withheld from a customer has no request id, and no proof. */
const EventDetails = ({ event, jobId }: { event: AuditEvent; jobId?: string | null }) => {
  const [isOpen, setOpen] = useState(false);
  const { id, kind, data, actor } = event;
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        <Said text={EVENT_WORDS[kind]} code={kind} /> <span class="soft">{detailsOf(event)}</span>
        <div class="soft">{changesIn(event).join('; ')}</div>
      </summary>
      <pre>{JSON.stringify(data, null, 2)}</pre>
      {(actor.kind !== 'token' || actor.requestId !== '') && (
        <Action run={async () => save(`proof-${id}.json`, await umpire.audit.proveInclusion({ eventId: id }))}>
          {t('Download the proof')}
        </Action>
      )}
      {isOpen && jobId && <OwnSteps jobId={jobId} />}
    </details>
  );
};

/** What Umpire did for a person's request. It is read only when it is unfolded. */
const OwnSteps = ({ jobId }: { jobId: string }) => (
  <div class="own-steps">
    <List
      read={(page) => umpire.audit.list({ jobId, ...page })}
      empty={t('The job has not begun.')}
      columns={[
        [t('When'), ({ at }) => <When at={at} as={exactClock} />, 'wide'],
        [t('What Umpire did'), (step) => <EventDetails event={step} />],
      ]}
    />
  </div>
);

/** What belongs to no cluster, arbiter or customer is about Umpire itself. */
const Where = ({ event }: { event: Activity }) => {
  if (event.clusterName ?? event.arbiterName ?? event.customerName) return <SubjectLink of={event} />;
  return <>{(event.clusterId ?? event.arbiterId ?? event.customerId) ? t('deleted') : 'Umpire'}</>;
};

const People = ({ filter }: { filter: AuditFilter }) => (
  <List
    read={(page) => umpire.audit.activity({ ...filter, ...page })}
    keys={[filter]}
    empty={t('No person has done anything that matches. Umpire’s own steps are under “Everything”.')}
    columns={[
      [t('Where'), (event) => <Where event={event} />],
      [t('Event'), (event) => <EventDetails event={event} jobId={event.jobId} />],
      [t('Who'), ({ actor }) => fullNameOf(actor)],
      [t('When'), ({ at }) => <When at={at} />],
    ]}
  />
);

const Everything = ({ filter }: { filter: AuditFilter }) => (
  <List
    read={(page) => umpire.audit.list({ ...filter, ...page })}
    keys={[filter]}
    empty={t('No event matches.')}
    columns={[
      [t('Customer'), (event) => (event.customerName ? <CustomerLink of={event} /> : event.customerId && t('deleted'))],
      [t('Event'), (event) => <EventDetails event={event} />],
      [t('Who'), ({ actor }) => fullNameOf(actor)],
      [t('When'), ({ at }) => <When at={at} />],
    ]}
  />
);

export const AuditPage = () => {
  const { by } = query();
  const filter = auditFilter();
  const { value: checkpoint } = useLive(() => umpire.audit.checkpoint(), []);
  const exported = (format: 'csv' | 'ndjson') =>
    umpire.audit.export({ format, ...filter, by: by === 'all' ? 'all' : 'people' });
  return (
    <>
      <Heading
        title={t('Who did what')}
        lead={checkpoint && t('The signed log has {n} event.|The signed log has {n} events.', { n: checkpoint.size })}
      >
        <Action run={changeFilter}>{t('Filter')}</Action>
        <Action run={async () => save('audit.csv', await exported('csv'))}>CSV</Action>
        <Action run={async () => saveSignedExport(await exported('ndjson'))}>NDJSON</Action>
      </Heading>
      <LastCheck />
      <div class="sheet section audit stacked">
        <Chips name="by" options={{ '': t('People'), all: t('Everything') }} />
        <ActiveFilter filter={filter} />
        {by === 'all' ? <Everything filter={filter} /> : <People filter={filter} />}
      </div>
      <Terminal args={['audit']} />
    </>
  );
};
