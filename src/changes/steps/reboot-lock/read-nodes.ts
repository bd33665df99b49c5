import { Injectable } from '@nestjs/common';
import { drainFacts } from '../../../corosync/facts/drain-facts.ts';
import { placeOf } from '../../../corosync/qnetd/instance-place.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import type { Node } from '../../../inventory/clusters/cluster.entity.ts';
import { RebootLocksStore } from '../../../inventory/reboot-locks/reboot-locks.store.ts';
import { isHeld } from '../../../inventory/reboot-locks/rules/states.ts';
import { error, type Finding } from '../../../kernel/finding.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Clock } from '../../../kernel/time.ts';
import { Database } from '../../../platform/database/database.ts';
import { ReadVotes } from '../../../votes/read/read-votes.ts';
import { deviceFor, figures } from '../../../votes/rules/arithmetic.ts';
import { evidenceIn } from '../../../votes/rules/evidence.ts';
import { unsettledNodes } from '../../../votes/rules/readiness.ts';
import { gatherFacts } from '../../engine/hosts/gather-facts.ts';
import { probeCluster } from '../../engine/hosts/probe-hosts.ts';
import { clusterOf, type PlanRequest } from '../../engine/job-kind.ts';
import { gateFindings } from '../../rules/gates/gates.ts';
import type { QuorumForecast } from '../../rules/jobs/plan.ts';
import { isHostAway } from '../../rules/jobs/resumption.ts';
import { nodesIn, whyHaIsOff, type LockReading, type ReadNode } from './rules/evidence.ts';

export type Hosts = Pick<PlanRequest<unknown>, 'target' | 'openHost'>;

/** A lock is taken because a node needs a reboot, and which node may be in maintenance mode depends on its state. */
const OTHER_GATES: readonly string[] = ['reboot_required', 'host_in_maintenance'] satisfies Finding['code'][];

export const nameOf = ({ name, address }: Node): string => name ?? address;

/** The jobs of a lock change no votes. With a forecast, a plan also has to prove that all nodes are one cluster. */
export const forecastFor = ({ target }: Hosts): QuorumForecast => {
  const { nodes, device } = clusterOf(target);
  const shape = { nodeCount: nodes.length, device, twoNode: false };
  const now = figures({ ...shape, arbiter: 'up' });
  return { now, after: now, afterWithoutQdevice: figures({ ...shape, arbiter: 'down' }) };
};

/** Takes the readings that the jobs of a reboot lock decide on. */
@Injectable()
export class ReadNodes {
  constructor(
    private readonly database: Database,
    private readonly locks: RebootLocksStore,
    private readonly votes: ReadVotes,
    private readonly clock: Clock,
  ) {}

  /** One small script on each node, for a step that waits. */
  async briefly({ target, openHost }: Hosts, nodeId: string): Promise<LockReading> {
    const cluster = clusterOf(target);
    const read = async (node: Node): Promise<ReadNode | Finding> => {
      const { id, address } = node;
      const name = nameOf(node);
      const found = await gatherFacts(openHost(id, address), SCRIPTS.lookDrain, this.clock, (sections) =>
        drainFacts(sections, name, cluster.kind === 'pve'),
      );
      if ('unreachable' in found) return found.unreachable;
      return found.facts ? { ...found.facts, id, name } : error('node_not_ready', name, { reason: 'unreadable' });
    };
    const all = await Promise.all(cluster.nodes.map(read));
    const nodes = all.filter((one) => 'bootId' in one);
    return {
      node: nodes.find(({ id }) => id === nodeId) ?? null,
      peers: nodes.filter(({ id }) => id !== nodeId),
      faults: all.flatMap((one) => ('bootId' in one ? whyHaIsOff(one) : [one])),
    };
  }

  /** Also the gates of any job, the arbiter, and the vote. That is `ok` only if the cluster survives the loss of any node. */
  async fully(hosts: Hosts, nodeId: string): Promise<LockReading> {
    const { target, openHost } = hosts;
    const cluster = clusterOf(target);
    const addressOf = (id: string): string => (cluster.nodes.find((node) => node.id === id) ?? target.arbiter).address;
    const context = { hostOf: (id: string) => openHost(id, addressOf(id)), qnetd: placeOf(target.instance) };
    const [reading, situation, vote] = await Promise.all([
      this.briefly(hosts, nodeId),
      probeCluster(hosts, cluster, this.clock),
      this.votes.readNow(cluster, context, cluster.device ?? deviceFor(cluster.nodes.length)),
    ]);
    // All else would follow from that.
    if (reading.faults.some(isHostAway)) return reading;
    const ofVote = vote.state === 'ok' ? [] : vote.findings.filter(({ severity }) => severity !== 'info');
    const faults = [
      ...reading.faults,
      ...unsettledNodes(evidenceIn(vote.views)),
      ...gateFindings(situation).filter(({ code, severity }) => severity === 'error' && !OTHER_GATES.includes(code)),
      ...(vote.state === 'ok' || ofVote.length > 0
        ? []
        : [error('node_not_ready', cluster.name, { reason: 'unreadable' })]),
      ...ofVote.map((finding): Finding => ({ ...finding, severity: 'error' })),
      ...(await this.unknownMarks(reading, cluster.id)),
    ];
    return { ...reading, faults: [...new Map(faults.map((one) => [one.message, one])).values()] };
  }

  private async unknownMarks(reading: LockReading, clusterId: string): Promise<Finding[]> {
    const findings: Finding[] = [];
    for (const { name, mark } of nodesIn(reading)) {
      const lock = mark && (await this.locks.find(this.database.read, EVERYTHING, mark.lockId));
      const isKnown = lock && (lock.clusterId === clusterId || !isHeld(lock.state));
      if (mark && !isKnown) findings.push(error('lock_unknown', name, mark));
    }
    return findings;
  }
}
