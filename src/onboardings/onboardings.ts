import { Injectable, type OnModuleInit, Inject } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { Customers } from '../customers/customers.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import { isSameEndpoint, type SshEndpoint } from '../inventory/hosts/rules/ssh-endpoint.ts';
import { findFromEarlierAttempt, type Caller } from '../kernel/caller.ts';
import { requireMatch } from '../kernel/expected-version.ts';
import { conflict } from '../kernel/refusal.ts';
import { Clock, DAY_MS, plus } from '../kernel/time.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import { ChooseDefaults, placesOf } from './choose-defaults.ts';
import type { Given, Onboarding } from './onboarding.entity.ts';
import type { FurtherLines, NewOnboarding, OnboardingInput } from './onboardings.schema.ts';
import { OnboardingsStore } from './onboardings.store.ts';
import { ReadOnboarding, type OnboardingState } from './read-onboarding.ts';
import { isOver } from './rules/stage.ts';
import { WaitingClusters } from './waiting/waiting-clusters.ts';
import { valuesOf } from '../audit/rules/values.ts';
import { isTrusted } from '../kernel/clock-change.ts';
import { Loops } from '../platform/clock/loops.ts';
import { Invitations, type RevocationReason } from '../inventory/tunnels/invitations.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { Secret } from '../platform/crypto/secret.ts';

/** With the lines for its nodes, which are not stored. */
interface WithLines {
  readonly id: string;
  readonly lines: readonly Secret[];
}

type Subject = Pick<Onboarding, 'customerId' | 'arbiterId' | 'clusterId'>;

/** Repeated calls must not let the list grow without end. */
const MAX_HOST_KEYS = 200;
const RETENTION_MS = 30 * DAY_MS;

/** The entries of onboardings. Nothing here contacts a host. */
@Injectable()
export class Onboardings implements OnModuleInit {
  constructor(
    private readonly database: Database,
    private readonly store: OnboardingsStore,
    private readonly read: ReadOnboarding,
    private readonly defaults: ChooseDefaults,
    private readonly invitations: Invitations,
    private readonly waiting: WaitingClusters,
    private readonly clusters: ClustersStore,
    private readonly customers: Customers,
    private readonly audit: AuditStore,
    @Inject(CONFIG) private readonly config: Config,
    private readonly clock: Clock,
    loops: Loops,
  ) {
    loops.add('prune-onboardings', () => this.prune());
  }

  onModuleInit(): void {
    this.customers.beforeDelete((tx, _actor, customerId) => this.store.delete(tx, { customerId }));
  }

  /** A request for the same first node or the same cluster as an earlier onboarding goes to that one, unless the vote that it gave is gone. */
  async create(caller: Caller, request: NewOnboarding): Promise<WithLines> {
    const before = await findFromEarlierAttempt(caller, (scope, id) => this.store.find(this.database.read, scope, id));
    if (before) return { id: before.id, lines: [] };
    const { asked, waitingName } = await this.waiting.resolve(caller.scope, request);
    if (asked.invitation && !this.config.tunnels) throw conflict('tunnels_off');
    const subject = await this.subjectOf(caller, asked);
    const nodes = placesOf(asked.nodes);
    const earlier = await this.findEarlier(caller, subject, nodes);
    const unfinished = earlier.find(({ stage }) => !isOver(stage))?.onboarding;
    const done = earlier.find(
      ({ cluster }) => cluster?.state === 'onboarded' && !(asked.restricted && cluster.restriction === null),
    );
    if (done && !unfinished) return { id: done.onboarding.id, lines: [] };
    const credentialId = asked.nodes ? await this.defaults.credentialId(caller, subject.customerId, asked) : null;
    if (unfinished) {
      const edit = (given: Given): Given => ({
        ...withInput(given, asked),
        credentialId: credentialId ?? given.credentialId,
        restricted: asked.restricted ?? given.restricted,
        waitingName: waitingName ?? given.waitingName,
      });
      await this.change(caller, unfinished.id, edit, subject.arbiterId);
      return { id: unfinished.id, lines: [] };
    }
    const invitation =
      asked.invitation &&
      (await this.invitations.create(caller, { ...asked.invitation, customerId: subject.customerId }));
    const lines = invitation?.lines ?? [];
    const onboarding: Onboarding = {
      id: caller.newResourceId ?? randomUUIDv7(),
      ...subject,
      byCustomer: caller.scope.kind === 'customer',
      jobId: randomUUIDv7(),
      given: {
        nodes,
        credentialId,
        hostKeys: asked.hostKeys ?? [],
        invitationIds: invitation ? [invitation.id] : [],
        invitedNodes: lines.length,
        restricted: asked.restricted ?? false,
        waitingName,
        options: asked.options ?? {},
      },
      progress: { stage: invitation ? 'calling-in' : 'ready', findings: [] },
      version: 1,
      createdAt: this.clock.now(),
    };
    await this.database.write(async (tx) => {
      await this.store.insert(tx, onboarding);
      await this.record(tx, caller, 'created', onboarding);
    });
    return { id: onboarding.id, lines };
  }

  /** @throws a refusal: 409 for nodes, if they are invited */
  async addInput(caller: Caller, id: string, input: OnboardingInput): Promise<void> {
    const edit = (given: Given): Given => {
      if (input.nodes && given.nodes.length === 0) throw conflict('wrong_stage', { reason: 'no-addresses' });
      return withInput(given, input);
    };
    const arbiterId = input.arbiterId && (await this.defaults.arbiterId(caller, null, input.arbiterId));
    await this.change(caller, id, edit, arbiterId);
  }

  /** New lines for the nodes that are missing. */
  async invite(caller: Caller, id: string, { proxy, revokeEarlier }: FurtherLines): Promise<WithLines> {
    const { onboarding, missingNodes: nodes } = await this.read.withId(caller.scope, id);
    if (nodes === 0) throw conflict('wrong_stage', { reason: 'none-missing' });
    const invitation = await this.invitations.create(caller, { customerId: onboarding.customerId, nodes, proxy });
    await this.change(caller, id, (given) => ({ ...given, invitationIds: [...given.invitationIds, invitation.id] }));
    if (revokeEarlier) await this.database.write((tx) => this.revokeInvitations(tx, caller, onboarding, 'replaced'));
    return { id, lines: invitation.lines };
  }

  async delete(caller: Caller, id: string, ifMatch: string | undefined): Promise<void> {
    await this.database.write(async (tx) => {
      const onboarding = await this.store.hold(tx, caller.scope, id);
      requireMatch(ifMatch, onboarding.version);
      await this.store.delete(tx, { id });
      await this.record(tx, caller, 'deleted', onboarding);
      await this.revokeInvitations(tx, caller, onboarding, 'onboarding deleted');
    });
  }

  private async revokeInvitations(tx: Transaction, { actor }: Caller, { given }: Onboarding, reason: RevocationReason) {
    for (const invitationId of given.invitationIds)
      await this.invitations.revokeLines(tx, actor, { invitationId }, reason);
  }

  /** Deletes old onboardings, unless their job is under way. What they have done is in the audit log. */
  private async prune(): Promise<void> {
    if (!isTrusted(this.clock)) return;
    const before = plus(this.clock.now(), -RETENTION_MS);
    for (const onboarding of await this.store.createdBefore(this.database.read, before)) {
      const { stage } = await this.read.of(onboarding);
      if (stage === 'preparing' || stage === 'running') continue;
      await this.database.write((tx) => this.store.delete(tx, { id: onboarding.id }));
    }
  }

  /** The customer is added last, so that a request that is refused leaves none behind. */
  private async subjectOf(caller: Caller, asked: NewOnboarding): Promise<Subject> {
    if (asked.clusterId !== undefined) {
      const cluster = await this.clusters.require(this.database.read, caller.scope, asked.clusterId);
      return { customerId: cluster.customerId, arbiterId: cluster.arbiterId, clusterId: cluster.id };
    }
    const knownId = await this.defaults.customerId(caller, asked);
    const arbiterId = await this.defaults.arbiterId(caller, knownId, asked.arbiterId);
    const customerId = knownId ?? (await this.customers.findOrAdd(caller, asked.customer ?? ''));
    return { customerId, arbiterId, clusterId: null };
  }

  /** Newest first. */
  private async findEarlier(
    caller: Caller,
    { customerId, clusterId: namedId }: Subject,
    places: readonly SshEndpoint[],
  ): Promise<OnboardingState[]> {
    const [first] = places;
    const clusterId = namedId ?? (await this.defaults.clusterAt(caller, customerId, places.slice(0, 1)))?.id;
    const isSame = ({ given: { nodes }, ...other }: Onboarding): boolean =>
      other.clusterId === null
        ? first !== undefined && nodes.some((node) => isSameEndpoint(node, first))
        : other.clusterId === clusterId;
    const all = await this.store.createdIn(this.database.read, caller.scope, customerId);
    return Array.fromAsync(all.filter(isSame), (onboarding) => this.read.of(onboarding));
  }

  /** Whatever was planned with the earlier input is discarded. */
  private async change(
    caller: Caller,
    id: string,
    edit: (given: Given) => Given,
    newArbiterId?: string,
  ): Promise<void> {
    await this.database.write(async (tx) => {
      const before = await this.store.hold(tx, caller.scope, id);
      const given = edit(before.given);
      const arbiterId = before.clusterId === null ? (newArbiterId ?? before.arbiterId) : before.arbiterId;
      if (arbiterId === before.arbiterId && JSON.stringify(given) === JSON.stringify(before.given)) return;
      const { stage, found } = before.progress;
      const progress = stage === 'calling-in' ? before.progress : { stage: 'ready' as const, findings: [], found };
      await this.store.update(tx, before, { given, arbiterId, progress, version: before.version + 1 });
      await this.record(tx, caller, 'changed', { ...before, given, arbiterId }, before);
    });
  }

  private async record(
    tx: Transaction,
    { actor }: Caller,
    what: 'created' | 'changed' | 'deleted',
    onboarding: Onboarding,
    before?: Onboarding,
  ): Promise<void> {
    const { id, customerId, given } = onboarding;
    const [was, is] = [before ? askedIn(before) : null, askedIn(onboarding)];
    const values = what === 'deleted' ? valuesOf(is, null) : valuesOf(was, is);
    const data = { onboardingId: id, nodes: given.nodes.map(({ address }) => address), fingerprints: given.hostKeys };
    await this.audit.record(tx, actor, customerId, { kind: `onboarding.${what}`, data, values });
  }
}

const withInput = (given: Given, { nodes, hostKeys = [], options = given.options }: OnboardingInput): Given => ({
  ...given,
  nodes: nodes ? placesOf(nodes) : given.nodes,
  hostKeys: [...new Set([...given.hostKeys, ...hostKeys])].slice(-MAX_HOST_KEYS),
  options,
});

/** The options are not validated until the job is planned, and the log can never be erased. No valid option is text. */
const askedIn = ({ arbiterId, clusterId, given }: Onboarding): object => {
  const options = Object.entries(given.options).filter(([, value]) => ['boolean', 'number'].includes(typeof value));
  return { arbiterId, clusterId, ...given, options: Object.fromEntries(options) };
};
