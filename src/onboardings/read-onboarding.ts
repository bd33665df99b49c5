import { Injectable } from '@nestjs/common';
import type { Job } from '../changes/engine/records/job.entity.ts';
import { JobsStore } from '../changes/engine/records/jobs.store.ts';
import { ClustersStore, type ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { HostsStore } from '../inventory/hosts/hosts.store.ts';
import type { SshCredential } from '../inventory/hosts/ssh-credential.entity.ts';
import { type InvitationState, countUnused, stateOfInvitation } from '../inventory/tunnels/rules/enrolment.ts';
import { EVERYTHING, type Scope } from '../kernel/scope.ts';
import { Database, type Session } from '../platform/database/database.ts';
import type { Onboarding } from './onboarding.entity.ts';
import { OnboardingsStore } from './onboardings.store.ts';
import { stageOf, type Stage, type StageFacts, isOver } from './rules/stage.ts';
import { InvitationsStore } from '../inventory/tunnels/invitations.store.ts';
import { TunnelsStore } from '../inventory/tunnels/tunnels.store.ts';
import { Tunnels, type TunnelWithState } from '../inventory/tunnels/tunnels.ts';
import { Clock } from '../kernel/time.ts';

/** A node that has run its line. It has proven that it holds its host key, so nobody has to compare that. */
export interface InvitedNode extends TunnelWithState {
  /** The id of its tunnel. */
  readonly via: string;
}

/** An onboarding with everything that it refers to, as it is now. */
export interface OnboardingState {
  readonly onboarding: Onboarding;
  readonly stage: Stage;
  readonly cluster: ClusterWithNodes | null;
  readonly job: Job | null;
  readonly credential: SshCredential | null;
  /** Those that are connected, until the cluster is registered. */
  readonly calledIn: readonly InvitedNode[];
  readonly missingNodes: number;
  readonly unusedLines: number;
  readonly invitationState: InvitationState | null;
}

/** The stage of each takes several queries, and there are thousands after an import. */
const RECENT = 50;

const factsOf = (
  { clusterId, given, progress }: Onboarding,
  cluster: ClusterWithNodes | null,
): Omit<StageFacts, 'job' | 'hasNewCalls'> => ({
  stored: progress.stage,
  cluster: clusterId === null ? null : (cluster?.state ?? 'removed'),
  lacksRestriction: given.restricted && cluster?.restriction === null,
});

/** Contacts no host, and changes nothing. */
@Injectable()
export class ReadOnboarding {
  constructor(
    private readonly database: Database,
    private readonly onboardings: OnboardingsStore,
    private readonly clusters: ClustersStore,
    private readonly jobs: JobsStore,
    private readonly hosts: HostsStore,
    private readonly tunnels: Tunnels,
    private readonly tunnelsStore: TunnelsStore,
    private readonly lines: InvitationsStore,
    private readonly clock: Clock,
  ) {}

  /** @throws a refusal: 404 */
  async withId(scope: Scope, id: string): Promise<OnboardingState> {
    return this.of(await this.onboardings.require(this.database.read, scope, id));
  }

  /** Only among the most recent onboardings. Newest first. */
  async unfinishedInvitations(scope: Scope): Promise<OnboardingState[]> {
    const { items } = await this.onboardings.page(this.database.read, scope, {}, { limit: RECENT, after: null });
    const states = [];
    for (const one of items) if (one.given.invitationIds.length > 0) states.push(await this.of(one));
    return states.filter(({ stage }) => !isOver(stage));
  }

  /** @returns the id of the onboarding whose last job this was, if that is done now */
  async finishedBy(session: Session, job: Job): Promise<string | null> {
    if (job.customerId === null || job.clusterId === null) return null;
    const onboarding = await this.onboardings.ofJob(session, job.customerId, job.id);
    if (!onboarding) return null;
    const cluster = await this.clusters.find(session, EVERYTHING, job.clusterId);
    return stageOf({ ...factsOf(onboarding, cluster), job, hasNewCalls: false }) === 'done' ? onboarding.id : null;
  }

  async of(onboarding: Onboarding): Promise<OnboardingState> {
    const { read } = this.database;
    const { clusterId, jobId, given, progress } = onboarding;
    const cluster = clusterId === null ? null : await this.clusters.find(read, EVERYTHING, clusterId);
    // After the cluster, which is recorded as onboarded before its job ends.
    const job = await this.jobs.find(read, EVERYTHING, jobId);
    const credential = given.credentialId
      ? await this.hosts.findCredential(read, EVERYTHING, given.credentialId)
      : null;
    const isInviting = clusterId === null && given.invitationIds.length > 0;
    const { enrolled, ...invitations } = await this.invited(isInviting ? given.invitationIds : []);
    const calledIn = enrolled.filter(({ state }) => state === 'connected');
    const expected = isInviting ? (progress.found?.nodes.length ?? given.invitedNodes) : 0;
    const stage = stageOf({
      ...factsOf(onboarding, cluster),
      job,
      hasNewCalls: calledIn.map(({ via }) => via).join() !== (progress.tunnelIds ?? []).join(),
    });
    const missingNodes = Math.max(0, expected - enrolled.length);
    return { onboarding, stage, cluster, job, credential, calledIn, missingNodes, ...invitations };
  }

  /** The invitations of an onboarding, taken together. */
  private async invited(
    invitationIds: readonly string[],
  ): Promise<{ enrolled: InvitedNode[]; unusedLines: number; invitationState: InvitationState | null }> {
    const { read } = this.database;
    const tunnels = await Promise.all(
      invitationIds.map((invitationId) => this.tunnelsStore.matching(read, { invitationId })),
    );
    const lines = await Promise.all(invitationIds.map((id) => this.lines.linesOf(read, EVERYTHING, id)));
    // A suspended host counts as missing, so that it gets a new command.
    const all = tunnels.flat().filter(({ isSuspended }) => !isSuspended);
    const withStates = all.length > 0 ? await this.tunnels.withStates(all) : [];
    // Lines are deleted some days after they have expired.
    const states = lines.map((own) => (own.length > 0 ? stateOfInvitation(own, this.clock.now()) : 'expired'));
    return {
      invitationState: states.includes('open') ? 'open' : (states.at(-1) ?? null),
      enrolled: withStates.map((tunnel) => ({ ...tunnel, via: tunnel.id })),
      unusedLines: countUnused(lines.flat(), this.clock.now()),
    };
  }
}
