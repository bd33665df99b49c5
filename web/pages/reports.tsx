import { go } from '../frame/address.ts';
import { Action } from '../parts/action.tsx';
import { Delete } from '../parts/delete.tsx';
import type { Field } from '../parts/field.tsx';
import { ask, customerField } from '../parts/form.tsx';
import { Heading } from '../parts/heading.tsx';
import { save } from '../parts/save.ts';
import { Section, When } from '../parts/section.tsx';
import { State } from '../parts/state.tsx';
import { List } from '../parts/table.tsx';
import { isMsp, may } from '../service/session.ts';
import { serviceNow } from '../service/time.ts';
import { umpire, type NewReport, type NewReportSchedule, type Report, type ReportSchedule } from '../service/umpire.ts';
import { dayIn, iso } from '../words/format.ts';
import { language, LANGUAGES, locale, t } from '../words/translate.ts';
import { cronFields } from './settings/schedules.tsx';

export const REPORT_KINDS = {
  summary: t('Summary for the owner'),
  availability: t('Availability'),
  exposure: t('Next failure'),
  certificates: t('Certificates'),
  rotations: t('Certificate replacements'),
  conformance: t('Conformance'),
  changes: t('Changes'),
  access: t('Access'),
  audit: t('Archive for an auditor'),
};

/** The archive for an auditor has the audit log. */
const mayHave = (kind: string): boolean => kind !== 'audit' || may('read');

const kinds = () => Object.fromEntries(Object.entries(REPORT_KINDS).filter(([kind]) => mayHave(kind)));

const reportFields = (given: Partial<NewReport> | Partial<ReportSchedule> = {}): (Field | false)[] => [
  { name: 'kind', label: t('Report'), options: kinds(), value: given.kind },
  !('id' in given || given.customerId) && customerField(may('read') ? 'customer' : 'reportCustomer'),
  {
    name: 'format',
    label: t('Format'),
    options: { pdf: 'PDF', csv: 'CSV', json: 'JSON' },
    value: given.format,
    hint: t('The archive for an auditor is always a ZIP file.'),
  },
  { name: 'language', label: t('Language'), options: LANGUAGES, value: given.language ?? language },
  {
    name: 'frameworks',
    label: t('Map it to'),
    type: 'several',
    isOptional: true,
    options: { iso27001: 'ISO 27001', soc2: 'SOC 2', nis2: 'NIS 2' },
    value: given.frameworks,
  },
];

const formatOf = ({ kind, format }: Pick<NewReport, 'kind' | 'format'>): NewReport['format'] =>
  kind === 'audit' ? 'zip' : format;

/** The last three months, four quarters and two years, each beginning with the present one, by their names in the API. */
const recentPeriods = (): Record<string, string> => {
  const monthsAgo = (count: number): Date => {
    const now = new Date(serviceNow());
    return new Date(Date.UTC(now.getUTCFullYear(), now.getUTCMonth() - count));
  };
  const monthWords = new Intl.DateTimeFormat(locale, { month: 'long', year: 'numeric', timeZone: 'UTC' });
  const periods: Record<string, string> = {};
  for (const day of [0, 1, 2].map(monthsAgo)) periods[day.toISOString().slice(0, 7)] = monthWords.format(day);
  for (const day of [0, 3, 6, 9].map(monthsAgo)) {
    const [year, quarter] = [String(day.getUTCFullYear()), Math.floor(day.getUTCMonth() / 3) + 1];
    periods[`${year}-Q${quarter}`] = t('Q{quarter} {year}', { quarter, year });
  }
  // As days, because an object puts a key that is a number before all others.
  for (const year of [0, 12].map((count) => String(monthsAgo(count).getUTCFullYear())))
    periods[`${year}-01-01..${year}-12-31`] = year;
  return periods;
};

/** @param next the page to show afterwards */
const createReport = (given: Partial<NewReport>, next?: string): void =>
  ask<NewReport>(t('Create a report'), {
    fields: [...reportFields(given), { name: 'period', label: t('Period'), options: recentPeriods(), hint: 'UTC' }],
    rarely: [
      { name: 'from', label: t('First day'), type: 'date', isOptional: true, hint: t('Instead of the period above.') },
      { name: 'to', label: t('Last day'), type: 'date', sends: 'period', isOptional: true },
    ],
    button: t('Create a report'),
    submit: ({ from, to = from && iso(serviceNow()).slice(0, 10), period, ...report }) =>
      umpire.reports
        .create({ ...given, ...report, format: formatOf(report), period: to ? `${from ?? to}..${to}` : period })
        .then(() => next && go(next)),
  });

export const COVERS = { month: t('monthly'), week: t('weekly'), day: t('daily') };

export const CHANNELS = { mail: t('E-mail'), webhook: t('Webhook') };

const UNDELIVERED: Readonly<Record<string, string>> = {
  'no-channel': t('it is sent neither by mail nor by webhook'),
  'no-mail-server': t('no mail server is set'),
  'no-receiver': t('no receiver gets it'),
  pending: t('it has not been delivered yet'),
  failed: t('every delivery has failed so far'),
};

const Undelivered = ({ of: { warning } }: { of: Pick<ReportSchedule, 'warning'> }) => {
  if (!warning) return null;
  const { reason: code, customers: count } = warning.params as { reason: string; customers?: number };
  const reason = UNDELIVERED[code] ?? code;
  return (
    <p>
      <State is="warning" />{' '}
      {count === undefined
        ? t('The report reaches nobody: {reason}.', { reason })
        : t('The report does not reach {count} of the customers: {reason}.', { count, reason })}
    </p>
  );
};

const scheduleFields = ({ deliver = ['mail'], ...given }: Partial<ReportSchedule> = {}): (Field | false)[] => [
  ...reportFields(given),
  { name: 'covers', label: t('How often'), options: COVERS, value: given.covers },
  { name: 'deliver', label: t('Send it by'), type: 'several', isOptional: true, options: CHANNELS, value: deliver },
];

const editSchedule = (schedule: ReportSchedule): void =>
  ask<Omit<NewReportSchedule, 'customerId'>>(t('Regular reports'), {
    fields: scheduleFields(schedule),
    rarely: cronFields(schedule),
    submit: ({ deliver = [], frameworks = [], ...all }, { cron }) =>
      umpire.reportSchedules.update(schedule, { ...all, deliver, frameworks, cron, format: formatOf(all) }),
  });

const scheduleReport = async (): Promise<void> => {
  const lacksMail = may('read') && (await umpire.fleet.summary()).notifications.hasMailServer === false;
  ask<NewReportSchedule>(t('Regular reports'), {
    intro: lacksMail && t('There is no mail server. Send the reports by webhook, or download them here.'),
    fields: [
      ...scheduleFields(lacksMail ? { deliver: [] } : {}),
      isMsp() && {
        name: 'forEachCustomer',
        label: t('One for each customer, sent to its own recipients'),
        type: 'check',
      },
      isMsp() && {
        name: 'provider',
        label: t('Your company’s name, if the reports do not have it yet'),
        isOptional: true,
      },
    ],
    rarely: cronFields(),
    submit: (schedule) => umpire.reportSchedules.create({ ...schedule, format: formatOf(schedule) }),
  });
};

const whoseIs = ({ customerName, forEachCustomer }: ReportSchedule): string =>
  customerName ?? (forEachCustomer ? t('each customer') : t('all customers'));

const scheduleActions = (schedule: ReportSchedule) => [
  <Action opens={() => editSchedule(schedule)}>{t('Edit')}</Action>,
  <Delete
    name={`${REPORT_KINDS[schedule.kind]} (${whoseIs(schedule)})`}
    means={t('No more of these reports are made. The existing ones stay.')}
    run={() => umpire.reportSchedules.delete(schedule)}
  />,
];

const downloadsOf = (report: Report) => [
  report.format === 'pdf' && (
    <a class="button" href={`/v1/reports/${report.id}/file?disposition=inline`} target="_blank">
      {t('Preview')}
    </a>
  ),
  <Action run={async () => save(report.fileName, await umpire.reports.file(report))}>{t('Download')}</Action>,
  <Action run={async () => save(`${report.fileName}.signature.json`, await umpire.reports.signature(report))}>
    {t('Signature')}
  </Action>,
];

const ReportActions = ({ of: one }: { of: Report }) => (
  <>
    {one.state === 'done' && mayHave(one.kind) && downloadsOf(one)}
    <Delete name={one.fileName} means={t('It cannot be downloaded any more.')} run={() => umpire.reports.delete(one)} />
  </>
);

export const Reports = ({ customerId }: { customerId?: string }) => (
  <Section
    title={t('Reports')}
    class="stacked"
    actions={<Action opens={() => createReport({ customerId })}>{t('Create a report')}</Action>}
  >
    <List
      read={(page) => umpire.reports.list({ customerId, ...page })}
      empty={t('No report has been created yet.')}
      step={10}
      isUnlogged
      columns={[
        !customerId && [t('Customer'), ({ customerName }) => customerName ?? t('all customers')],
        [t('State'), ({ state }) => <State is={state} />],
        [
          t('Report'),
          (report) => (
            <>
              {`${REPORT_KINDS[report.kind]} (${report.format.toUpperCase()}) ${report.finding?.message ?? ''}`}
              <Undelivered of={report} />
            </>
          ),
        ],
        [t('Period'), ({ from, to, timeZone }) => [from, Date.parse(to) - 1].map(dayIn(timeZone)).join(' – '), 'wide'],
        [t('Actions'), (report) => <ReportActions of={report} />, 'actions'],
      ]}
    />
  </Section>
);

export const ReportsPage = () =>
  !may('report') ? (
    <Heading title={t('There is no such page')} />
  ) : (
    <>
      <Heading title={t('Proof for customers and auditors')} lead={t('Every report is signed.')} />
      <Reports />
      <Section title={t('Regular reports')} class="stacked" actions={<Action run={scheduleReport}>{t('Add')}</Action>}>
        <List
          read={umpire.reportSchedules.list}
          empty={t('Add one to have a report made and sent regularly.')}
          columns={[
            [t('Customer'), whoseIs],
            [
              t('Report'),
              (one) => (
                <>
                  {`${REPORT_KINDS[one.kind]}, ${COVERS[one.covers]} (${one.format.toUpperCase()}, ${LANGUAGES[one.language]})`}
                  <Undelivered of={one} />
                </>
              ),
            ],
            [t('Send it by'), ({ deliver }) => deliver.map((channel) => CHANNELS[channel]).join(', '), 'wide'],
            [t('Next'), ({ nextAt }) => <When at={nextAt} />, 'wide'],
            [t('Actions'), scheduleActions, 'actions'],
          ]}
        />
      </Section>
    </>
  );
