import { go } from '../../frame/address.ts';
import { Action } from '../../parts/action.tsx';
import { show } from '../../parts/dialog.tsx';
import { ask, askToDelete } from '../../parts/form.tsx';
import { askToForget } from '../../parts/host-forms.tsx';
import { umpire, type Cluster, type ClusterChange, type ForgetCluster } from '../../service/umpire.ts';
import { JOB_KINDS } from '../../words/terms.ts';
import { t } from '../../words/translate.ts';
import { planMaintenance } from '../settings/schedules.tsx';

const BEFORE_ONBOARDING = ['onboard', 'reconcile', 'offboard'] as const;
const AFTER_ONBOARDING = [
  'verify',
  'reconcile',
  'rotate',
  'move',
  'install-agent',
  'remove-agent',
  'trust-ca',
  'distrust-ca',
  'revoke',
  'offboard',
] as const;

const rename = (cluster: Cluster): void =>
  ask<ClusterChange>(t('Rename'), {
    fields: [{ name: 'name', label: t('Name'), value: cluster.name }],
    submit: (change) => umpire.clusters.update(cluster, change),
  });

const forget = (cluster: Cluster): void =>
  askToForget(cluster.name, [], (request: ForgetCluster) => umpire.clusters.forget(cluster, request), '/clusters');

const remove = (cluster: Cluster): void =>
  askToDelete(cluster.name, () => umpire.clusters.delete(cluster).then(() => go('/clusters')));

export const chooseClusterChange = (cluster: Cluster): void =>
  show(
    cluster.name,
    <>
      <p class="soft">{t('You see the plan before anything changes.')}</p>
      <div class="choices">
        {(cluster.state === 'onboarded' ? AFTER_ONBOARDING : BEFORE_ONBOARDING).map((kind) => (
          <a href={`/clusters/${cluster.id}/plan/${kind}`}>{JOB_KINDS[kind]}</a>
        ))}
      </div>
      <div class="acts">
        <Action opens={() => planMaintenance({ clusterId: cluster.id })}>{t('Plan maintenance')}</Action>
        <Action opens={() => rename(cluster)}>{t('Rename')}</Action>
        {cluster.state === 'registered' ? (
          <Action opens={() => remove(cluster)}>{t('Delete')}</Action>
        ) : (
          <Action opens={() => forget(cluster)}>{t('Forget')}</Action>
        )}
      </div>
    </>,
  );
