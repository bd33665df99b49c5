import { query } from '../../frame/address.ts';
import { Action } from '../../parts/action.tsx';
import { Terminal } from '../../parts/command.tsx';
import { Heading } from '../../parts/heading.tsx';
import { SubjectLink } from '../../parts/links.tsx';
import { Chips, Section, When } from '../../parts/section.tsx';
import { State } from '../../parts/state.tsx';
import { List } from '../../parts/table.tsx';
import { umpire, type JobsListData } from '../../service/umpire.ts';
import { nameOf } from '../../words/format.ts';
import { JOB_KINDS } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';
import { Campaigns } from './campaign.tsx';

type JobFilter = NonNullable<JobsListData['query']>;

export const JobList = ({ only, step }: { only: JobFilter; step?: number }) => (
  <List
    read={(page) => umpire.jobs.list({ ...only, ...page, scheduledTests: 'hide' })}
    keys={[only]}
    step={step}
    on={['job']}
    empty={only.state ? t('No job is in this state.') : t('Umpire has changed nothing here yet.')}
    columns={[
      [t('State'), ({ state }) => <State is={state} />],
      [t('Job'), ({ id, kind }) => <a href={`/jobs/${id}`}>{JOB_KINDS[kind]}</a>],
      !only.clusterId && [t('Where'), (job) => <SubjectLink of={job} />],
      [t('Who'), ({ askedBy }) => nameOf(askedBy), 'wide'],
      [t('When'), ({ createdAt }) => <When at={createdAt} />, 'wide'],
    ]}
  />
);

export const JobsPage = () => (
  <>
    <Heading title={t('Jobs')} lead={t('To start one, open a cluster or an arbiter.')}>
      <Action to="/approvals">{t('Approvals')}</Action>
    </Heading>
    <Section
      title={t('Latest jobs')}
      actions={
        <Chips
          name="state"
          options={{ '': t('All'), running: t('running'), frozen: t('needs you'), undone: t('failed') }}
        />
      }
    >
      <JobList only={{ state: query()['state'] } as JobFilter} step={20} />
    </Section>
    <Campaigns />
    <Terminal args={['jobs']} />
  </>
);
