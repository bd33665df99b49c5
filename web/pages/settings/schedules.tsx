import { Action } from '../../parts/action.tsx';
import { Delete } from '../../parts/delete.tsx';
import type { Field } from '../../parts/field.tsx';
import { ask, REASON } from '../../parts/form.tsx';
import { SubjectLink } from '../../parts/links.tsx';
import { Section, When } from '../../parts/section.tsx';
import { List } from '../../parts/table.tsx';
import { EndWindow } from '../../parts/window-bars.tsx';
import { isMsp, may } from '../../service/session.ts';
import { serviceNow } from '../../service/time.ts';
import { umpire, type NewMaintenanceWindow, type NewRotationSchedule } from '../../service/umpire.ts';
import { DAY_MS, duration, HOUR_MS, iso, reasonOf, weekday } from '../../words/format.ts';
import { t } from '../../words/translate.ts';

const OWN_ZONE = Intl.DateTimeFormat().resolvedOptions().timeZone;
const CRON_HINT = t('For other times than those above: minute, hour, day, month, weekday.');
const STOPS_CLUSTER = t('The whole cluster stops: lost quorum raises no alert');

export const cronFields = ({ cron = '', timeZone = OWN_ZONE } = {}): Field[] => [
  { name: 'cron', label: t('Schedule (cron)'), value: cron, isOptional: true, hint: CRON_HINT },
  { name: 'timeZone', label: t('Time zone'), value: timeZone },
];

const subjectFields = (): (Field | false)[] => [
  { name: 'clusterId', label: t('Cluster'), type: 'cluster', isOptional: true },
  isMsp() && { name: 'customerId', label: t('or all clusters of a customer'), type: 'customer', isOptional: true },
  isMsp() && { name: 'arbiterId', label: t('or an arbiter'), type: 'arbiter', isOptional: true },
];

/** As `<input type="datetime-local">` takes it. */
export const localTime = (time: number): string => iso(time - new Date(time).getTimezoneOffset() * 60_000).slice(0, 16);

export const planMaintenance = (about?: Pick<NewMaintenanceWindow, 'clusterId' | 'customerId' | 'arbiterId'>): void =>
  ask<NewMaintenanceWindow>(t('Plan maintenance'), {
    intro: t('Expected alerts stay quiet during maintenance, and reports count the time separately.'),
    fields: [
      ...(about ? [] : subjectFields()),
      { name: 'from', label: t('From'), type: 'datetime-local', value: localTime(serviceNow() + 60_000) },
      { name: 'to', label: t('Until'), type: 'datetime-local', value: localTime(serviceNow() + 2 * HOUR_MS) },
      REASON,
      !about?.arbiterId && { name: 'stopsCluster', label: STOPS_CLUSTER, type: 'check' },
      { name: 'allowsRenewals', label: t('Certificates may be renewed in this time'), type: 'check' },
    ],
    submit: (window) => umpire.maintenanceWindows.create({ ...about, ...window }),
  });

export const MaintenanceWindows = () => (
  <Section
    title={t('Maintenance')}
    actions={
      <Action needs="operate" opens={() => planMaintenance()}>
        {t('Plan maintenance')}
      </Action>
    }
  >
    <List
      read={umpire.maintenanceWindows.list}
      empty={t('No maintenance is planned. Plan one before a restart, so that it raises no alert.')}
      columns={[
        [t('Where'), (window) => <SubjectLink of={window} />],
        [t('From'), ({ from }) => <When at={from} />],
        [t('Until'), ({ to }) => <When at={to} />, 'wide'],
        [t('Reason'), reasonOf, 'wide'],
        may('operate') && [
          t('Actions'),
          (window) => Date.parse(window.to) > serviceNow() && <EndWindow of={window} />,
          'actions',
        ],
      ]}
    />
  </Section>
);

/** By their numbers in cron. 4 January 1970 was a Sunday. */
const WEEKDAYS = Object.fromEntries([0, 1, 2, 3, 4, 5, 6].map((day) => [day, weekday((3 + day) * DAY_MS)]));

const addRotationSchedule = (): void =>
  ask<Omit<NewRotationSchedule, 'cron'> & { cron?: string; day: string; hour: number }>(t('Hours for renewals'), {
    fields: [
      ...subjectFields(),
      { name: 'day', label: t('Day of the week'), options: { ...WEEKDAYS, '*': t('daily') }, value: '6' },
      { name: 'hour', label: t('Hour (0 to 23)'), type: 'number', value: 3 },
      { name: 'durationMinutes', label: t('Duration in minutes'), type: 'number', value: 120 },
      REASON,
    ],
    rarely: cronFields(),
    submit: ({ day, hour, ...rest }) => umpire.rotationSchedules.create({ cron: `0 ${hour} * * ${day}`, ...rest }),
  });

const ANY_TIME = t('Without other hours, certificates are renewed at any time of day.');

export const RotationSchedules = () => (
  <Section
    title={t('Hours for renewals')}
    actions={
      <Action needs="operate" opens={addRotationSchedule}>
        {t('Add')}
      </Action>
    }
  >
    <List
      read={umpire.rotationSchedules.list}
      empty={t('Certificates are renewed at any time of day.')}
      columns={[
        [t('Where'), (one) => ((one.customerId ?? one.arbiterId) ? <SubjectLink of={one} /> : t('all customers'))],
        [t('Next'), ({ nextAt }) => <When at={nextAt} />],
        [t('Duration'), ({ durationMinutes }) => duration(60_000 * durationMinutes), 'wide'],
        [t('Reason'), reasonOf, 'wide'],
        may('operate') && [
          t('Actions'),
          (one) => <Delete name={reasonOf(one)} means={ANY_TIME} run={() => umpire.rotationSchedules.delete(one)} />,
          'actions',
        ],
      ]}
    />
  </Section>
);
