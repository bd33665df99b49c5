import { Injectable } from '@nestjs/common';
import { CustomersStore } from '../customers/customers.store.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import { Clusters } from '../inventory/clusters/clusters.ts';
import { DiscoverCluster, type ClusterDraft } from '../inventory/clusters/discover-cluster.ts';
import { DuplicatesStore } from '../inventory/clusters/duplicates.store.ts';
import type { NodeDraft } from '../inventory/clusters/nodes.ts';
import type { SshEndpoint } from '../inventory/hosts/rules/ssh-endpoint.ts';
import type { Caller } from '../kernel/caller.ts';
import { error, hasError, type Finding } from '../kernel/finding.ts';
import { Database } from '../platform/database/database.ts';
import { ChooseDefaults } from './choose-defaults.ts';
import type { InvitedNode, OnboardingState } from './read-onboarding.ts';
import type { OnboardingProgress } from './onboarding.entity.ts';
import type { OnboardingInput } from './onboardings.schema.ts';
import { stageAfter } from './rules/stage.ts';
import { claimChanged } from './waiting/rules/holds.ts';
import { Refusal } from '../kernel/refusal.ts';

type Outcome = { readonly clusterId: string; readonly findings: readonly Finding[] } | OnboardingProgress;

interface Twin {
  readonly clusterId: string;
  readonly customerId: string;
  readonly finding: Finding;
}

/** From the nodes that were named or have connected to a cluster on record. It changes no host. */
@Injectable()
export class RegisterCluster {
  constructor(
    private readonly database: Database,
    private readonly discovery: DiscoverCluster,
    private readonly clusters: Clusters,
    private readonly store: ClustersStore,
    private readonly duplicates: DuplicatesStore,
    private readonly customers: CustomersStore,
    private readonly defaults: ChooseDefaults,
  ) {}

  /** @returns the cluster, or what has to happen first */
  async run(caller: Caller, state: OnboardingState, input: OnboardingInput): Promise<Outcome> {
    const { onboarding, calledIn } = state;
    const { customerId, arbiterId, given } = onboarding;
    const isInvited = given.invitationIds.length > 0;
    const tunnelIds = calledIn.map(({ via }) => via);
    const places: readonly SshEndpoint[] = isInvited ? calledIn : given.nodes;
    const [first, ...otherNodes] = places.map(({ address, sshPort, via }) => ({ address, sshPort, via }));
    if (!first) return { stage: 'calling-in', findings: [], tunnelIds };
    const recorded = () => this.findOnRecord(caller, customerId, [first]);
    const known = await recorded();
    if (known) return known;
    const asked = {
      customerId,
      ...first,
      otherNodes,
      credentialId: given.credentialId ?? calledIn[0]?.credentialId,
      hostKeys: isInvited ? calledIn.map(({ fingerprint }) => fingerprint) : [...given.hostKeys],
    };
    try {
      const draft = await this.discovery.run(caller, asked);
      // A node's line enrols it a moment before its tunnel connects, so having a tunnel is not enough.
      const isAwaited = ({ hostKey }: NodeDraft): boolean => isInvited && hostKey.fingerprint === null;
      if (draft.nodes.some(isAwaited)) {
        const nodes = draft.nodes.map((node) => (isAwaited(node) ? { ...node, via: null } : node));
        return { stage: 'calling-in', findings: [], found: foundIn({ ...draft, nodes }), tunnelIds };
      }
      const found = foundIn(draft);
      const isAsClaimed = draft.name === given.waitingName && draft.nodes.length === places.length;
      if (given.waitingName !== undefined && !isAsClaimed)
        return { stage: 'blocked', findings: [claimChanged(given.waitingName)], tunnelIds };
      const byAnotherNode = await this.findOnRecord(caller, customerId, draft.nodes);
      if (byAnotherNode) return byAnotherNode;
      const twin = await this.twinOf(caller, draft);
      // The user has named a node by a second address. New tunnels, however, would lead to no node on record.
      if (twin?.customerId === customerId && !isInvited) return { clusterId: twin.clusterId, findings: [] };
      const findings = [...draft.findings, ...(twin ? [twin.finding] : [])];
      const isAccepted = ({ hostKey: { status, fingerprint } }: NodeDraft): boolean =>
        status === 'confirmed' || (fingerprint === null && input.acceptUnreachedNodes === true);
      if (hasError(findings) || !draft.nodes.every(isAccepted))
        return { stage: stageAfter(findings, found.nodes, false), findings, found, tunnelIds };
      if (input.stopAfter === 'discovery') return { stage: 'ready', findings, found, tunnelIds };
      return { clusterId: (await this.clusters.store(caller, { customerId, arbiterId }, draft)).id, findings };
    } catch (thrown) {
      const findings = findingsOfConflict(thrown).map((finding) => namingInvited(finding, calledIn));
      // Another call may have been faster.
      return (await recorded()) ?? { stage: stageAfter(findings, places, false), findings, tunnelIds };
    }
  }

  private async findOnRecord(
    caller: Caller,
    customerId: string,
    places: readonly SshEndpoint[],
  ): Promise<Outcome | null> {
    const cluster = await this.defaults.clusterAt(caller, customerId, places);
    return cluster && { clusterId: cluster.id, findings: [] };
  }

  /** The same cluster must not be on record twice, with other addresses or another customer. */
  private async twinOf({ scope }: Caller, { name, nodes }: ClusterDraft): Promise<Twin | null> {
    const { read } = this.database;
    const keys = nodes.map(({ hostKey }) => hostKey);
    const [warning] = await this.duplicates.ofHosts(read, scope, keys, name);
    const clusterId = warning?.params['clusterId'];
    if (!warning || typeof clusterId !== 'string') return null;
    const { customerId, name: clusterName } = await this.store.require(read, scope, clusterId);
    const customerName = (await this.customers.find(read, scope, customerId))?.name ?? '';
    const params = { reason: 'registered', clusterId, detail: { clusterName, customerName } } as const;
    return { clusterId, customerId, finding: error('node_in_two_clusters', warning.subject, params) };
  }
}

/** Nobody has typed the address of an invited host, and many customers use the same one. */
const namingInvited = (finding: Finding, calledIn: readonly InvitedNode[]): Finding => {
  const { code, subject, params } = finding;
  if (code !== 'not_a_member' || calledIn.length === 0) return finding;
  const invited = calledIn.map(({ hostname }) => hostname);
  return error(code, subject, { cluster: String(params['cluster']), member: String(params['member']), invited });
};

const foundIn = (draft: ClusterDraft): NonNullable<OnboardingProgress['found']> => ({
  name: draft.name,
  nodes: draft.nodes.map(({ name, address, sshPort, via, hostKey: { fingerprint, status } }) => ({
    name,
    address,
    sshPort,
    via,
    fingerprint,
    confirmed: status === 'confirmed',
  })),
});

/**
 * What is wrong with the hosts or the records, for an onboarding to show.
 * @throws anything else again, because it is about the request or the service
 */
export const findingsOfConflict = (thrown: unknown): readonly Finding[] => {
  if (!(thrown instanceof Refusal) || thrown.reason !== 'conflict' || thrown.code === 'service_frozen') throw thrown;
  return thrown.findings.length > 0 ? thrown.findings : [thrown.asFinding('onboarding')];
};
