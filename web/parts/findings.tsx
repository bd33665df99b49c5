import { loadRarePages } from '../frame/load-rare-pages.ts';
import { useOnce } from '../service/live.ts';
import { JobFailed, UmpireError, Unreachable, type Finding } from '../service/umpire.ts';
import { say } from '../words/service/say.ts';
import { t } from '../words/translate.ts';
import { NextStep } from './next-step.tsx';
import { State } from './state.tsx';

const ManualLink = ({ to }: { to: string }) => (
  <a href={to}>{`${t('Manual')}: ${to.replace(/.*[/#]/, '').replaceAll('-', ' ')}`}</a>
);

/** The service refers to its manual by a path. */
const withLinks = (text: string) =>
  text.split(/(?<=[ (])(\/manual\/[\w/#-]*)/).map((part, at) => (at % 2 === 1 ? <ManualLink to={part} /> : part));

/** Shows what stands between backticks as code, and links to the manual. */
export const Prose = ({ text }: { text: string }) => (
  <>{text.split('`').map((part, at) => (at % 2 === 1 ? <code>{part}</code> : withLinks(part)))}</>
);

/** A text of the service, translated if possible. */
export const Said = ({ text, code }: { text: string | null | undefined; code?: string }) => {
  if (!text) return null;
  const words = say(text, code);
  return (
    <span lang={words === text ? 'en' : undefined}>
      <Prose text={words} />
    </span>
  );
};

/** A message has the details, but only in English. Where there is a short translation, that comes first. */
export const Message = ({ code, message }: Pick<Finding, 'code' | 'message'>) => {
  const cause = say('', code);
  return (
    <>
      {cause && <strong class="sentence">{cause}.</strong>} <Said text={message} />
    </>
  );
};

/** The same action is offered once, below the last finding that needs it. */
const isLastWithAction = (findings: readonly Finding[], at: number): boolean =>
  findings.findLastIndex(({ action }) => JSON.stringify(action) === JSON.stringify(findings[at]?.action)) === at;

const ORDER = ['error', 'warning', 'info'];

export const Findings = ({ of }: { of: readonly (Finding | null)[] }) => {
  const findings = of
    .filter((finding) => finding !== null)
    .toSorted((a, b) => ORDER.indexOf(a.severity) - ORDER.indexOf(b.severity));
  if (findings.length === 0) return null;
  return (
    <ul class="findings">
      {findings.map(({ code, severity, subjectName, message, remedy, action, params }, at) => (
        <li>
          <State is={severity} />
          <p>
            {subjectName && !message.includes(subjectName) && <strong>{subjectName}: </strong>}
            <Message code={code} message={message} />
            {code === 'change_in_progress' && typeof params['jobId'] === 'string' && (
              <a class="button" href={`/jobs/${params['jobId']}`}>
                {t('Open the job')}
              </a>
            )}
            {remedy && severity !== 'info' && code !== 'invalid_field' && (
              <small>
                <Said text={remedy} code={`remedy:${code}`} />
              </small>
            )}
            {action && severity !== 'info' && isLastWithAction(findings, at) && <NextStep action={action} />}
          </p>
        </li>
      ))}
    </ul>
  );
};

/** For an answer that is no error, but whose findings stop what the user asked for. */
export class Blocked extends Error {
  constructor(readonly findings: readonly Finding[]) {
    super(findings[0]?.message);
  }
}

const wordsFor = (error: unknown): string => {
  if (error instanceof Unreachable)
    return t('Umpire does not answer. If you asked for a change, check whether it was made before you try again.');
  if (error instanceof UmpireError && error.status === 412)
    return t('Somebody changed this a moment ago. Look at it again, then repeat your change.');
  return error instanceof Error ? error.message : String(error);
};

/** An error, in the place where it happened. It stays until the next attempt. */
export const Failure = ({ error }: { error: unknown }) => {
  if (error === undefined) return null;
  const problem = error instanceof UmpireError ? error.problem : null;
  const findings =
    error instanceof UmpireError || error instanceof JobFailed || error instanceof Blocked ? error.findings : [];
  return (
    <div class="sheet call lost failure" role="alert">
      {findings.length > 0 ? (
        <Findings of={findings} />
      ) : (
        <p>
          <Prose text={wordsFor(error)} />
        </p>
      )}
      {problem && <small>{t('Request {id}', { id: problem.requestId })}</small>}
    </div>
  );
};

/** The service refuses an id that nothing could have, such as a name in its place. */
const isGone = (error: unknown): boolean =>
  error instanceof UmpireError &&
  (error.status === 404 || (error.status === 400 && error.findings.some(({ subject }) => subject === 'id')));

const Gone = ({ error }: { error: unknown }) => {
  const rare = useOnce(loadRarePages, []);
  return rare.value ? <rare.value.Gone /> : <Failure error={rare.error && error} />;
};

/** In place of what has not arrived. The frame already says so if the service is silent. */
export const Waiting = ({ error }: { error: unknown }) =>
  error === undefined || error instanceof Unreachable ? (
    <p class="soft waiting" aria-busy="true">
      {t('Loading…')}
    </p>
  ) : isGone(error) ? (
    <Gone error={error} />
  ) : (
    <Failure error={error} />
  );
