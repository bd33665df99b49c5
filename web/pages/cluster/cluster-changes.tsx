import { guestTitle } from '../../../client/guest-title.ts';
import { go } from '../../frame/address.ts';
import { Action } from '../../parts/action.tsx';
import { JobChoices } from '../../parts/choices.tsx';
import { show } from '../../parts/dialog.tsx';
import { Findings } from '../../parts/findings.tsx';
import { ask } from '../../parts/form.tsx';
import { askToForget } from '../../parts/host-forms.tsx';
import { withCustomer } from '../../parts/links.tsx';
import {
  umpire,
  type Cluster,
  type ClusterChange,
  type ForgetCluster,
  type GuestPrediction,
  type RemoveCluster,
  type Vote,
} from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';
import { planMaintenance } from '../settings/schedules.tsx';

/** Umpire knows of an agent by its reports. If only some nodes report, either job may be meant. */
const agentJobs = ({ nodes }: Cluster, { sources }: Vote): ('install-agent' | 'remove-agent')[] => {
  const reports = sources.filter(({ source }) => source === 'push');
  if (reports.length === 0) return ['install-agent'];
  const isComplete = reports.filter(({ fresh }) => fresh).length >= nodes.length;
  return isComplete ? ['remove-agent'] : ['install-agent', 'remove-agent'];
};

const Jobs = ({ cluster, vote }: { cluster: Cluster; vote: Vote }) => {
  const planOf = (kind: string): string => `/clusters/${cluster.id}/plan/${kind}`;
  if (cluster.state !== 'onboarded')
    return (
      <>
        <JobChoices title={t('Set up or remove')} kinds={['onboard']} planOf={planOf} />
        <JobChoices title={t('If it already has a quorum device')} kinds={['reconcile', 'offboard']} planOf={planOf} />
      </>
    );
  return (
    <>
      <JobChoices title={t('Check and repair')} kinds={['verify', 'reconcile']} planOf={planOf} />
      <JobChoices
        title={t('Set up or remove')}
        kinds={['rotate', ...agentJobs(cluster, vote), 'offboard']}
        planOf={planOf}
      />
      <JobChoices
        title={t('Rarely needed')}
        kinds={['move', 'revoke', 'trust-ca', 'distrust-ca']}
        planOf={planOf}
        isFolded
      />
    </>
  );
};

export const renameCluster = (cluster: Cluster): void =>
  ask<ClusterChange>(t('Rename'), {
    fields: [{ name: 'name', label: t('Name'), value: cluster.name }],
    submit: (_, changed) => umpire.clusters.update(cluster, changed as ClusterChange),
  });

const forget = (cluster: Cluster): void =>
  askToForget(cluster.name, [], (request: ForgetCluster) => umpire.clusters.forget(cluster, request), '/clusters');

const remove = (cluster: Cluster): void =>
  ask<RemoveCluster>(t('Delete {name}?', { name: withCustomer(cluster, cluster.name) }), {
    intro: t('Umpire removes its SSH key and any tunnel from the nodes that answer.'),
    fields: [{ name: 'keepKey', label: t('Leave the nodes as they are'), type: 'check' }],
    button: t('Delete'),
    submit: async (request) => {
      const { findings } = await umpire.clusters.remove(cluster, request);
      go('/clusters');
      return (
        findings.length > 0 && (
          <>
            <p>{t('The cluster is deleted. This stays on its nodes:')}</p>
            <Findings of={findings} />
          </>
        )
      );
    },
  });

export const confirmGuest = (cluster: Cluster, guest: GuestPrediction): void =>
  ask(t('Confirm that {guest} restarts', { guest: guestTitle(guest) }), {
    intro: t(
      'Test first that it starts on the other node. Reports will say that a person has confirmed it. That lapses when its disks or devices change.',
    ),
    button: t('Confirm'),
    submit: () => umpire.guests.confirm(cluster, String(guest.id)),
  });

/** Only a cluster without a vote can be deleted from its nodes too. */
export const removeCluster = (cluster: Cluster): void => (cluster.state === 'registered' ? remove : forget)(cluster);

export const chooseClusterChange = (cluster: Cluster, vote: Vote): void =>
  show(
    withCustomer(cluster, cluster.name),
    <>
      <p class="soft">{t('You see the plan before anything changes.')}</p>
      <Jobs cluster={cluster} vote={vote} />
      <div class="acts">
        <Action opens={() => planMaintenance({ clusterId: cluster.id })}>{t('Plan maintenance')}</Action>
      </div>
    </>,
  );
