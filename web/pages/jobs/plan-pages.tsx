import { go, query } from '../../frame/address.ts';
import { Waiting } from '../../parts/findings.tsx';
import { Heading } from '../../parts/heading.tsx';
import { useLive } from '../../service/live.ts';
import { may } from '../../service/session.ts';
import { umpire, type Job, type NewJob } from '../../service/umpire.ts';
import { JOB_KINDS } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';
import { PlanView } from './plan.tsx';

const watch = (job: Job): void => go(`/jobs/${job.id}`);

const canPlan = (kind: string): boolean => Object.hasOwn(JOB_KINDS, kind) && may('operate');

export const ClusterPlanPage = ({ id, kind }: { id: string; kind: string }) => {
  const { value: cluster, error } = useLive(() => umpire.clusters.get(id), []);
  if (!canPlan(kind)) return <Heading title={t('There is no such page')} />;
  if (!cluster) return <Waiting error={error} />;
  return (
    <PlanView
      request={{ kind, clusterId: id, options: { certificateId: query()['certificateId'] } } as NewJob}
      name={cluster.name}
      nodes={cluster.nodes}
      customer={cluster}
      onStart={watch}
    />
  );
};

/** `?customerId=` chooses the customer's own qnetd; without it, the shared one. */
export const ArbiterPlanPage = ({ id, kind }: { id: string; kind: string }) => {
  const { value: arbiter, error } = useLive(() => umpire.arbiters.get(id), []);
  if (!canPlan(kind)) return <Heading title={t('There is no such page')} />;
  if (!arbiter) return <Waiting error={error} />;
  const { customerId } = query();
  const owner = arbiter.instances.find((instance) => instance.customerId === customerId);
  return (
    <PlanView
      request={{ kind, arbiterId: id, options: { customerId } } as NewJob}
      name={arbiter.name}
      customer={owner}
      onStart={watch}
    />
  );
};
