import { Action } from '../../parts/action.tsx';
import { ask } from '../../parts/form.tsx';
import { Section } from '../../parts/section.tsx';
import { State } from '../../parts/state.tsx';
import { List } from '../../parts/table.tsx';
import { isMsp, may } from '../../service/session.ts';
import { umpire, type AlertRule, type AlertRuleSettings, type RenewalPolicy } from '../../service/umpire.ts';
import { duration } from '../../words/format.ts';
import { ALERT_TITLES, STATES } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';
import { Said } from '../../parts/findings.tsx';

const SEVERITIES = Object.fromEntries(
  (['critical', 'error', 'warning', 'info'] as const).map((severity) => [severity, STATES[severity][1]]),
);

interface OfCustomer {
  /** Without it, the settings for all customers. */
  readonly customerId?: string;
}

const ifUnchanged = ({ version }: { version: number }) => ({ ifMatch: `"${version}"` });

const isOwn = ({ source }: { source: string }, customerId: string | undefined): boolean =>
  source === ((customerId ?? !isMsp()) ? 'customer' : 'everybody');

const Reset = ({ name, submit }: { name: string; submit: () => unknown }) => (
  <Action opens={() => ask(name, { intro: t('The general values replace yours.'), button: t('Reset'), submit })}>
    {t('Reset')}
  </Action>
);

export const AlertRules = ({ customerId, isFolded }: OfCustomer & { isFolded?: boolean }) => {
  const mayEdit = may('admin') && isMsp();
  const reset = (rule: AlertRule) => umpire.alertRules.reset(rule.rule, { customerId }, ifUnchanged(rule));
  const edit = (rule: AlertRule): void =>
    ask<AlertRuleSettings>(ALERT_TITLES[rule.rule], {
      intro: (
        <p>
          <Said text={rule.why} />
        </p>
      ),
      fields: [
        { name: 'enabled', label: t('Raise this alert'), type: 'check', value: rule.enabled },
        { name: 'severity', label: t('Severity'), options: SEVERITIES, value: rule.severity },
        {
          name: 'afterSeconds',
          label: t('Seconds until it opens'),
          type: 'number',
          value: rule.afterSeconds,
          hint: t('Once you save this rule, its messages no longer wait for the problem to end by itself.'),
        },
        {
          name: 'resolveAfterSeconds',
          label: t('Seconds until it resolves'),
          type: 'number',
          value: rule.resolveAfterSeconds,
        },
      ],
      submit: (settings) => umpire.alertRules.set(rule.rule, settings, { customerId }, ifUnchanged(rule)),
    });
  return (
    <details class="sheet section" open={!isFolded}>
      <summary>{t('Alert rules')}</summary>
      <List
        read={(page) => umpire.alertRules.list({ customerId, ...page })}
        columns={[
          [t('Alert'), ({ rule }) => ALERT_TITLES[rule]],
          [t('Severity'), ({ enabled, severity }) => <State is={enabled ? severity : 'disabled'} />],
          [t('Opens after'), ({ afterSeconds }) => duration(1_000 * afterSeconds), 'wide'],
          mayEdit && [
            t('Actions'),
            (rule) => (
              <>
                {isOwn(rule, customerId) && <Reset name={ALERT_TITLES[rule.rule]} submit={() => reset(rule)} />}
                <Action opens={() => edit(rule)}>{t('Edit')}</Action>
              </>
            ),
            'actions',
          ],
        ]}
      />
    </details>
  );
};

const HOLDERS = { client: t('Nodes'), server: t('Arbiters') };
const MINUTES_A_DAY = 1_440;

const inDays = (minutes: number | null) => minutes && Math.ceil(minutes / MINUTES_A_DAY);

const inMinutes = (days: Readonly<Record<string, number | null>>) =>
  Object.fromEntries(Object.entries(days).map(([name, count]) => [name, count && count * MINUTES_A_DAY]));

const daysField = (name: keyof RenewalPolicy['default'], label: string, policy: RenewalPolicy) =>
  ({ name, label, type: 'number', unit: MINUTES_A_DAY, value: inDays(policy[name]) }) as const;

export const RenewalPolicies = ({ customerId }: OfCustomer) => {
  const reset = (one: RenewalPolicy) =>
    umpire.renewalPolicies.reset(one.certificates, { customerId }, ifUnchanged(one));
  const edit = (policy: RenewalPolicy): void =>
    ask<{ validityMinutes: number; renewBeforeMinutes?: number }>(HOLDERS[policy.certificates], {
      fields: [
        daysField('validityMinutes', t('Lifetime in days'), policy),
        { ...daysField('renewBeforeMinutes', t('Days before the end to renew'), policy), isOptional: true },
      ],
      submit: (_, days) =>
        umpire.renewalPolicies.update(policy.certificates, inMinutes(days), { customerId }, ifUnchanged(policy)),
    });
  return (
    <Section title={t('Lifetime of certificates')}>
      <List
        read={(page) => umpire.renewalPolicies.list({ customerId, ...page })}
        columns={[
          [t('Certificates'), ({ certificates }) => HOLDERS[certificates]],
          [t('Lifetime in days'), ({ validityMinutes }) => inDays(validityMinutes)],
          [t('Days before the end to renew'), ({ windowMinutes }) => inDays(windowMinutes), 'wide'],
          may('admin') && [
            t('Actions'),
            (policy) =>
              (policy.certificates === 'client' || (isMsp() && !customerId)) && (
                <>
                  {isOwn(policy, customerId) && (
                    <Reset name={HOLDERS[policy.certificates]} submit={() => reset(policy)} />
                  )}
                  <Action opens={() => edit(policy)}>{t('Edit')}</Action>
                </>
              ),
            'actions',
          ],
        ]}
      />
    </Section>
  );
};
