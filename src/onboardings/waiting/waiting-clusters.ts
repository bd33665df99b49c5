import { Injectable } from '@nestjs/common';
import { InvitationsStore } from '../../inventory/tunnels/invitations.store.ts';
import type { Tunnel } from '../../inventory/tunnels/tunnel.entity.ts';
import { TunnelsStore } from '../../inventory/tunnels/tunnels.store.ts';
import { Tunnels } from '../../inventory/tunnels/tunnels.ts';
import { conflict, notFound, refused } from '../../kernel/refusal.ts';
import { onlyCustomer, type Scope } from '../../kernel/scope.ts';
import { Clock, type Instant } from '../../kernel/time.ts';
import { Database } from '../../platform/database/database.ts';
import type { Onboarding } from '../onboarding.entity.ts';
import { presentOnboarding, type NewOnboarding } from '../onboardings.schema.ts';
import { OnboardingsStore } from '../onboardings.store.ts';
import { ReadOnboarding } from '../read-onboarding.ts';
import { groupHosts, type Group } from './rules/groups.ts';
import { holdOf, ownRecordOf } from './rules/holds.ts';
import { evaluateGroup, type Evaluation } from './rules/state.ts';

export type WaitingTunnel = Tunnel & { readonly isConnected: boolean };

export interface WaitingCluster extends Group<WaitingTunnel>, Evaluation {
  readonly id: string;
  readonly customerId: string;
  readonly clusterId: string | null;
  readonly expiresAt: Instant;
}

/** The clusters that have connected with a reusable invitation, and have no vote yet. Contacts no host, and changes nothing. */
@Injectable()
export class WaitingClusters {
  constructor(
    private readonly database: Database,
    private readonly tunnelsStore: TunnelsStore,
    private readonly tunnels: Tunnels,
    private readonly invitations: InvitationsStore,
    private readonly onboardings: OnboardingsStore,
    private readonly read: ReadOnboarding,
    private readonly clock: Clock,
  ) {}

  async all(scope: Scope): Promise<WaitingCluster[]> {
    const now = this.clock.now();
    const waiting = await this.tunnelsStore.waiting(this.database.read, scope);
    const tunnels = waiting.filter(({ waitsUntil }) => (waitsUntil ?? now) > now);
    const withStates = tunnels.length > 0 ? await this.tunnels.withStates(tunnels) : [];
    const hosts = withStates.map(({ state, ...tunnel }) => ({ ...tunnel, isConnected: state === 'connected' }));
    const clusters = [];
    for (const [customerId, own] of Map.groupBy(hosts, (host) => host.customerId))
      clusters.push(...(await this.ofCustomer(scope, customerId, own)));
    return clusters;
  }

  /**
   * Turns a request for a waiting cluster into one that names its nodes. Any other request stays as it is.
   * @throws a refusal: 404; 409 unless the cluster can be onboarded now
   */
  async resolve(scope: Scope, request: NewOnboarding): Promise<{ asked: NewOnboarding; waitingName?: string }> {
    const { waitingClusterId: id, ...rest } = request;
    if (id === undefined) return { asked: request };
    const cluster = await this.require(scope, id);
    const { customerId, name, hosts, canOnboard, findings } = cluster;
    if (!canOnboard || name === null)
      throw cluster.state === 'held' ? refused(findings) : conflict('wrong_stage', { reason: 'still-waiting' });
    const [line] = await this.invitations.linesOf(this.database.read, scope, hosts[0].invitationId);
    const asked = {
      ...rest,
      customerId,
      arbiterId: rest.arbiterId ?? line?.arbiterId ?? undefined,
      nodes: hosts.map(({ address, sshPort, id: via }) => ({ address, sshPort, via })),
      hostKeys: hosts.map(({ fingerprint }) => fingerprint),
      credentialId: hosts[0].credentialId,
    };
    return { asked, waitingName: name };
  }

  private async require(scope: Scope, id: string): Promise<WaitingCluster> {
    const tunnel = await this.tunnelsStore.find(this.database.read, scope, id);
    const all = tunnel ? await this.all(onlyCustomer(tunnel.customerId)) : [];
    const cluster = all.find(({ hosts }) => hosts.some((host) => host.id === id));
    if (!cluster) throw notFound('waiting cluster');
    return cluster;
  }

  private async ofCustomer(scope: Scope, customerId: string, all: readonly WaitingTunnel[]): Promise<WaitingCluster[]> {
    const recorded = await this.onboardings.nodesOf(this.database.read, customerId);
    const hasVote = ({ id }: Tunnel): boolean => recorded.some(({ via, state }) => via === id && state === 'onboarded');
    const groups = groupHosts(all.filter((host) => !hasVote(host)));
    const onboardings = await this.onboardings.createdIn(this.database.read, scope, customerId);
    const clusters = [];
    for (const group of groups) {
      const { id } = group.hosts[0];
      const clusterId = ownRecordOf(group, recorded);
      const isOwn = (one: Onboarding): boolean =>
        clusterId === null
          ? one.clusterId === null && one.given.nodes.some(({ via }) => via === id)
          : one.clusterId === clusterId;
      const last = onboardings.find(isOwn);
      const attempt = last ? presentOnboarding(await this.read.of(last)) : null;
      const expiresAt = Math.min(...group.hosts.map(({ waitsUntil }) => waitsUntil ?? Infinity)) as Instant;
      const evaluation = evaluateGroup(group, holdOf(group, groups, recorded), attempt);
      clusters.push({ ...group, ...evaluation, id, customerId, clusterId, expiresAt });
    }
    return clusters;
  }
}
