import { Injectable } from '@nestjs/common';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import { Clusters } from '../inventory/clusters/clusters.ts';
import { DiscoverCluster, type ClusterDraft } from '../inventory/clusters/discover-cluster.ts';
import { DuplicatesStore } from '../inventory/clusters/duplicates.store.ts';
import type { NodeDraft } from '../inventory/clusters/nodes.ts';
import { isSamePlace, type Place } from '../inventory/hosts/rules/place.ts';
import type { Caller } from '../kernel/caller.ts';
import { hasError, type Finding } from '../kernel/finding.ts';
import { Database } from '../platform/database/database.ts';
import { findingsOfConflict } from './findings-of-conflict.ts';
import type { Progress } from './onboarding.entity.ts';
import type { OnboardingState } from './read-onboarding.ts';
import { stageAfter } from './rules/stage.ts';

type Outcome = { readonly clusterId: string } | Progress;

/** From the nodes that were named or have called in to a cluster on record. It changes no host. */
@Injectable()
export class RegisterCluster {
  constructor(
    private readonly database: Database,
    private readonly discovery: DiscoverCluster,
    private readonly clusters: Clusters,
    private readonly store: ClustersStore,
    private readonly duplicates: DuplicatesStore,
  ) {}

  /** @returns the cluster, or what has to happen first */
  async run(caller: Caller, state: OnboardingState): Promise<Outcome> {
    const { onboarding, calledIn } = state;
    const { customerId, arbiterId, given } = onboarding;
    const isInvited = given.invitationIds.length > 0;
    const tunnelIds = calledIn.map(({ via }) => via);
    const places: readonly Place[] = isInvited ? calledIn : given.nodes;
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
      const byAnotherNode = await this.findOnRecord(caller, customerId, draft.nodes);
      if (byAnotherNode) return byAnotherNode;
      const twins = await this.twinsOf(caller, draft);
      const findings = [...draft.findings, ...twins];
      if (hasError(findings) || draft.nodes.some(({ hostKey }) => hostKey.status !== 'confirmed'))
        return { stage: stageAfter(findings, found.nodes, false), findings, found, tunnelIds };
      return { clusterId: (await this.clusters.store(caller, { customerId, arbiterId }, draft)).id };
    } catch (thrown) {
      const findings = findingsOfConflict(thrown);
      // Another call may have been faster.
      return (await recorded()) ?? { stage: stageAfter(findings, places, false), findings, tunnelIds };
    }
  }

  /** Customers often use the same private addresses, so only the customer's own clusters count. */
  private async findOnRecord({ scope }: Caller, customerId: string, places: readonly Place[]): Promise<Outcome | null> {
    const clusters = await this.store.ofCustomer(this.database.read, scope, customerId);
    const cluster = clusters.find(({ nodes }) => nodes.some((node) => places.some((one) => isSamePlace(one, node))));
    return cluster ? { clusterId: cluster.id } : null;
  }

  /** The same cluster must not be on record twice, with another route or another customer. */
  private async twinsOf({ scope }: Caller, { name, nodes }: ClusterDraft): Promise<Finding[]> {
    const keys = nodes.map(({ hostKey }) => hostKey);
    const warnings = await this.duplicates.ofHosts(this.database.read, scope, keys, name);
    return warnings.filter(({ params }) => 'clusterId' in params).map((finding) => ({ ...finding, severity: 'error' }));
  }
}

const foundIn = (draft: ClusterDraft): NonNullable<Progress['found']> => ({
  name: draft.name,
  nodes: draft.nodes.map(({ name, address, sshPort, via }) => ({ name, address, sshPort, via })),
});
