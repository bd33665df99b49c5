import { query } from '../../frame/address.ts';
import { Action } from '../../parts/action.tsx';
import { Terminal } from '../../parts/command.tsx';
import { Heading } from '../../parts/heading.tsx';
import { Chips, Section } from '../../parts/section.tsx';
import { t } from '../../words/translate.ts';
import { Campaigns } from './campaign.tsx';
import { JobList, type JobFilter } from './job-list.tsx';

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
