import { go } from '../../frame/address.ts';
import { Action } from '../../parts/action.tsx';
import type { Field } from '../../parts/field.tsx';
import { Findings, Waiting } from '../../parts/findings.tsx';
import { ask, Form, REASON } from '../../parts/form.tsx';
import { Heading } from '../../parts/heading.tsx';
import { SubjectLink, withCustomer } from '../../parts/links.tsx';
import { Section, When } from '../../parts/section.tsx';
import { State } from '../../parts/state.tsx';
import { List } from '../../parts/table.tsx';
import { useLive } from '../../service/live.ts';
import { may } from '../../service/session.ts';
import { umpire, type Approval, type Campaign, type NewCampaign, type Waves } from '../../service/umpire.ts';
import { age } from '../../words/format.ts';
import { CHANGE_KINDS } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';

type Pace = NonNullable<NewCampaign['pace']>;
type CampaignValues = Pace & { reason: string; toArbiterId?: string; restMinutes?: number; clients?: string };

const pace = (name: keyof Pace, label: string): Field => ({ name, label, type: 'number', isOptional: true });

const FIELDS: Readonly<Record<NewCampaign['kind'], readonly Field[]>> = {
  rotation: [],
  restriction: [],
  move: [{ name: 'toArbiterId', label: t('Move to this arbiter'), type: 'arbiter', isOptional: true }],
  'ca-rollover': [
    {
      name: 'clients',
      label: t('Replace the nodes’ certificates'),
      options: { waves: t('now, in waves'), renewal: t('when they are due') },
    },
    { name: 'restMinutes', label: t('Minutes between the phases'), type: 'number', isOptional: true },
  ],
};

const PACE = [
  pace('canaries', t('Clusters in the first wave')),
  pace('largestWave', t('Clusters in the largest wave')),
  pace('perArbiter', t('At once on one arbiter')),
  pace('perCustomer', t('At once for one customer')),
];

const WavesPlan = ({ request, plan: { waves, findings = [], outline } }: { request: NewCampaign; plan: Waves }) => {
  const n = new Set(waves.flatMap(({ clusters }) => clusters.map(({ clusterId }) => clusterId))).size;
  const start = async (): Promise<void> => {
    const answer = (await umpire.campaigns.create({ ...request, confirmed: outline })) as Campaign | Approval;
    go(`/${'digest' in answer ? 'approvals' : 'campaigns'}/${answer.id}`);
  };
  const intro = (
    <>
      <ol>
        {waves.map(({ clusters }) => (
          <li>
            {clusters.length > 8
              ? t('{n} cluster|{n} clusters', { n: clusters.length })
              : clusters.map((one) => withCustomer(one, one.name)).join(', ')}
          </li>
        ))}
      </ol>
      <Findings of={findings} />
    </>
  );
  return <Form intro={intro} button={t('Start for {n} cluster|Start for {n} clusters', { n })} submit={start} />;
};

/** Asks how fast, shows the waves, and then starts. @param about which clusters, or which CA */
export const planCampaign = (kind: NewCampaign['kind'], about: object): void =>
  ask<CampaignValues>(CHANGE_KINDS[kind], {
    intro: t('A few clusters go first. If one fails, the campaign stops. One that cannot be reached is skipped.'),
    fields: [REASON, ...FIELDS[kind]],
    rarely: PACE,
    button: t('Show the plan'),
    submit: async ({ canaries, largestWave, perArbiter, perCustomer, ...values }) => {
      const request = {
        kind,
        ...about,
        ...values,
        pace: { canaries, largestWave, perArbiter, perCustomer },
      } as NewCampaign;
      return (
        <WavesPlan request={request} plan={(await umpire.campaigns.create({ ...request, dryRun: true })) as Waves} />
      );
    },
  });

export const Campaigns = () => (
  <Section title={t('Campaigns')} hint={t('To start one, select clusters in the list.')}>
    <List
      read={umpire.campaigns.list}
      empty={t('A campaign runs one job on many clusters, a few at a time.')}
      step={10}
      columns={[
        [t('State'), ({ state, leftToDo }) => <State is={leftToDo ? 'incomplete' : state} />],
        [t('Job'), ({ id, kind }) => <a href={`/campaigns/${id}`}>{CHANGE_KINDS[kind]}</a>],
        [t('Reason'), ({ reason }) => reason],
        [t('When'), ({ createdAt }) => <When at={createdAt} />, 'wide'],
      ]}
    />
  </Section>
);

export const CampaignPage = ({ id }: { id: string }) => {
  const { value: campaign, error } = useLive((options) => umpire.campaigns.get(id, options), []);
  if (!campaign) return <Waiting error={error} />;
  const { state, kind, reason, progress, stoppedBecause, leftToDo, waitsFor, rollover } = campaign;
  const n = Object.values(progress.members).reduce((sum, count) => sum + count, 0);
  const isHalted = state === 'paused' || state === 'stopped';
  const isOpen = isHalted || state === 'running' || leftToDo !== null;
  // Its remedy names the commands for what the buttons do here.
  const skipped = leftToDo && { ...leftToDo, remedy: null };
  const askToAbort = (): void =>
    ask(`${CHANGE_KINDS[kind]}: ${reason}`, {
      intro: t('What is done stays done. The rest is left out.'),
      button: t('Abort'),
      submit: () => umpire.campaigns.abort(id),
    });
  return (
    <>
      <Heading
        name={CHANGE_KINDS[kind]}
        state={leftToDo ? 'incomplete' : state}
        title={t('{done} of {n} finished', { done: progress.members['done'] ?? 0, n })}
        lead={reason}
      >
        {may('operate') && state === 'running' && <Action run={() => umpire.campaigns.pause(id)}>{t('Pause')}</Action>}
        {(isHalted || leftToDo?.params['canResume'] === true) && (
          <Action needs="operate" run={() => umpire.campaigns.resume(id)}>
            {leftToDo ? t('Retry the skipped clusters') : t('Continue')}
          </Action>
        )}
        {may('operate') && isOpen && <Action opens={askToAbort}>{t('Abort')}</Action>}
      </Heading>
      <Findings of={[stoppedBecause, skipped, waitsFor, ...(waitsFor ? [] : (rollover?.waitsFor ?? []))]} />
      <Section title={t('Clusters')}>
        <List
          read={(page) => umpire.campaigns.members(id, page)}
          keys={[state, progress.members, campaign.endedAt]}
          columns={[
            [t('Where'), (member) => <SubjectLink of={member} />],
            [
              t('State'),
              ({ jobId, state: own }) =>
                jobId ? (
                  <a class="main" href={`/jobs/${jobId}`}>
                    <State is={own} />
                  </a>
                ) : (
                  <State is={state === 'aborted' && own === 'waiting' ? 'dropped' : own} />
                ),
            ],
            [t('Wave'), ({ wave, phase }) => (rollover ? `${wave + 1} (${phase})` : wave + 1), 'wide'],
            [t('Last attempt'), ({ endedAt }) => endedAt && t('{age} ago', { age: age(endedAt) })],
            [t('Details'), ({ finding }) => <Findings of={[finding]} />],
          ]}
        />
      </Section>
    </>
  );
};
