import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import { clusterOf, type Destination, type JobKind, type JobTarget, type PlanRequest } from '../../engine/job-kind.ts';
import { gateFindings } from '../../rules/gates/gates.ts';
import { noInstance } from '../../rules/gates/instance-rules.ts';
import { seenNodes } from '../../rules/gates/situation.ts';
import { inStages, refusal, type Plan, type Stage } from '../../rules/jobs/plan.ts';
import { Departure } from '../../steps/access/departure.ts';
import { recordRotation } from '../../steps/certificates/record-rotation.ts';
import { deviceStages } from '../../steps/device/device-stages.ts';
import { lacksSupport, supportStage } from '../../steps/device/qdevice.ts';
import { recordNodes, recordOnboarding } from '../../steps/device/record-cluster.ts';
import type { DeviceWork } from '../../steps/device/rules/device-work.ts';
import { enableQdevice, noteDevices } from '../../steps/start-at-boot.ts';
import { arrivalStage } from '../../steps/former-hosts/stages.ts';
import { CheckArbiterPort } from '../../steps/port/check-arbiter-port.ts';
import { LeaveFirewall } from '../../steps/port/leave-firewall.ts';
import { watchdogsWithDevice } from '../../steps/watchdogs/watchdogs.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import type { Node, Cluster } from '../../../inventory/clusters/cluster.entity.ts';
import { recordChanges, type FoundCluster } from '../../../inventory/clusters/rules/found-cluster.ts';
import { fail, hasError, succeed, warning, type Finding, type Result } from '../../../kernel/finding.ts';
import { notFound } from '../../../kernel/refusal.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Database } from '../../../platform/database/database.ts';
import { adviceFor } from '../../../votes/rules/advice.ts';
import { answer } from '../../../corosync/facts/sections.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { hostFailure } from '../../../inventory/hosts/host-session.ts';
import { InspectCluster, type Inspection } from './inspect-cluster.ts';
import { reconcileOptions, type ReconcileOptions } from './reconcile-options.ts';
import { planRejoin, planRestore } from './repairs.ts';
import { retireStockQnetd } from './retire-stock-qnetd.ts';
import { revocationStages, type Revocation } from './revocation-stages.ts';
import { nodesToEnable, decideReconciliation } from './rules/decide.ts';
import { formerNodes, nodeLeft } from './rules/former-nodes.ts';
import { stillConnected } from './rules/rules.ts';
import { awaitsReplacement, nothingToDo, summaryOf, supportPlanned } from './rules/summary.ts';
import type { ReachedNode } from './node-records.ts';

/** Names the new and the reinstalled nodes of a restricted cluster, which have no gate yet. */
const unrestrictedNodes = async ({ restriction }: Cluster, members: readonly ReachedNode[]): Promise<Finding[]> => {
  if (!restriction) return [];
  const findings = members.map(({ address, session }) =>
    session.read(SCRIPTS.lookLogin).then(
      (sections) => (answer(sections, 'gate') ? [] : [warning('node_not_restricted', address)]),
      (thrown: unknown): Finding[] => [{ ...hostFailure(thrown), severity: 'warning' }],
    ),
  );
  return (await Promise.all(findings)).flat();
};

@Injectable()
export class Reconcile implements JobKind<ReconcileOptions> {
  readonly name = 'reconcile';
  readonly description =
    'Gives the cluster, as it is now, the device that it should have, and does only what that takes.';
  readonly about = 'cluster';
  readonly changes = true;
  readonly options = reconcileOptions;

  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly inspect: InspectCluster,
    private readonly port: CheckArbiterPort,

    private readonly access: Departure,
    private readonly firewall: LeaveFirewall,
  ) {}

  /** The records may be out of date, so `FindNodes` has the nodes that it finds prove it instead. */
  nodesToProve(): readonly Node[] {
    return [];
  }

  async plan(request: PlanRequest<ReconcileOptions>): Promise<Plan> {
    const { target } = request;
    const to = await this.destination(request);
    if (!to.ok) return refusal(to.findings);
    const inspected = await this.inspect.run(request, to.value);
    if (!inspected.ok) return planAgainst(inspected.findings, request, to.value);
    const { situation } = inspected.value;
    if (situation.nodes.length === 1) return planForSurvivor(target, inspected.value, inspected.findings);
    // A request for more must not end as done after just that.
    const asksForMore = situation.isNewThere || situation.dead.length > 0 || situation.nodesWillChange;
    const restoring = asksForMore ? null : await planRestore(inspected.value);
    if (restoring) return restoring;
    const { decision, findings, quorum } = decideReconciliation(situation);
    if (!decision) return refusal(findings, quorum);
    const leaving = await this.inspect.checkDeparture(clusterOf(target), to.value, request.options.oldHostIsOff);
    if (hasError(leaving)) return refusal(leaving, quorum);
    const work = planWork(request, to.value, inspected.value, decision);
    const left = hasError(work.findings) ? [] : await this.formerNodeFindings(target, inspected.value);
    const unrestricted = await unrestrictedNodes(clusterOf(target), inspected.value.members);
    const all = [...work.findings, ...left, ...unrestricted, ...findings, ...inspected.findings, ...leaving];
    const planned = { ...work, findings: all, quorum };
    const plan = await this.firewall.afterChange(planned, target, to.value.instance, seenNodes(situation.nodes));
    const nodes = inspected.value.members
      .filter(({ id }) => decision.start.some((node) => node.id === id))
      .map((member) => ({ ...member, name: member.record.name }));
    return this.port.requireReachable(plan, request, { to: to.value, nodes });
  }

  /** Their records are about to go, so this is the last chance to say what stays on them. */
  private async formerNodeFindings(target: JobTarget, { found }: Inspection): Promise<Finding[]> {
    const former = formerNodes(clusterOf(target).nodes, found.nodes);
    const access = await this.access.untouched(former, { reason: 'not-a-member' });
    return [...former.map(nodeLeft), ...access];
  }

  private async destination({
    target,
    options: { to, toArbiterId = target.arbiter.id },
  }: PlanRequest<ReconcileOptions>): Promise<Result<Destination>> {
    if (to === undefined && toArbiterId === target.arbiter.id) return succeed(target);
    // As in a registration, a customer's token can use an arbiter that it cannot read.
    const arbiter = await this.arbiters.find(this.database.read, EVERYTHING, toArbiterId);
    if (!arbiter) throw notFound('arbiter');
    const instanceOf = (customerId: string | null) =>
      this.arbiters.instanceFor(this.database.read, arbiter.id, customerId);
    const owner = to === 'shared' ? null : clusterOf(target).customerId;
    const instance = (await instanceOf(owner)) ?? (to === undefined ? await instanceOf(null) : null);
    return instance ? succeed({ arbiter, instance }) : fail(noInstance(arbiter, clusterOf(target), owner === null));
  }
}

/** Of all obstacles, only nodes with an outdated file can be repaired. A request for a move must not end as done after just that. */
const planAgainst = async (
  obstacles: readonly Finding[],
  request: PlanRequest<unknown>,
  to: Destination,
): Promise<Plan> => {
  const isRepair =
    to.instance.id === request.target.instance.id && obstacles.some(({ code }) => code === 'config_outdated');
  return (isRepair ? await planRejoin(request) : null) ?? refusal(obstacles);
};

const planWork = (
  request: PlanRequest<ReconcileOptions>,
  to: Destination,
  { situation, found, certificates, otherQnetd, usesStockQnetd }: Inspection,
  work: DeviceWork,
): Omit<Plan, 'quorum'> => {
  const { target, options } = request;
  const cluster = clusterOf(target);
  const records = recordChanges(cluster, found);
  const unused = certificates
    .filter(({ holder }) => holder === null || work.certify.some(({ id }) => id === holder))
    .map(({ certificate }) => certificate);
  const nodes = seenNodes(situation.nodes);
  const watchdogs = watchdogsWithDevice({
    ...request,
    cluster: found.name,
    nodes,
    changesConfig: work.edit !== null,
    handsOver: work.sides !== null && work.start.length > 0,
  });
  if (hasError(watchdogs.findings)) return refusal(watchdogs.findings);
  const isRight =
    isDeepStrictEqual(cluster.device, work.device) &&
    [records, unused, work.start, work.stop, watchdogs.before, watchdogs.after.flat()].every(
      ({ length }) => length === 0,
    );
  const toEnable = nodesToEnable(nodes, work);
  const enabling = toEnable.map(({ address, id }) => enableQdevice(address, id));
  const installing = supportPlanned(found.name, nodes.filter(lacksSupport));
  if (isRight) {
    const findings = enabling.length > 0 || installing.length > 0 ? installing : [nothingToDo(found.name)];
    const steps = inStages(noteDevices(toEnable, true), enabling, supportStage(nodes), arrivalStage(target));
    return { steps, findings };
  }
  const scene = { ...request, cluster: { ...cluster, ...found }, nodes, to, watchdogs };
  return {
    steps: inStages(
      records.length > 0 ? [recordNodes(found.name, found)] : [],
      noteDevices(nodes, work.sides !== null),
      enabling,
      ...deviceStages(scene, work, ...recordStages(target, found, work, { certificates: unused, otherQnetd })),
      usesStockQnetd && !options.keepStockQnetd ? [retireStockQnetd(target.arbiter.name, target.arbiter.id)] : [],
    ),
    findings: [...summaryOf(situation, work, records), ...installing, ...watchdogs.findings],
    toInstanceId: to.instance.id === cluster.instanceId ? undefined : to.instance.id,
    toArbiterId: secondArbiterId(target, to.arbiter.id, otherQnetd?.id),
    nodes: records.length > 0 ? found.nodes : undefined,
  };
};

const secondArbiterId = ({ arbiter }: JobTarget, ...ids: readonly (string | undefined)[]): string | undefined =>
  ids.find((id) => id !== arbiter.id);

const recordStages = (
  target: JobTarget,
  found: FoundCluster,
  { device, edit, certify }: DeviceWork,
  revocation: Revocation,
): Stage[] => {
  const { id: clusterId, state, setAside: kept } = clusterOf(target);
  // An adopted cluster gets no two_node when it is off-boarded: only its administrator knows whether it has fencing.
  const setAside = edit?.setAside ?? kept ?? { nodeCount: found.nodes.length, lines: [] };
  if (state !== 'onboarded')
    return [[recordOnboarding(found.name, { clusterId, device, setAside, nodes: found.nodes })]];
  return [
    ...revocationStages(target, revocation, { device, setAside }),
    certify.length > 0 ? [recordRotation(found.name, { replacedIds: [], instanceId: null })] : [],
  ];
};

/** The last node is quorate by the device alone, so only the certificates of the others are revoked (invariant 4). */
const planForSurvivor = (
  target: JobTarget,
  { situation, certificates, otherQnetd }: Inspection,
  warnings: readonly Finding[],
): Plan => {
  const [survivor] = seenNodes(situation.nodes);
  if (!survivor || !situation.cluster.onboarded) return refusal(adviceFor({ nodeCount: 1, acceptOddNodeRisk: false }));
  // A node that runs alone is safer once the others can no longer get the arbiter's vote.
  const closedGates = gateFindings(situation, undefined, false).filter(({ code }) => code !== 'node_runs_alone');
  const obstacles = [...closedGates, ...stillConnected(situation)];
  if (hasError(obstacles)) return refusal(obstacles);
  // If it has no record, any of the certificates may be the one that it votes with.
  const isKnown = clusterOf(target).nodes.some(({ id }) => id === survivor.id);
  const lost = certificates
    .map(({ certificate }) => certificate)
    .filter(({ nodeId }) => isKnown && nodeId !== survivor.id);
  const steps = lost.length > 0 ? inStages(...revocationStages(target, { certificates: lost, otherQnetd })) : [];
  const toArbiterId = secondArbiterId(target, otherQnetd?.id);
  return { steps, findings: [awaitsReplacement(survivor.address), ...warnings], quorum: null, toArbiterId };
};
