import { query } from '../frame/address.ts';
import { Action } from '../parts/action.tsx';
import { Terminal } from '../parts/command.tsx';
import { Findings, Waiting } from '../parts/findings.tsx';
import { ask, REASON } from '../parts/form.tsx';
import { Heading } from '../parts/heading.tsx';
import { ApprovalLink } from '../parts/links.tsx';
import { Chips, Facts, Section, When } from '../parts/section.tsx';
import { State } from '../parts/state.tsx';
import { List, Table } from '../parts/table.tsx';
import { useLive } from '../service/live.ts';
import { me } from '../service/session.ts';
import { umpire, UmpireError, type Approval, type Plan, type Rejection, type Waves } from '../service/umpire.ts';
import { fullNameOf, reasonOf } from '../words/format.ts';
import { CHANGE_KINDS } from '../words/terms.ts';
import { t } from '../words/translate.ts';
import { Effects, Steps } from './jobs/steps.tsx';

export const ApprovalsPage = () => (
  <>
    <Heading title={t('Approvals')} lead={t('Some jobs need a second person. They wait here.')} />
    <div class="sheet section">
      <Chips name="state" options={{ '': t('All'), awaiting: t('waiting') }} />
      <List
        read={(page) => umpire.approvals.list({ state: query()['state'] as Approval['state'], ...page })}
        keys={[query()]}
        empty={t('No job is waiting for a second person.')}
        columns={[
          [t('Job'), (one) => <ApprovalLink of={one} />],
          [t('State'), ({ state }) => <State is={state} />],
          [t('Who'), ({ askedBy }) => fullNameOf(askedBy), 'wide'],
          [t('When'), ({ askedAt }) => <When at={askedAt} />, 'wide'],
        ]}
      />
    </div>
    <Terminal args={['approvals']} />
  </>
);

const Decision = ({ approval }: { approval: Approval }) => {
  const { obstacle, askedBy } = approval;
  const isOwn = askedBy.tokenId === me.value?.id;
  const button = isOwn ? t('Withdraw') : t('Reject');
  const reject = (): void =>
    ask<Rejection>(button, { fields: [REASON], button, submit: (body) => umpire.approvals.reject(approval, body) });
  const isForOthers = isOwn || obstacle?.code === 'missing_scope';
  // The page is read again, and then shows any conflict itself.
  const unlessConflict = (thrown: unknown): void => {
    if (!(thrown instanceof UmpireError) || thrown.status !== 409) throw thrown;
  };
  return (
    <div class="acts">
      {isForOthers && <p>{t('Somebody else has to approve this. Send them the address of this page.')}</p>}
      {!isForOthers && obstacle && <Findings of={[{ ...obstacle, severity: 'warning' }]} />}
      {!obstacle && (
        <Action class="primary" run={() => umpire.approvals.approve(approval).catch(unlessConflict)}>
          {t('Approve and start')}
        </Action>
      )}
      <Action needs="operate" opens={reject}>
        {button}
      </Action>
    </div>
  );
};

export const ApprovalPage = ({ id }: { id: string }) => {
  const { value: approval, error } = useLive((options) => umpire.approvals.get(id, options), []);
  if (!approval) return <Waiting error={error} />;
  const { state, kind, subject, askedBy, decidedBy, resultId, request } = approval;
  const { steps = [], findings = [], quorum = null, changes, waves } = approval.plan as Partial<Plan & Waves>;
  const result = resultId && (waves ? `/campaigns/${resultId}` : steps.length > 0 ? `/jobs/${resultId}` : null);
  return (
    <>
      <Heading customer={approval} state={state} title={`${CHANGE_KINDS[kind]}, ${subject}`}>
        {result && <Action to={result}>{t('Watch it run')}</Action>}
      </Heading>
      <div class="grid">
        <div>
          <Findings of={[approval.finding, ...findings]} />
          <Steps steps={steps} />
          {waves && (
            <Section title={t('Clusters')}>
              <Table
                items={waves}
                columns={[
                  [t('Wave'), ({ wave }) => wave + 1],
                  [t('Clusters'), ({ clusters }) => clusters.map(({ name }) => name).join(', ')],
                ]}
              />
            </Section>
          )}
          <details class="sheet section" open={steps.length === 0}>
            <summary>{t('The exact request')}</summary>
            <pre>{JSON.stringify(request, null, 2)}</pre>
          </details>
          {state === 'awaiting' && <Decision approval={approval} />}
        </div>
        <div>
          <Section title={t('Facts')}>
            <Facts
              rows={[
                [t('Asked by'), fullNameOf(askedBy)],
                [t('When'), <When at={approval.askedAt} />],
                [t('Expires'), state === 'awaiting' && <When at={approval.expiresAt} />],
                [t('Decided by'), decidedBy && fullNameOf(decidedBy)],
                [t('Reason'), reasonOf(approval)],
              ]}
            />
          </Section>
          <Effects of={{ quorum, changes }} order="first" />
        </div>
      </div>
    </>
  );
};
