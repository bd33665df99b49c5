import { guestTitle } from '../../client/guest-title.ts';
import type { GuestPrediction, GuestRecovery, Guests, GuestTally } from '../service/umpire.ts';
import { age, dayAndTime } from '../words/format.ts';
import type { StateName } from '../words/terms.ts';
import { language, t } from '../words/translate.ts';
import { Copyable } from './command.tsx';
import { Said } from './findings.tsx';
import { Section, When } from './section.tsx';
import { State } from './state.tsx';
import { Table } from './table.tsx';

const VERDICTS: Readonly<Record<GuestTally['verdict'], StateName>> = {
  protected: 'ok',
  exposed: 'at-risk',
  unknown: 'unknown',
  not_applicable: 'unknown',
};

const OUTCOMES: Readonly<Record<GuestPrediction['outcome'], readonly [StateName, string]>> = {
  restarts: ['ok', t('restarts')],
  restarts_from_copy: ['ok', t('restarts from its replica')],
  by_hand: ['at-risk', t('can be started by hand')],
  unknown: ['unknown', t('unknown')],
  stays_down: ['error', t('stays down')],
};

export const GuestsHeadline = ({ of: tally }: { of: GuestTally }) => (
  <State is={VERDICTS[tally.verdict]}>{tally.headlines[language] || t('The guests are not known.')}</State>
);

const StartByHand = ({ action }: Pick<GuestPrediction, 'action'>) =>
  action && (
    <details>
      <summary>{t('Start it by hand')}</summary>
      <small>{t('When its node is off, run as root on {host}:', { host: action.host })}</small>
      <Copyable text={action.command} />
    </details>
  );

export const Outcome = ({ of: guest }: { of: GuestPrediction }) => {
  const { outcome, isProtected, isConfirmed, copyAt, reasons, action } = guest;
  const [state, word] = OUTCOMES[outcome];
  return (
    <>
      <State is={state === 'ok' && !isProtected ? 'at-risk' : state}>{word}</State>
      {isConfirmed && <small>{t('confirmed by a person')}</small>}
      {copyAt && <small>{t('Age of its replica: {age}', { age: age(copyAt) })}</small>}
      {reasons.map(({ code, why, subject, fix }) => (
        <>
          <small>
            <Said text={why} code={`guest:${code}`} /> {subject && `(${subject})`}
          </small>
          <small>
            → <Said text={fix} code={`guest-fix:${code}`} />
          </small>
        </>
      ))}
      <StartByHand action={action} />
    </>
  );
};

export const GuestWarnings = ({ of: { warnings, problem } }: { of: Guests }) => (
  <>
    {warnings.map(({ message, subject }) => (
      <p>
        <State is="warning" /> <Said text={message} /> <code>{subject}</code>
      </p>
    ))}
    {problem && (
      <p class="soft">
        <Said text={problem.message} />
      </p>
    )}
  </>
);

const Recovery = ({ of: guest }: { of: GuestRecovery }) => {
  const { state, node, restartedAt, copyAt, reason, hasHaGivenUp, waitsForNode, action } = guest;
  const isDown = state === 'down';
  return (
    <>
      <State is={isDown ? 'error' : 'ok'}>{isDown ? t('does not run') : t('runs again on {node}', { node })}</State>
      {restartedAt && (
        <small>
          <When at={restartedAt} />
        </small>
      )}
      {isDown && reason && (
        <small>
          {t('As predicted:')} <Said text={reason.why} code={`guest:${reason.code}`} />
        </small>
      )}
      {waitsForNode && <small>{t('It waits for its own node.')}</small>}
      {hasHaGivenUp && (
        <small>
          <a href="/manual/how-to/guests#after-a-failure">{t('HA has given up')}</a>
        </small>
      )}
      {copyAt && <small>{t('Its replica is from {time}, or a little later.', { time: dayAndTime(copyAt) })}</small>}
      <StartByHand action={action} />
    </>
  );
};

/** What has become of the guests of a node that failed. */
export const Recoveries = ({ of: guests }: { of: readonly GuestRecovery[] }) =>
  guests.length === 0 ? null : (
    <Section title={t('Guests of the failed node')}>
      <Table
        items={guests.toSorted((a, b) => Number(b.state === 'down') - Number(a.state === 'down'))}
        columns={[
          [t('Guest'), guestTitle],
          [t('State'), (guest) => <Recovery of={guest} />],
        ]}
      />
    </Section>
  );
