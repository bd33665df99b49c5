import { may } from '../service/session.ts';
import { umpire, type Diagnosis, type Finding } from '../service/umpire.ts';
import { language, t } from '../words/translate.ts';
import { Action } from './action.tsx';
import { Findings, Prose } from './findings.tsx';
import { NextStep } from './next-step.tsx';

/** The service's sentences in the reader's language. */
export const sentencesOf = (diagnosis: Diagnosis): Pick<Diagnosis, 'what' | 'meaning' | 'next'> =>
  language === 'en' ? diagnosis : diagnosis.translations[language];

const labelFor = (path: string): string => {
  if (path.endsWith('/retry')) return t('Continue the job');
  return path.endsWith('/resolve') ? t('I have checked the guests') : t('Do it now');
};

const Remedy = ({ action }: { action: NonNullable<Diagnosis['action']> }) => {
  const { request } = action;
  // A job is never started without its plan.
  if (!request || request.path === '/v1/jobs' || !may('operate')) return <NextStep action={action} />;
  const { method, path, body } = request;
  return <Action run={() => umpire.connection.json(method, path, { body, ifMatch: '*' })}>{labelFor(path)}</Action>;
};

/** The one thing to do next, with its button or its command. @param clusterId if the reasons of its guests are not on this page */
export const Advice = ({ of: diagnosis, clusterId }: { of: Diagnosis; clusterId?: string | null }) => (
  <div class="advice">
    <p>
      <Prose text={sentencesOf(diagnosis).next} />
    </p>
    {diagnosis.action?.command.startsWith('umpire guests')
      ? clusterId && <Action to={`/clusters/${clusterId}`}>{t('Guests')}</Action>
      : diagnosis.action && <Remedy action={diagnosis.action} />}
  </div>
);

/** What follows from the cause, for those who want to know. */
export const FoldedFindings = ({ of: findings, isOpen = false }: { of: readonly Finding[]; isOpen?: boolean }) =>
  findings.length === 0 ? null : (
    <details class="sheet section" open={isOpen}>
      <summary>{t('What Umpire found ({n})', { n: findings.length })}</summary>
      <Findings of={findings} />
    </details>
  );
