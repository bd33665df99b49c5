import { useLive } from '../service/live.ts';
import type { Conformance } from '../service/umpire.ts';
import { dayAndTime } from '../words/format.ts';
import { t } from '../words/translate.ts';
import { Action } from './action.tsx';
import { Said, Waiting } from './findings.tsx';
import { NextStep } from './next-step.tsx';
import { Section } from './section.tsx';
import { State } from './state.tsx';

/** Whether the hosts of a cluster or an arbiter are configured as they must be. Shows only what is not. */
export const ConformanceSection = ({ read, check }: Record<'read' | 'check', () => Promise<Conformance>>) => {
  const { value, error } = useLive(read, []);
  const open = value?.checks.filter(({ result }) => result !== 'met') ?? [];
  const n = value?.checks.length ?? 0;
  const dueChecks = open.filter(({ due }) => due).length;
  const checkNow = (
    <Action needs="operate" run={check}>
      {t('Check now')}
    </Action>
  );
  return (
    <Section title={t('Conformance')} actions={checkNow}>
      {!value ? (
        <Waiting error={error} />
      ) : (
        <p class="soft">
          {value.checkedAt
            ? t('{passed} of {n} checks passed on {time}.', {
                passed: n - open.length,
                n,
                time: dayAndTime(value.checkedAt),
              })
            : t('Not checked yet.')}
        </p>
      )}
      {dueChecks > 0 && (
        <p class="soft">{t('Only due, because Umpire has new files to install: {n}', { n: dueChecks })}</p>
      )}
      {value?.qnetd?.checkedAt === null && <p class="soft">{t('Its qnetd has not been checked yet.')}</p>}
      {open.length > 0 && (
        <details>
          <summary>{t('Details')}</summary>
          <ul class="findings">
            {open.map(({ code, result, due, title, subject, mend: fix, action }) => (
              <li>
                <State is={due ? 'due' : result} />
                <p>
                  {subject}: <Said text={title} code={`check:${code}`} />
                  <small>
                    <Said text={action && fix === `Run "${action.command}".` ? null : fix} />
                  </small>
                  {action && <NextStep action={action} />}
                </p>
              </li>
            ))}
          </ul>
        </details>
      )}
    </Section>
  );
};
