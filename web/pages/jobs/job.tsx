import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { Action } from '../../parts/action.tsx';
import { pathOf, Terminal } from '../../parts/command.tsx';
import { Findings, Waiting } from '../../parts/findings.tsx';
import { ask } from '../../parts/form.tsx';
import { Heading } from '../../parts/heading.tsx';
import { SubjectLink } from '../../parts/links.tsx';
import { Section } from '../../parts/section.tsx';
import { useLive, useOnce } from '../../service/live.ts';
import { umpire, type Cluster, type Job } from '../../service/umpire.ts';
import { dayAndTime, nameOf } from '../../words/format.ts';
import { say } from '../../words/service/say.ts';
import { JOB_KINDS } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';
import { survives } from '../../words/vote-words.ts';
import { Effects, hasFailed, isUnderWay, rowsOf, Steps } from './steps.tsx';
import { Transcript } from './transcript.tsx';

const isOpen = (job: Job | undefined): boolean => job?.state === 'queued' || job?.state === 'running';

const titleOfJob = ({ state, finding, isVoteMissing, steps, kind, quorum, clusterName: name }: Job): string => {
  const rows = rowsOf(steps);
  const at = rows.findIndex((row) => row.some(isUnderWay));
  if (state === 'running' && steps.some((step) => step.state.startsWith('undo'))) return t('restoring everything');
  if (state === 'running' && at >= 0)
    return t('step {at} of {n}, {title}', { at: at + 1, n: rows.length, title: say(rows[at]?.[0]?.title ?? '') });
  if (finding?.code === 'job_abandoned' || finding?.code === 'job_from_backup')
    return t('given up, nothing was undone');
  if (isVoteMissing) return t('the vote is not confirmed after the undo');
  if (kind === 'verify' && (state === 'undone' || state === 'cancelled')) return t('nothing was changed');
  const failed = steps.find(hasFailed);
  if (state === 'undone' && failed)
    return t('“{title}” did not work, and everything was restored', { title: say(failed.title) });
  if (state === 'undone' || state === 'cancelled') return t('everything was restored');
  if (state === 'frozen' && finding?.params['permits'] !== undefined && finding.params['refusal'] === undefined)
    return finding.params['cause'] === 'signature_needed' ? t('sign the allow-list') : t('open an access window');
  if (state === 'frozen') return t('fix the cause, or give the job up');
  return state === 'done' && kind === 'onboard' && quorum
    ? `${name} ${survives(quorum.after.nodeLossesSurvived)}`
    : JOB_KINDS[kind];
};

/** The node whose certificate the job revokes, which its options name directly or by the certificate. */
const revokedNode = async ({ kind, clusterId, options }: Job, nodes: Cluster['nodes']) => {
  if (kind !== 'revoke' || !clusterId) return undefined;
  const certificates = options['certificateId'] ? await Array.fromAsync(umpire.certificates.all({ clusterId })) : [];
  const given = options['nodeId'] ?? certificates.find(({ id }) => id === options['certificateId'])?.nodeId;
  return nodes.find(({ id, nodeId, name, address }) => [id, nodeId, name, address].some((one) => one && one === given));
};

const askToGiveUp = (job: Job): void =>
  ask(`${t('Give up this job')}: ${JOB_KINDS[job.kind]}, ${job.clusterName ?? job.arbiterName ?? ''}`, {
    intro: t('No host is touched, and nothing is undone. The job then says what may be left, and how to repair it.'),
    button: t('Give up'),
    submit: () => umpire.jobs.abandon(job),
  });

const JobActions = ({ job }: { job: Job }) => (
  <>
    {job.actions.includes('cancel') && !job.cancelRequested && (
      <Action needs="operate" run={() => umpire.jobs.cancel(job)}>
        {t('Stop and undo')}
      </Action>
    )}
    {job.actions.includes('retry') && (
      <Action needs="operate" class="primary" run={() => umpire.jobs.retry(job)}>
        {t('Continue')}
      </Action>
    )}
    {job.actions.includes('undo') && (
      <Action needs="operate" run={() => umpire.jobs.undo(job)}>
        {t('Undo')}
      </Action>
    )}
    {job.actions.includes('abandon') && (
      <Action needs="operate" opens={() => askToGiveUp(job)}>
        {t('Give up')}
      </Action>
    )}
  </>
);

/** The table of the plan, filling itself. @param children shown below the heading */
export const JobView = ({ id, children }: { id: string; children?: (job: Job) => ComponentChildren }) => {
  const [isRunning, setRunning] = useState(true);
  const { value: job, error } = useLive((options) => umpire.jobs.get(id, options), [id], {
    isUnlogged: isRunning,
  });
  const readCluster = async () => (job?.clusterId ? umpire.clusters.get(job.clusterId) : null);
  const cluster = useLive(readCluster, [job?.clusterId, job?.state]).value;
  const nodes = cluster?.nodes ?? [];
  const revoked = useOnce(async () => job && revokedNode(job, nodes), [job?.id, cluster?.id]).value;
  useEffect(() => setRunning(!job || isOpen(job)), [job?.state]);
  if (!job) return <Waiting error={error} />;
  const findings = [
    job.finding,
    ...job.steps.map(({ finding }) => (finding?.code === job.finding?.code ? null : finding)),
  ].filter(Boolean);
  const lead = `${t('Started by {name} on {time}.', { name: nameOf(job.askedBy), time: dayAndTime(job.createdAt) })} ${isOpen(job) ? t('You can close this page; the job continues.') : ''}`;
  return (
    <>
      <Heading
        customer={job}
        above={(job.clusterName ?? job.arbiterName) && <SubjectLink of={{ ...job, customerName: null }} />}
        name={revoked ? `${revoked.name ?? revoked.address} / ${JOB_KINDS[job.kind]}` : JOB_KINDS[job.kind]}
        state={job.state}
        title={titleOfJob(cluster?.state === 'onboarded' ? job : { ...job, quorum: null })}
        lead={lead}
      >
        <JobActions job={job} />
      </Heading>
      {children?.(job)}
      <div class="grid">
        <div>
          {findings.length > 0 && (
            <Section title={t('What happened')} tone={job.state === 'undone' ? 'serious' : 'risk'}>
              <Findings of={findings} />
            </Section>
          )}
          <Steps steps={job.steps} nodes={nodes} />
          <Transcript job={job} nodes={nodes} isRunning={isRunning} />
        </div>
        <div>
          <Effects of={job} />
        </div>
      </div>
      <Terminal
        args={['watch', job.clusterName ? pathOf({ ...job, name: job.clusterName }) : (job.arbiterName ?? '')]}
      />
    </>
  );
};

export const JobPage = ({ id }: { id: string }) => <JobView id={id} />;
