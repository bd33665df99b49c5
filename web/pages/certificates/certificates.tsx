import { go, link, query } from '../../frame/address.ts';
import { Action } from '../../parts/action.tsx';
import { Terminal } from '../../parts/command.tsx';
import { Findings, Waiting } from '../../parts/findings.tsx';
import { ask } from '../../parts/form.tsx';
import { Heading } from '../../parts/heading.tsx';
import { Rehearsed } from '../../parts/host-forms.tsx';
import { SubjectLink } from '../../parts/links.tsx';
import { Chips, Section, When } from '../../parts/section.tsx';
import { List, Table } from '../../parts/table.tsx';
import { useLive } from '../../service/live.ts';
import { isMsp, may } from '../../service/session.ts';
import {
  firstOf,
  umpire,
  type Certificate,
  type Job,
  type NewRevocation,
  type Plan,
  type Renewal,
} from '../../service/umpire.ts';
import { day } from '../../words/format.ts';
import { JOB_KINDS } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';
import { REVOCATION } from '../jobs/job-options.ts';
import { Steps } from '../jobs/steps.tsx';
import { Authorities, Year } from './timeline.tsx';

const isStuck = ({ state, failures, finding }: Renewal): boolean =>
  state !== 'resting' && (failures > 0 || finding !== null);

const Stuck = ({ renewals }: { renewals: readonly Renewal[] }) => (
  <Section title={t('Need attention')} tone="risk">
    <Table
      items={renewals}
      columns={[
        [t('Where'), (renewal) => <SubjectLink of={renewal} />],
        [t('Expires'), ({ endsAt }) => <When at={endsAt} as={day} />],
        [t('Reason'), ({ finding, message }) => (finding ? <Findings of={[finding]} /> : message)],
        [
          t('Actions'),
          ({ clusterId, arbiterId, customerId }) => (
            <Action
              needs="operate"
              to={
                clusterId
                  ? `/clusters/${clusterId}/plan/rotate`
                  : link(`/arbiters/${arbiterId}/plan/rotate`, { customerId })
              }
            >
              {t('Try now')}
            </Action>
          ),
          'actions',
        ],
      ]}
    />
  </Section>
);

const revoke = (certificate: Certificate): void =>
  ask<NewRevocation>(JOB_KINDS.revoke, {
    fields: REVOCATION,
    button: t('Show the plan'),
    submit: async (request) => {
      const plan = (await umpire.certificates.revoke(certificate, { ...request, dryRun: true })) as Plan;
      const start = async (): Promise<void> =>
        go(`/jobs/${((await umpire.certificates.revoke(certificate, request)) as Job).id}`);
      return (
        <>
          <Steps steps={plan.steps} />
          <Rehearsed
            result={plan}
            name={certificate.clusterName ?? certificate.serial}
            button={JOB_KINDS.revoke}
            submit={start}
          />
        </>
      );
    },
  });

const Inventory = ({ clusterId }: { clusterId: string | undefined }) => {
  const state = query()['all'] ? undefined : 'installed';
  return (
    <Section title={t('Certificates')} actions={<Chips name="all" options={{ '': t('In use'), yes: t('All') }} />}>
      <List
        read={(page) => umpire.certificates.list({ clusterId, state, ...page })}
        keys={[clusterId, state]}
        step={10}
        columns={[
          [t('Where'), (certificate) => <SubjectLink of={certificate} />],
          [t('Subject'), ({ subject }) => subject, 'wide'],
          [t('Serial number'), ({ serial }) => <code title={serial}>…{serial.slice(-8)}</code>, 'wide'],
          [t('State'), (certificate) => <span lang="en">{certificate.state}</span>, 'wide'],
          [t('Expires'), ({ notAfter }) => <When at={notAfter} as={day} />],
          may('operate') && [
            t('Actions'),
            (certificate) =>
              certificate.clusterId &&
              certificate.origin === 'ours' &&
              !certificate.revokedAt && <Action opens={() => revoke(certificate)}>{t('Revoke')}</Action>,
            'actions',
          ],
        ]}
      />
    </Section>
  );
};

export const CertificatesPage = () => {
  const { clusterId } = query();
  const { value, error } = useLive(
    () => firstOf(Infinity, (page) => umpire.renewals.list({ clusterId, ...page })),
    [clusterId],
  );
  if (!value) return <Waiting error={error} />;
  const stuck = value.items.filter(isStuck);
  const title =
    stuck.length > 0
      ? t('{n} renewal needs you|{n} renewals need you', { n: stuck.length })
      : t('All certificates renew by themselves');
  return (
    <>
      <Heading name={(clusterId && value.items[0]?.clusterName) || undefined} title={title} />
      {stuck.length > 0 && <Stuck renewals={stuck} />}
      {isMsp() && !clusterId && <Authorities />}
      <Year renewals={value.items} />
      <Inventory clusterId={clusterId} />
      <Terminal args={['certificates']} />
    </>
  );
};
