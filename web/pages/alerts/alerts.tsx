import { commonCausesIn } from '../../words/vote-words.ts';
import { AboutCustomer } from '../../parts/about-customer.tsx';
import { Terminal } from '../../parts/command.tsx';
import { Findings, Prose, Said, Waiting } from '../../parts/findings.tsx';
import { Heading } from '../../parts/heading.tsx';
import { CustomerLink, SubjectLink } from '../../parts/links.tsx';
import { Age, Facts, Section, When } from '../../parts/section.tsx';
import { State } from '../../parts/state.tsx';
import { List } from '../../parts/table.tsx';
import { useLive } from '../../service/live.ts';
import { umpire, type Alert, type AlertRule } from '../../service/umpire.ts';
import { ALERT_TITLES, STATES } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';
import { AlertActions, titleOf, whoHas } from './alert-actions.tsx';

const MOST = 500;
const URGENCIES = {
  critical: t('Act now'),
  error: t('Act on this shift'),
  warning: t('Act this week'),
  info: t('For your information'),
};

/** One cause, one line: the same rule in the same minute at one customer. */
const causeOfAlert = ({ rule, customerId, arbiterId, since }: Alert): string =>
  [rule, customerId ?? arbiterId, since.slice(0, 16)].join();

const useRules = () => useLive(() => umpire.alertRules.list({ limit: 100 }), []).value?.items ?? [];

const AlertLine = ({ alerts, rule }: { alerts: readonly Alert[]; rule: AlertRule | undefined }) => {
  const [first] = alerts as [Alert];
  const title = alerts.length > 1 ? `${ALERT_TITLES[first.rule]} (${alerts.length})` : titleOf(first);
  return (
    <article class="alert" data-row>
      <div>
        <h3>
          <a href={`/alerts/${first.id}`}>{title}</a>
        </h3>
        <p class="soft">
          {first.customerName ?? first.arbiterName} · <Age of={first.since} /> · {whoHas(first) || t('unassigned')}{' '}
          {first.note && `· ${first.note}`}
        </p>
        <p>
          <Said text={rule?.remedy} />
        </p>
        {alerts.length > 1 && (
          <p class="acts">
            {alerts.map(({ id, clusterName, summary }) => (
              <a href={`/alerts/${id}`}>{clusterName ?? summary}</a>
            ))}
          </p>
        )}
      </div>
      <AlertActions alerts={alerts} />
    </article>
  );
};

export const AlertsPage = () => {
  const {
    value: page,
    error,
    isStale,
  } = useLive((options) => umpire.alerts.list({ state: 'open', limit: MOST }, options), [], { on: ['alert'] });
  // Beyond the limit, the newest warnings must not push out what is critical.
  const critical =
    useLive(
      async () =>
        page?.nextCursor ? (await umpire.alerts.list({ state: 'open', severity: 'critical', limit: MOST })).items : [],
      [page?.nextCursor],
    ).value ?? [];
  const rules = useRules();
  if (!page) return <Waiting error={error} />;
  const open = [...new Map([...critical, ...page.items].map((alert) => [alert.id, alert])).values()];
  const n = open.filter((alert) => whoHas(alert) === '').length;
  const title =
    open.length === 0
      ? t('All quiet')
      : n === 0
        ? t('Every alert has been taken')
        : t('{n} alert is unassigned|{n} alerts are unassigned', { n });
  const lead = page.nextCursor
    ? t('Only the critical and the newest alerts are shown.')
    : t('Alerts with one cause are one line.');
  return (
    <>
      <Heading title={isStale ? t('The alerts may be out of date') : title} lead={lead} />
      {(Object.entries(URGENCIES) as [Alert['severity'], string][]).map(([severity, urgency]) => {
        const lines = [
          ...Map.groupBy(
            open.filter((alert) => alert.severity === severity),
            causeOfAlert,
          ),
        ];
        return (
          lines.length > 0 && (
            <Section key={severity} title={urgency} hint={<State is={severity} />}>
              {lines.map(([cause, alerts]) => (
                <AlertLine key={cause} alerts={alerts} rule={rules.find(({ rule }) => rule === alerts[0]?.rule)} />
              ))}
            </Section>
          )
        );
      })}
      <Section title={t('Resolved')}>
        <List
          read={(asked) => umpire.alerts.list({ state: 'resolved', ...asked })}
          step={5}
          on={['alert']}
          columns={[
            [t('Alert'), (alert) => <a href={`/alerts/${alert.id}`}>{titleOf(alert)}</a>],
            [t('When'), ({ resolvedAt }) => <When at={resolvedAt} />],
          ]}
        />
      </Section>
      <Terminal args={['alerts']} />
    </>
  );
};

export const AlertPage = ({ id }: { id: string }) => {
  const { value: alert, error } = useLive((options) => umpire.alerts.get(id, options), [], { on: ['alert'] });
  const rule = useRules().find((one) => one.rule === alert?.rule);
  const cluster = useLive(
    async () => (alert?.clusterId ? umpire.clusters.get(alert.clusterId) : null),
    [alert?.clusterId],
  ).value;
  if (!alert) return <Waiting error={error} />;
  const causes = cluster ? commonCausesIn(alert.findings, cluster) : [];
  const isOpen = alert.state === 'open';
  return (
    <>
      <Heading
        above={<CustomerLink of={alert} />}
        state={isOpen ? alert.severity : 'resolved'}
        title={titleOf(alert)}
        lead={<Said text={rule?.why} />}
      />
      <div class="grid">
        <div>
          {isOpen && (
            <Section title={t('Do now')} tone={STATES[alert.severity][0]}>
              {causes.map(({ what, advice }) => (
                <p>
                  <strong>{what}</strong> <Prose text={advice} />
                </p>
              ))}
              {causes.length === 0 && (
                <p>
                  <Said text={rule?.remedy} />
                </p>
              )}
              <AlertActions alerts={[alert]} />
            </Section>
          )}
          <details class="sheet section" open={causes.length === 0}>
            <summary>{t('What Umpire found ({n})', { n: alert.findings.length })}</summary>
            <Findings of={alert.findings} />
          </details>
        </div>
        <div>
          <Section title={t('Facts')}>
            <Facts
              rows={[
                [t('Where'), <SubjectLink of={alert} />],
                [t('Change'), alert.jobId && <a href={`/jobs/${alert.jobId}`}>{t('Details')}</a>],
                [t('Since'), <When at={alert.since} />],
                [t('Resolved'), alert.resolvedAt && <When at={alert.resolvedAt} />],
                [t('Who'), whoHas(alert) || t('unassigned')],
                [
                  t('Ticket'),
                  alert.ticket?.url && (
                    <a href={alert.ticket.url} rel="noreferrer">
                      {alert.ticket.id}
                    </a>
                  ),
                ],
                [t('Note'), alert.note],
              ]}
            />
          </Section>
          <AboutCustomer id={alert.customerId} />
        </div>
      </div>
    </>
  );
};
