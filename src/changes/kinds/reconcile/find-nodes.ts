import { Injectable } from '@nestjs/common';
import type { ConfNode } from '../../../corosync/conf/read-nodes.ts';
import { nodeFacts } from '../../../corosync/facts/node-facts.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { voteAddressOf } from '../../../inventory/arbiters/rules/vote-address.ts';
import type { Node } from '../../../inventory/clusters/cluster.entity.ts';
import type { ClusterWithNodes } from '../../../inventory/clusters/clusters.store.ts';
import { proveOneCluster } from '../../../inventory/clusters/prove-one-cluster.ts';
import { readCluster } from '../../../inventory/clusters/read-cluster.ts';
import type { ListedNode } from '../../../inventory/clusters/rules/discovery.ts';
import { notCalledIn, notVouched, standingOf, strangerAt } from '../../../inventory/clusters/rules/vouching.ts';
import type { HostKey } from '../../../inventory/hosts/host-key.entity.ts';
import { HostKeys } from '../../../inventory/hosts/host-keys.ts';
import type { HostSession } from '../../../inventory/hosts/host-session.ts';
import { HostsStore } from '../../../inventory/hosts/hosts.store.ts';
import type { HostRef } from '../../../inventory/hosts/reach-hosts.ts';
import { Routes } from '../../../inventory/hosts/routes.ts';
import { chooserOf } from '../../../inventory/hosts/rules/chooser.ts';
import { endpointKey } from '../../../inventory/hosts/rules/ssh-endpoint.ts';
import { error, fail, succeed, type Finding, type Result } from '../../../kernel/finding.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Clock } from '../../../kernel/time.ts';
import { randomUUIDv7 } from '../../../platform/crypto/random.ts';
import { Database } from '../../../platform/database/database.ts';
import { gatherFacts } from '../../engine/hosts/gather-facts.ts';
import { clusterOf, type PlanRequest } from '../../engine/job-kind.ts';
import type { ReadConfig } from '../../rules/gates/config-gates.ts';
import { configOf } from '../../rules/gates/node-config.ts';
import { configOutdated, corosyncDown } from '../../rules/gates/node-gates.ts';
import { notOneCluster, notProven } from '../../rules/gates/one-cluster.ts';
import type { SeenNode } from '../../rules/gates/situation.ts';
import { withRecords, type KeysByNode, type ReachedNode, type Reached } from './node-records.ts';
import type { ReconcileOptions } from './reconcile-options.ts';
import { membershipFindings, membershipOf, namesOf, type Membership } from './rules/membership.ts';
import { isAmong, isNamed } from '../../../inventory/clusters/rules/named-node.ts';

export interface Census {
  readonly config: ReadConfig;
  readonly members: readonly ReachedNode[];
  readonly dead: readonly ConfNode[];
}

type Visit = Reached | Finding;
type Request = PlanRequest<ReconcileOptions>;

const isReached = (visit: Visit): visit is Reached => 'facts' in visit;
const isAboutKey = ({ code }: Finding): boolean => ['host_key_mismatch', 'host_key_unconfirmed'].includes(code);

/**
 * Finds the nodes that a cluster has now: at their recorded addresses, at those in the request, and at those that its nodes know. It logs
 * in only where a person has confirmed the host key, earlier or in this request. The nodes must prove to be one running cluster.
 */
@Injectable()
export class FindNodes {
  constructor(
    private readonly database: Database,
    private readonly hosts: HostsStore,
    private readonly hostKeys: HostKeys,
    private readonly routes: Routes,
    private readonly clock: Clock,
  ) {}

  async run(request: Request, cluster: ClusterWithNodes): Promise<Result<Census>> {
    const { deadNodes } = request.options;
    const isDead = (node: Node): boolean => isAmong(deadNodes, node);
    const keys = await this.confirmedKeys(cluster);
    const living = cluster.nodes.filter((node) => !isDead(node));
    const visits = await this.search(request, { ...cluster, nodes: living }, keys);
    const reached = visits.filter(isReached);
    const failures = visits.filter((visit): visit is Finding => !isReached(visit));
    const outdated = reached.flatMap((node) => configOutdated(node) ?? []);
    if (outdated.length > 0) return fail(...outdated);
    const membership = membershipOf(reached, cluster.name);
    if (!membership) return fail(...failures, ...reached.flatMap(whyNoWitness), clusterNotFound(cluster.name));
    const { config, members, unreached } = membership;
    // A node that has taken over the id of a dead one is not dead.
    const deadIds = cluster.nodes.filter(isDead).map(({ nodeId }) => nodeId);
    const dead = config.view.nodes.filter(
      (node) =>
        isNamed(deadNodes, namesOf(node)) || (membership.absent.includes(node) && deadIds.includes(node.nodeId)),
    );
    // A node that has left fails too, but a key that waits for confirmation is the likelier cause.
    const causes = failures.toSorted((a, b) => Number(isAboutKey(b)) - Number(isAboutKey(a)));
    // No address leads to a node without a tunnel, and the failures are those of the node that it replaces.
    const uncalled = failures.filter(({ code }) => code === 'node_not_called_in');
    const missing = unreached.filter(({ nodeId }) => !uncalled.some(({ params }) => params['nodeId'] === nodeId));
    const findings = [
      ...(missing.every((node) => dead.includes(node)) ? uncalled : causes),
      ...membershipFindings({ ...membership, unreached: missing }, dead),
    ];
    if (findings.length > 0) return fail(...findings);
    const obstacles = await obstaclesOfProof(members);
    if (obstacles.length > 0) return fail(...obstacles);
    const strangers = failures.filter(({ code }) => code === 'stranger_at_address');
    return succeed({ config, members: withRecords(members, cluster.nodes, keys), dead }, strangers);
  }

  /** @returns the visits to addresses from the request first, because these replace recorded ones */
  private async search(
    request: Request,
    { name, customerId, nodes }: ClusterWithNodes,
    keys: KeysByNode,
  ): Promise<Visit[]> {
    const tried = new Set(nodes.map(endpointKey));
    const untried = (hosts: readonly HostRef[]): HostRef[] =>
      hosts.filter((host) => !tried.has(endpointKey(host)) && tried.add(endpointKey(host)));
    const [like] = nodes;
    const { addresses, otherNodes = [] } = request.options;
    const places = [...addresses.map((address) => ({ address: address.toLowerCase() })), ...otherNodes];
    const named = like ? untried(places.map((place) => ({ ...like, ...place }))) : [];
    const visits = await Promise.all([
      ...named.map((host) => this.visitOther(request, host, keys)),
      ...nodes.map((node) => this.visitRecorded(request, node, keys)),
    ]);
    const soFar = membershipOf(visits.filter(isReached), name);
    if (!soFar || soFar.unreached.length === 0) return visits;
    const { witness } = soFar;
    const isTunnel = (await this.routes.onlyHostKey(witness.host.via)) !== null;
    const lookFor = async (node: ListedNode): Promise<Visit[]> => {
      const likely = isTunnel
        ? await this.routes.tunnelsTo(customerId, node.hostKeys)
        : node.candidates.map((address) => ({ address }));
      if (isTunnel && likely.length === 0 && !isOnRecord(node, keys)) return [notCalledIn(node)];
      const hosts = untried(likely.map((place) => ({ ...witness.host, ...place })));
      return Promise.all(hosts.map((host) => this.visitListed(request, node, host, witness.host, keys)));
    };
    const found = await Promise.all((await unreachedAsListed(soFar)).map(lookFor));
    return [...visits, ...found.flat()];
  }

  /** Looks for a node where its cluster believes it to be, but logs in only to a host that the witness vouches for. */
  private async visitListed(
    request: Request,
    node: ListedNode,
    host: HostRef,
    witness: HostRef,
    keys: KeysByNode,
  ): Promise<Visit> {
    const seen = await this.keyAt(request, host, witness);
    const standing = standingOf(node, seen.fingerprint);
    if (standing === 'stranger') return strangerAt(host.address, node, witness.address);
    // A key that is on record for this cluster needs nobody to vouch for it.
    if (standing === 'unknown' && ![...keys.values()].includes(seen.fingerprint))
      return notVouched(node, witness.address, 'reconcile');
    return this.visitWith(request, host, seen, keys);
  }

  private async visitRecorded(request: Request, node: Node, keys: KeysByNode): Promise<Visit> {
    const visit = await this.visit(request, node, request.openHost(node.id, node.address));
    const hasOtherKey = !isReached(visit) && isAboutKey(visit);
    return hasOtherKey ? this.visitOther(request, node, keys) : visit;
  }

  private async visitOther(request: Request, host: HostRef, keys: KeysByNode): Promise<Visit> {
    return this.visitWith(request, host, await this.keyAt(request, host), keys);
  }

  private keyAt({ scope, target }: Request, host: HostRef, reportedBy?: HostRef): Promise<HostKey> {
    const { address, sshPort, via, credentialId } = host;
    const asked = { address, sshPort, via, credentialId, reportedBy };
    return this.hostKeys.prepare(scope, clusterOf(target).customerId, asked);
  }

  private async visitWith(
    request: Request,
    { customerId, address, sshPort, via, credentialId }: HostRef,
    seen: HostKey,
    keys: KeysByNode,
  ): Promise<Visit> {
    const { fingerprint: key, status } = seen;
    if (key === null) return this.hostKeys.whyUnread(seen) ?? noAnswer(address, sshPort);
    const owner = [...keys].find(([, known]) => known === key)?.[0];
    if (!owner && status !== 'confirmed' && !request.options.hostKeys.includes(key))
      return keyUnconfirmed(address, key);
    const [refusal] = owner ? [] : (await this.hostKeys.trust(request.scope, seen, credentialId)).findings;
    if (refusal) return refusal;
    const ids = { id: randomUUIDv7(), hostKeyId: randomUUIDv7(), credentialId: owner?.credentialId ?? credentialId };
    const host = { ...ids, customerId, address, sshPort, via, confirmedKey: key, chosenBy: chooserOf(seen) };
    return this.visit(request, host, request.openOther(host));
  }

  private async visit({ target }: Request, host: HostRef, session: HostSession): Promise<Visit> {
    const { id, address } = host;
    const found = await gatherFacts(
      session,
      SCRIPTS.gatherNode,
      this.clock,
      (sections, at) => nodeFacts(sections, at, address),
      [voteAddressOf(target.arbiter)],
    );
    return 'facts' in found ? { id, address, facts: found.facts, host, session } : found.unreachable;
  }

  private async confirmedKeys({ nodes }: ClusterWithNodes): Promise<KeysByNode> {
    const keys = new Map<Node, string | null>();
    for (const node of nodes) {
      const key = await this.hosts.findHostKey(this.database.read, EVERYTHING, node.hostKeyId);
      if (key?.status === 'confirmed') keys.set(node, key.fingerprint);
    }
    return keys;
  }
}

/** A node that replaces another may get its node id, but has other host keys. */
const isOnRecord = ({ nodeId, hostKeys }: ListedNode, keys: KeysByNode): boolean =>
  [...keys].some(([node, key]) => node.nodeId === nodeId && (hostKeys.length === 0 || hostKeys.includes(key ?? '')));

const obstaclesOfProof = async (members: readonly Reached[]): Promise<Finding[]> => {
  const { conflicts, apart, failures } = await proveOneCluster(members.map((one) => ({ ...one, nodeId: null })));
  if (conflicts.length > 0) return conflicts.map(notOneCluster);
  return [...failures.map(({ finding }) => finding), ...apart.map(notProven)];
};

const unreachedAsListed = async ({ witness, unreached }: Membership<Reached>): Promise<ListedNode[]> => {
  const listed = await readCluster(witness.session, witness.address, [witness.host.sshPort]);
  const nodes = listed.ok ? listed.value.nodes : [];
  return nodes.filter(({ nodeId }) => unreached.some((node) => node.nodeId === nodeId));
};

const whyNoWitness = (node: SeenNode): readonly Finding[] => {
  const { address } = node;
  const { quorum } = node.facts;
  const ofFile = configOf(node)?.findings ?? [];
  if (ofFile.length > 0 || quorum.kind === 'known') return ofFile;
  return [quorum.kind === 'down' ? corosyncDown(address) : { ...quorum.finding, subject: address }];
};

const clusterNotFound = (name: string): Finding => error('cluster_not_found', name);

const noAnswer = (address: string, port: number): Finding =>
  error('ssh_unreachable', address, { port, reason: 'no-answer' });

const keyUnconfirmed = (address: string, fingerprint: string): Finding => {
  const message = `${address} presents an SSH host key that nobody has confirmed. Compare it on the host itself (ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub), then repeat this with ${fingerprint} in the file of --host-keys.`;
  return error('host_key_unconfirmed', address, { fingerprint, detail: message });
};
