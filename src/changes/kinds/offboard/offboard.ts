import { Injectable } from '@nestjs/common';
import { z } from 'zod';
import { AgentTokensStore } from '../../../access/agent-tokens.store.ts';
import type { Certificate } from '../../../certificates/certificate.entity.ts';
import { CertificatesStore } from '../../../certificates/certificates.store.ts';
import {
  configChange,
  restoreAfterSeconds,
  restoreTimer,
  type ConfigChange,
} from '../../engine/config/config-change.ts';
import { probeCluster } from '../../engine/hosts/probe-hosts.ts';
import { arbiterGone, clusterOf, type JobKind, type PlanRequest } from '../../engine/job-kind.ts';
import { clearLeftovers, setAsideDatabase } from './clear-leftovers.ts';
import { planClearing } from './plan-clearing.ts';
import { recordOffboarding } from './record-offboarding.ts';
import { decideCleanUp, decideOffboarding, type OffboardingDecision } from './rules/decide.ts';
import { isAlreadyRemoved, isRenamed, type OffboardingSituation } from './rules/rules.ts';
import { deviceStateOf } from '../../rules/gates/own-device.ts';
import { seenNodes, type SeenNode } from '../../rules/gates/situation.ts';
import { inStages, refusal, type Plan, type PlannedStep, type Stage } from '../../rules/jobs/plan.ts';
import { Departure } from '../../steps/access/departure.ts';
import { distrustCertificates } from '../../steps/certificates/distrust-certificates.ts';
import { proveAcceptance, proveRefusal, trialOf } from '../../steps/certificates/try-certificate.ts';
import { keepConfig, configStages } from '../../steps/config/corosync-config.ts';
import { holdQdevice, stopQdevice } from '../../steps/device/qdevice.ts';
import { LeaveFirewall } from '../../steps/port/leave-firewall.ts';
import { revokeAgents } from '../../steps/revoke-agents.ts';
import { watchdogOptions, watchdogsWithoutDevice } from '../../steps/watchdogs/watchdogs.ts';
import { hasUnusualUnit, noteDevice } from '../../steps/start-at-boot.ts';
import { restoresTwoNode } from '../../../corosync/conf/edit.ts';
import { DatabaseDirectory } from '../../../corosync/qnetd/nss.ts';
import type { Node } from '../../../inventory/clusters/cluster.entity.ts';
import type { ClusterWithNodes } from '../../../inventory/clusters/clusters.store.ts';
import { error, hasError } from '../../../kernel/finding.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Clock } from '../../../kernel/time.ts';
import { Database } from '../../../platform/database/database.ts';
import { namedNode } from '../../../inventory/clusters/rules/named-node.ts';
import { nodeName } from '../../../inventory/clusters/clusters.schema.ts';

const inventoryId = z.uuid().toLowerCase();

export const offboardOptions = z.strictObject({
  removePackages: z.boolean().default(false).describe('Also purge the packages that the onboarding installed.'),
  removeKey: z
    .boolean()
    .optional()
    .describe(
      'At the end, remove Umpire’s SSH key and any tunnel from the nodes. It cannot log in to them afterwards.',
    ),
  absentNodes: z
    .array(nodeName)
    .max(32)
    .default([])
    .describe(
      'Nodes that are known to be dead, each by its name, address, node id or inventory id. They are not contacted. What remains on them is listed as their leftovers.',
    ),
  arbiterGone,
  restoreAfterSeconds,
  disarmHa: watchdogOptions.disarmHa,
});
type Options = z.output<typeof offboardOptions>;

interface Decided {
  /** null if corosync.conf has no device any more. */
  readonly decision: OffboardingDecision | null;
  readonly present: readonly SeenNode[];
  readonly certificates: readonly Certificate[];
  /** Of jobs that were given up. */
  readonly unrecorded: readonly Certificate[];
  /** The ids of the nodes that have an agent. */
  readonly withAgent: readonly string[];
  readonly watchdogs: ReturnType<typeof watchdogsWithoutDevice>;
}

@Injectable()
export class Offboard implements JobKind<Options> {
  readonly name = 'offboard';
  readonly description =
    'Removes a cluster’s vote. The nodes are then as they were before the onboarding, and the arbiter refuses their certificates.';
  readonly about = 'cluster';
  readonly changes = true;
  readonly options = offboardOptions;

  constructor(
    private readonly database: Database,
    private readonly certificates: CertificatesStore,
    private readonly agents: AgentTokensStore,
    private readonly departure: Departure,
    private readonly firewall: LeaveFirewall,
    private readonly clock: Clock,
  ) {}

  withNodeIds(cluster: ClusterWithNodes, given: Options): Options {
    // An unknown id is left to the plan, which has a finding for it.
    const idOf = (text: string) =>
      inventoryId.safeParse(text).data ?? namedNode(cluster, text, 'options.absentNodes').id;
    return { ...given, absentNodes: given.absentNodes.map(idOf) };
  }

  nodesToProve({ nodes }: ClusterWithNodes, { absentNodes }: Options): readonly Node[] {
    return nodes.filter(({ id }) => !absentNodes.includes(id));
  }

  async plan(request: PlanRequest<Options>): Promise<Plan> {
    const cluster = clusterOf(request.target);
    const unknown = request.options.absentNodes.filter((id) => !cluster.nodes.some((node) => node.id === id));
    if (unknown.length > 0) return refusal([unknownNode(cluster.name, unknown)]);
    const cleanUp = await this.planCleanUp(request, cluster);
    const plan = request.options.arbiterGone ? cleanUp : await this.firewall.afterOffboarding(cleanUp, request.target);
    return this.departure.appendTo(plan, cluster, request.options);
  }

  private async planCleanUp(request: PlanRequest<Options>, cluster: ClusterWithNodes): Promise<Plan> {
    if (cluster.state === 'registered' && cluster.nodes.some((node) => node.leftovers !== null))
      return planClearing(request, cluster, this.clock);
    if (cluster.state === 'registered' && request.options.removeKey) return { steps: [], findings: [], quorum: null };
    const situation = await this.gather(request, cluster);
    const { decision, findings, quorum } = isAlreadyRemoved(situation)
      ? decideCleanUp(situation)
      : decideOffboarding(situation);
    if (hasError(findings)) return refusal(findings, quorum);
    const present = seenNodes(situation.nodes);
    const changesConfig = decision !== null;
    const watchdogs = watchdogsWithoutDevice(
      { ...request, cluster: cluster.name, nodes: present, changesConfig },
      changesConfig && cluster.nodes.length === 2 && restoresTwoNode(cluster.setAside),
    );
    if (hasError(watchdogs.findings)) return refusal(watchdogs.findings, quorum);
    const certificates = await this.certificates.installedOf(this.database.read, EVERYTHING, cluster.id);
    const unrecorded = await this.certificates.unrecordedOf(this.database.read, EVERYTHING, cluster.id);
    const agents = await this.agents.ofCluster(this.database.read, EVERYTHING, cluster.id);
    const withAgent = agents.map(({ nodeId }) => nodeId);
    const decided = { decision, present, certificates, unrecorded, withAgent, watchdogs };
    return { steps: stepsFor(request, cluster, decided), findings: [...findings, ...watchdogs.findings], quorum };
  }

  private async gather(request: PlanRequest<Options>, cluster: ClusterWithNodes): Promise<OffboardingSituation> {
    const { absentNodes, arbiterGone: isGone } = request.options;
    const absent = cluster.nodes.filter(({ id }) => absentNodes.includes(id));
    const present = cluster.nodes.filter((node) => !absent.includes(node));
    const seen = await probeCluster(request, cluster, this.clock, present);
    return { ...seen, arbiter: { ...seen.arbiter, isGone }, absent, setAside: cluster.setAside };
  }
}

const unknownNode = (cluster: string, ids: readonly string[]) =>
  error('absent_node_unknown', 'options.absentNodes', { cluster, nodes: ids });

/**
 * corosync.conf is changed first, while every device still votes, so that quorum never depends on a device that is about to stop. What
 * cannot be undone comes last.
 */
const stepsFor = (
  {
    jobId,
    target,
    options: { removePackages, arbiterGone: isGone, restoreAfterSeconds: afterSeconds },
  }: PlanRequest<Options>,
  cluster: ClusterWithNodes,
  { decision, present, certificates, unrecorded, withAgent, watchdogs }: Decided,
): PlannedStep[] => {
  const { arbiter } = target;
  const restore = restoreTimer(jobId, present.length, { afterSeconds, device: 'starts' });
  const change = decision && configChange(cluster.kind, decision, present, restore);
  const trial = trialOf(target);
  const aside = `${DatabaseDirectory.qdevice}.umpire-aside-${jobId}`;
  // A dead arbiter cannot refuse certificates, and cannot be tested. Other tools delete the certificates with the device.
  const asked = isGone || !change ? [] : present;
  const left = leftoversOf(cluster, present, change?.before.sha256 ?? null, removePackages, withAgent);
  return inStages(
    ...watchdogs.before,
    ...(change ? removal(cluster.name, change, present, isGone) : []),
    ...watchdogs.after,
    asked.map((node) => proveAcceptance(node.address, node.id, trial)),
    isGone ? [] : [distrustCertificates(arbiter.name, arbiter.id, [...certificates, ...unrecorded])],
    asked.map((node) => proveRefusal(node.address, node.id, trial)),
    change ? present.map((node) => setAsideDatabase(node.address, node.id, { aside })) : [],
    [
      recordOffboarding(cluster.name, {
        clusterId: cluster.id,
        device: cluster.device ?? { algorithm: 'ffsplit', votes: 1 },
        setAside: cluster.setAside,
        certificateIds: certificates.map(({ id }) => id),
        unrecordedIds: unrecorded.map(({ id }) => id),
        nodes: left,
        presentIds: present.map(({ id }) => id),
      }),
    ],
    // There is no way back from here.
    withAgent.length > 0 ? [revokeAgents(cluster.name, { clusterId: cluster.id, nodeIds: withAgent })] : [],
    present.map((node) =>
      clearLeftovers(node.address, node.id, {
        clusterId: cluster.id,
        leftovers: left.find(({ id }) => id === node.id)?.leftovers ?? NOTHING,
        config: null,
      }),
    ),
    ...watchdogs.last,
  );
};

const isStopped = (node: SeenNode): boolean => deviceStateOf(node) === 'stopped';

const removal = (name: string, change: ConfigChange, present: readonly SeenNode[], isGone: boolean): Stage[] => [
  present.filter((node) => isStopped(node) || hasUnusualUnit(node, true)).map(noteDevice),
  ...present.map((node) => [
    holdQdevice(node.address, node.id, { arbiterGone: isGone || isRenamed(node, name), wasStopped: isStopped(node) }),
  ]),
  ...configStages(name, change),
  // The cluster now relies on the votes of its nodes only, so nothing else has to be confirmed.
  ...keepConfig(change),
  ...present.map((node) => [stopQdevice(node.address, node.id, { votes: change.votesAfter })]),
];

const NOTHING = { configSha256: null, device: false, database: false, packages: [] };

const leftoversOf = (
  cluster: ClusterWithNodes,
  present: readonly SeenNode[],
  configSha256: string | null,
  removePackages: boolean,
  withAgent: readonly string[],
) =>
  cluster.nodes.map(({ id, brought }) => {
    const isThere = present.some((node) => node.id === id);
    const packages = removePackages ? (brought ?? []) : [];
    const agent = withAgent.includes(id) ? { agent: true } : {};
    return {
      id,
      leftovers: {
        configSha256: isThere ? null : configSha256,
        device: !isThere || configSha256 === null,
        database: true,
        packages,
        ...agent,
      },
    };
  });
