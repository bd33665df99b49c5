import { useState } from 'preact/hooks';
import { go, link, query } from '../../frame/address.ts';
import { Action } from '../../parts/action.tsx';
import { Blocked, Findings, Waiting } from '../../parts/findings.tsx';
import { Form } from '../../parts/form.tsx';
import { GuestsHeadline } from '../../parts/guests.tsx';
import { Heading } from '../../parts/heading.tsx';
import { Section } from '../../parts/section.tsx';
import { useOnce } from '../../service/live.ts';
import { isMsp, may } from '../../service/session.ts';
import { JobFailed, umpire, type Cluster, type Instance, type Job, type Onboarding } from '../../service/umpire.ts';
import { dayAndTime } from '../../words/format.ts';
import { JOB_KINDS } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';
import { JobView } from '../jobs/job.tsx';
import { PlanView } from '../jobs/plan.tsx';
import type { Planner } from '../jobs/use-plan.ts';
import { HostsStep } from './hosts.tsx';
import { RestrictionOutcome } from './restriction-outcome.tsx';
import { WhereStep } from './where.tsx';

const STEPS = [t('Where'), t('The right hosts?'), t('What will happen'), t('Watch it run')];

const Way = ({ at }: { at: number }) => (
  <ol class="way">
    {STEPS.map((name, step) => (
      <li class={step < at ? 'past' : ''} aria-current={step === at ? 'step' : undefined}>
        <span>{name}</span>
      </li>
    ))}
  </ol>
);

const startQnetd = async (clusterId: string): Promise<void> => {
  const { jobId, findings } = await umpire.onboardings.continue(await umpire.onboardings.create({ clusterId }), {});
  if (jobId === null && findings.length > 0) throw new Blocked(findings);
  const job = jobId === null ? null : await umpire.jobs.follow(jobId);
  if (job && job.state !== 'done') throw new JobFailed(job);
};

/** The service decides between onboarding and taking over a device. */
const plannerFor = (
  subject: { clusterId: string; restricted?: boolean },
  onPlan: (onboarding: Onboarding) => void,
  shown?: Onboarding,
): Planner => ({
  async plan(request, call) {
    const begun = await umpire.onboardings.create({ ...subject, options: { ...request.options } }, call);
    const onboarding = await umpire.onboardings.continue(begun, { startQnetd: false }, call);
    onPlan(onboarding);
    // There is no plan while an earlier job is in the way. The refusal of another one says what to do about it.
    return onboarding.plan ?? umpire.jobs.plan(request, call);
  },
  async start({ confirmed }) {
    const { jobId } = await umpire.onboardings.approve(shown?.id ?? '', { confirmed });
    if (jobId === null) throw new Error(t('This cluster already has its vote.'));
    return umpire.jobs.get(jobId);
  },
});

/** The customer's qnetd must run before a plan can be made. */
const StartQnetd = ({ cluster, instance }: { cluster: Cluster; instance: Instance }) => {
  const names = { customer: cluster.customerName, arbiter: cluster.arbiterName, port: String(instance.port) };
  const options = instance.customerId ? { customerId: instance.customerId } : {};
  const { value: plan, error } = useOnce(
    (call) => umpire.jobs.plan({ kind: 'prepare-arbiter', arbiterId: cluster.arbiterId, options }, call),
    [instance.id],
  );
  // If there is no plan, the button says why.
  if (!plan && !error) return <Waiting error={error} />;
  return (
    <>
      <Heading customer={cluster} name={cluster.name} title={t('First, the arbiter needs a qnetd for this customer')} />
      <Way at={2} />
      <div class="sheet section form">
        <Findings of={plan?.findings.filter(({ severity }) => severity === 'warning') ?? []} />
        <Form
          intro={t(
            'Umpire installs corosync-qnetd on {arbiter} if necessary, and starts it on port {port}, which the nodes must be able to reach. This can take a minute. The cluster is not changed yet.',
            names,
          )}
          button={JOB_KINDS['prepare-arbiter']}
          submit={() => startQnetd(cluster.id)}
        />
      </div>
    </>
  );
};

const useClusterAndInstance = (clusterId: string) =>
  useOnce(async () => {
    const cluster = await umpire.clusters.get(clusterId);
    const instances = isMsp() ? (await umpire.arbiters.get(cluster.arbiterId)).instances : [];
    return { cluster, instance: instances.find(({ id }) => id === cluster.instanceId) };
  }, [clusterId]);

const PlanStep = ({ clusterId }: { clusterId: string }) => {
  const { value, error } = useClusterAndInstance(clusterId);
  const [onboarding, setOnboarding] = useState<Onboarding>();
  // Until the user chooses here, the choice that came with the invitation applies.
  const [restricted, setRestricted] = useState<boolean>();
  if (!value) return <Waiting error={error} />;
  const { cluster, instance } = value;
  if (instance?.state === 'unprepared') return <StartQnetd cluster={cluster} instance={instance} />;
  return (
    <PlanView
      key={String(restricted)}
      request={{ kind: 'onboard', clusterId }}
      name={cluster.name}
      nodes={cluster.nodes}
      planner={plannerFor({ clusterId, restricted }, setOnboarding, onboarding)}
      customer={cluster}
      onStart={({ id }) =>
        go(
          link('/onboard', { clusterId, jobId: id, id: onboarding?.restricted ? onboarding.id : undefined }),
          'replaceState',
        )
      }
    >
      <Way at={2} />
      {onboarding?.jobKind === 'reconcile' && (
        <p class="sheet section">{t('The cluster already has a quorum device, which Umpire takes over.')}</p>
      )}
      {onboarding?.restricted && (
        <p class="sheet bar">
          {t('The nodes are to be restricted once they have their vote.')}
          <Action class="end" opens={() => setRestricted(false)}>
            {t('Plan without the restriction')}
          </Action>
        </p>
      )}
    </PlanView>
  );
};

const Finished = ({ job, clusterId }: { job: Job; clusterId: string }) => {
  const { cluster, instance } = useClusterAndInstance(clusterId).value ?? {};
  const guests = useOnce(() => umpire.guests.get(clusterId, { refresh: 'true' }), [clusterId]).value;
  const names = {
    name: job.clusterName,
    arbiter: job.arbiterName ?? t('the arbiter'),
    time: dayAndTime(job.endedAt ?? 0),
  };
  if (cluster?.state !== 'onboarded') return null;
  return (
    <Section title={t('For the customer’s file')} tone="ok">
      <p>{t('{name} has had the vote of {arbiter} since {time}. Its certificates renew by themselves.', names)}</p>
      {guests && guests.verdict !== 'not_applicable' && (
        <p>
          <GuestsHeadline of={guests} />
        </p>
      )}
      <div class="acts">
        <Action class="primary" to={`/clusters/${clusterId}`}>
          {t('Open the cluster')}
        </Action>
        {instance?.firewalled === false && (
          <Action to={link(`/arbiters/${job.arbiterId}/plan/firewall`, { customerId: instance.customerId })}>
            {t('Add a firewall (only if the site’s address is fixed)')}
          </Action>
        )}
      </div>
    </Section>
  );
};

/** @param onboardingId given only if the cluster is to end restricted */
const WatchStep = ({ clusterId, jobId, onboardingId }: { clusterId: string; jobId: string; onboardingId?: string }) => (
  <JobView id={jobId}>
    {(job) => (
      <>
        <Way at={job.state === 'done' ? 4 : 3} />
        {job.state === 'done' && onboardingId && <RestrictionOutcome onboardingId={onboardingId} />}
        {job.state === 'done' && <Finished job={job} clusterId={clusterId} />}
        {(job.state === 'undone' || job.state === 'cancelled') && (
          <div class="acts">
            <Action to={link('/onboard', { clusterId })}>{t('Back to the plan')}</Action>
          </div>
        )}
      </>
    )}
  </JobView>
);

/** Each step has its own address, so that it can be left and taken up again. */
export const OnboardPage = () => {
  const { id, clusterId, jobId } = query();
  if (!may('operate')) return <Heading title={t('There is no such page')} />;
  if (clusterId)
    return jobId ? (
      <WatchStep clusterId={clusterId} jobId={jobId} onboardingId={id} />
    ) : (
      <PlanStep clusterId={clusterId} />
    );
  return id ? <HostsStep key={id} id={id} way={<Way at={1} />} /> : <WhereStep way={<Way at={0} />} />;
};
