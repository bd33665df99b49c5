import { z } from 'zod';
import { configChange, restoreTimer, type ConfigChange } from '../../engine/config/config-change.ts';
import type { Destination, PlanRequest } from '../../engine/job-kind.ts';
import type { SeenNode } from '../../rules/gates/situation.ts';
import type { Stage } from '../../rules/jobs/plan.ts';
import { deleteOldDatabases } from '../certificates/delete-old-databases.ts';
import {
  buildDatabase,
  installCertificate,
  issueCertificate,
  nodePlace,
  requestKey,
  type NssPlace,
} from '../certificates/host-certificate.ts';
import { proveHandshake } from '../certificates/prove-handshake.ts';
import { keepConfig, configStages } from '../config/corosync-config.ts';
import { arrivalStage, refusalStages } from '../former-hosts/stages.ts';
import { handOverStages } from '../hand-over/hand-over-stages.ts';
import { clearHandOver } from '../hand-over/node-orders.ts';
import { isInHandOver, type Sides } from '../hand-over/rules/sides.ts';
import { checkPackages, forgetPackages, installPackages } from '../install-packages.ts';
import { admitNodes } from '../port/firewall.ts';
import type { WatchdogPlan } from '../watchdogs/watchdogs.ts';
import { voteAddressOf, votePortOf } from '../../../inventory/arbiters/rules/vote-address.ts';
import type { Cluster } from '../../../inventory/clusters/cluster.entity.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { confirmVote } from './confirm-vote.ts';
import { supportStage, holdQdevice, startQdevice, stopQdevice } from './qdevice.ts';
import type { ConfigEdit, DeviceWork } from './rules/device-work.ts';
import { valuesOf } from '../../../audit/rules/values.ts';
import { recordStep, type Records } from '../record-step.ts';

/** The cluster and the instance that is to serve it. */
export interface Scene extends PlanRequest<{ readonly restoreAfterSeconds?: number }> {
  /** As the records will have it. */
  readonly cluster: Pick<Cluster, 'id' | 'name' | 'kind'>;
  readonly nodes: readonly SeenNode[];
  readonly to: Destination;
  readonly watchdogs: WatchdogPlan;
}

/**
 * The stages that give a cluster its device, for every job that does so. Everything that could keep a device from voting is tried before
 * the first one is touched.
 * @param records the job's own stages, which follow once the vote is confirmed
 */
export const deviceStages = (scene: Scene, work: DeviceWork, ...records: readonly Stage[]): Stage[] => {
  const { jobId, cluster, nodes } = scene;
  const { arbiter, instance } = scene.to;
  const { certify, start, edit, device } = work;
  const place = nodePlace(jobId, cluster.name);
  const record = `/var/lib/umpire/packages-${jobId}`;
  const lacking = start.filter((node) => missingOn(node).length > 0);
  const order = {
    purpose: 'client',
    arbiterId: arbiter.id,
    instanceId: instance.id,
    commonName: cluster.name,
  } as const;
  const trial = { address: voteAddressOf(arbiter), port: votePortOf(instance), clusterName: cluster.name };
  const addition = edit?.how === 'add' ? changeOf(scene, edit, work.votes) : null;
  // In the middle of a rename, one node has no device.
  const isComplete = nodes.every(({ facts }) => (facts.runningName ?? cluster.name) === cluster.name);
  return [
    lacking.map((node) => checkPackages(node.address, node.id, { packages: missingOn(node) })),
    lacking.map((node) => installPackages(node.address, node.id, { packages: missingOn(node), record })),
    certify.map(({ address, id }) => requestKey(address, id, place)),
    certify.map(({ address, id }) => issueCertificate(address, id, order)),
    admitNodes(arbiter, instance, nodes),
    certify.map(({ address, id }) => buildDatabase(address, id, place)),
    ...refusalStages(scene, certify, place),
    start.map((node) =>
      proveHandshake(node.address, node.id, { ...trial, database: certify.includes(node) ? place.stage : place.live }),
    ),
    supportStage(nodes),
    ...scene.watchdogs.before,
    ...(addition ? adding(scene, work, addition, place) : []),
    ...(work.sides ? replacing(scene, work, work.sides, place) : []),
    isComplete ? [confirmVote(cluster.name, { clusterId: cluster.id, device })] : [],
    ...(addition ? keepConfig(addition) : []),
    ...scene.watchdogs.after,
    lacking.map(({ address, id }) => forgetPackages(address, id, { record })),
    ...records,
    // There is no way back from here.
    isComplete ? arrivalStage(scene.target) : [],
    certify
      .filter(hasDatabase)
      .map(({ address, id }) => deleteOldDatabases(address, id, { live: place.live, adopted: true })),
  ];
};

const adding = (
  scene: Scene,
  { certify, start, stop, votes }: DeviceWork,
  change: ConfigChange,
  place: NssPlace,
): Stage[] => [
  // These devices outlived their section in corosync.conf.
  ...stop.map(({ address, id }) => [stopQdevice(address, id, { votes: change.votesRestored })]),
  start.filter(isInHandOver).map(({ address, id }) => clearHandOver(address, id)),
  certify.map((node) => installCertificate(node.address, node.id, { ...place, replaces: hasDatabase(node) })),
  ...configStages(scene.cluster.name, change),
  moving(scene),
  // One node at a time. The next one follows only after this one's vote was seen twice (invariant 7).
  ...start.map(({ address, id }) => [startQdevice(address, id, { votes })]),
];

const replacing = (
  scene: Scene,
  { certify, start, stop, votes, edit }: DeviceWork,
  sides: Sides,
  { stage }: NssPlace,
): Stage[] => [
  ...stop.flatMap(({ address, id }) => [[holdQdevice(address, id, {})], [stopQdevice(address, id, { votes })]]),
  ...(start.length === 0
    ? [moving(scene)]
    : handOverStages({
        cluster: scene.cluster.name,
        members: scene.nodes.length,
        votes,
        nodes: start,
        certified: certify,
        stage,
        sides,
        config: edit && { change: changeOf(scene, edit, votes), how: edit.how },
        beforeRelease: moving(scene),
      })),
];

/** This must happen before the first device connects, or the cluster would be reported as an imposter. */
const moving = ({ cluster, target, to: { instance } }: Scene): Stage =>
  instance.id === target.instance.id
    ? []
    : [
        recordMove(cluster.name, {
          clusterId: cluster.id,
          fromInstanceId: target.instance.id,
          toInstanceId: instance.id,
        }),
      ];

const changeOf = ({ jobId, cluster, nodes, options }: Scene, edit: ConfigEdit, votesAfter: number): ConfigChange => {
  const afterSeconds = options.restoreAfterSeconds;
  const restore = edit.how === 'add' ? restoreTimer(jobId, nodes.length, { afterSeconds, device: 'stops' }) : null;
  return { ...configChange(cluster.kind, { ...edit, votesAfter }, nodes, restore), dropsNodes: edit.how === 'shorten' };
};

const hasDatabase = ({ facts }: SeenNode): boolean => facts.database !== 'absent';

const missingOn = ({ facts }: SeenNode): string[] =>
  ['corosync-qdevice', 'libnss3-tools'].filter((needed) => !facts.packages.has(needed));

/** An option of the jobs that may give a cluster its first device. */
export const acceptOddNodeRisk = z
  .boolean()
  .default(false)
  .describe('Confirms that you have read the warnings about odd numbers of nodes.');

interface Input {
  readonly clusterId: string;
  readonly fromInstanceId: string;
  readonly toInstanceId: string;
}

/** Records which qnetd instance serves a cluster now. */
const recordMove = recordStep<Input>({
  name: 'record-move',
  title: 'Record the move',
  do: ({ input }, records) => storeInstance(records, input, input.toInstanceId),
  undo: ({ input }, records) => storeInstance(records, input, input.fromInstanceId),
});

const storeInstance = async (
  { tx, clusters, arbiters, audit, clock }: Records,
  { clusterId }: Input,
  instanceId: string,
): Promise<void> => {
  const cluster = await clusters.find(tx, EVERYTHING, clusterId);
  if (!cluster || cluster.instanceId === instanceId) return;
  const { name, customerId, instanceId: fromInstanceId } = cluster;
  const { arbiterId } = (await arbiters.findInstance(tx, instanceId)) ?? cluster;
  await clusters.moveTo(tx, { id: clusterId, arbiterId, instanceId, updatedAt: clock.now() });
  await audit(customerId, {
    kind: 'cluster.moved',
    data: { clusterId, name, fromInstanceId, toInstanceId: instanceId },
    values: valuesOf({ arbiterId: cluster.arbiterId, instanceId: fromInstanceId }, { arbiterId, instanceId }),
  });
};
