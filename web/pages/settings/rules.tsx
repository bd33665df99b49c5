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

export const AlertRules = ({ customerId, isFolded }: OfCustomer & { isFolded?: boolean }) => {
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
          may('admin') && [
            t('Actions'),
            (rule) => (
              <>
                {isOwn(rule, customerId) && (
                  <Action run={() => umpire.alertRules.reset(rule.rule, { customerId }, ifUnchanged(rule))}>
                    {t('Reset')}
                  </Action>
                )}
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

export const RenewalPolicies = ({ customerId }: OfCustomer) => {
  const inDays = (minutes: number | null) => minutes && Math.ceil(minutes / MINUTES_A_DAY);
  const edit = (policy: RenewalPolicy): void =>
    ask<{ lifetime: number; before?: number }>(HOLDERS[policy.certificates], {
      fields: [
        { name: 'lifetime', label: t('Lifetime in days'), type: 'number', value: inDays(policy.validityMinutes) },
        {
          name: 'before',
          label: t('Days before the end to renew'),
          type: 'number',
          value: inDays(policy.renewBeforeMinutes),
          isOptional: true,
        },
      ],
      submit: ({ lifetime, before }) =>
        umpire.renewalPolicies.set(
          policy.certificates,
          { validityMinutes: lifetime * MINUTES_A_DAY, renewBeforeMinutes: before ? before * MINUTES_A_DAY : null },
          { customerId },
          ifUnchanged(policy),
        ),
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
            (policy) => (
              <>
                {isOwn(policy, customerId) && (
                  <Action
                    run={() => umpire.renewalPolicies.reset(policy.certificates, { customerId }, ifUnchanged(policy))}
                  >
                    {t('Reset')}
                  </Action>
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
