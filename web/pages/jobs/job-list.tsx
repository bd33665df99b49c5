import { SubjectLink } from '../../parts/links.tsx';
import { When } from '../../parts/section.tsx';
import { State } from '../../parts/state.tsx';
import { List } from '../../parts/table.tsx';
import { umpire, type JobsListData } from '../../service/umpire.ts';
import { nameOf } from '../../words/format.ts';
import { JOB_KINDS } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';

export type JobFilter = NonNullable<JobsListData['query']>;

export const JobList = ({ only, step }: { only: JobFilter; step?: number }) => (
  <List
    read={(page) => umpire.jobs.list({ ...only, ...page, scheduledTests: 'hide' })}
    keys={[only]}
    step={step}
    empty={only.state ? t('No job is in this state.') : t('Umpire has changed nothing here yet.')}
    columns={[
      !only.clusterId && [t('Where'), (job) => <SubjectLink of={job} />],
      [
        t('Job'),
        ({ id, kind }) => (
          <a class="main" href={`/jobs/${id}`}>
            {JOB_KINDS[kind]}
          </a>
        ),
      ],
      [t('State'), ({ state }) => <State is={state} />],
      [t('Who'), ({ askedBy }) => nameOf(askedBy), 'wide'],
      [t('When'), ({ createdAt }) => <When at={createdAt} />, 'wide'],
    ]}
  />
);
