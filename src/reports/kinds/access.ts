import { Inject, Injectable } from '@nestjs/common';
import { JobsStore } from '../../changes/engine/records/jobs.store.ts';
import { nameWithSubject, type TokenActor } from '../../kernel/actor.ts';
import { FIRST_ADMIN_TOKEN } from '../../kernel/bearer.ts';
import { withoutMapping } from '../../kernel/ip-address.ts';
import { covers } from '../../kernel/scope.ts';
import { instant, parseInstant, plus, type Instant } from '../../kernel/time.ts';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import { around, JobsOnRecord } from '../jobs-on-record.ts';
import { isPerson, nameOf, KnownActors } from '../known-actors.ts';
import { ProviderSourcesStore } from '../provider-sources.store.ts';
import type { ReportQuestion, ReportSource } from '../report-source.ts';
import { ReportSourcesStore } from '../report-sources.store.ts';
import type { Body } from '../rules/document.ts';
import { GRANT_EVENTS, Grants, type Grant, type GrantEvent } from '../rules/grants.ts';
import {
  accessBody,
  sessionsIn,
  type GrantInReport,
  type SessionInReport,
  type TokenInReport,
} from '../rules/kinds/access.ts';
import { byTime } from '../rules/kinds/jobs.ts';
import { Refusals } from '../rules/kinds/refusals.ts';

interface Activity {
  readonly actor: TokenActor;
  actions: number;
  lastAt: Instant;
  readonly addresses: Set<string>;
}

@Injectable()
export class AccessSource implements ReportSource {
  constructor(
    private readonly sources: ReportSourcesStore,
    private readonly jobs: JobsOnRecord,
    private readonly actors: KnownActors,
    private readonly commands: JobsStore,
    private readonly access: ProviderSourcesStore,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  async gather(question: ReportQuestion): Promise<Body> {
    const jobs = await this.jobs.of(question);
    const activities = await this.activities(question);
    const tokens = [...(await this.tokens(question, activities)), ...peopleIn(activities)];
    const sessions = await this.sessions(question);
    const grants = [...this.groups(question), ...(await this.grants(question, sessions))];
    question.pace.take(tokens.length + grants.length);
    const data = { tokens, grants, refusals: await this.refusals(question), jobs, sessions };
    return this.jobs.withProofs(question, accessBody(data, question.frame, question.words));
  }

  /** Tokens that were valid or used in the period, including ones that have been deleted since. */
  private async tokens(question: ReportQuestion, activities: ReadonlyMap<string, Activity>): Promise<TokenInReport[]> {
    const { names, frame, words } = question;
    const { from, to } = frame.period;
    const acting = [...activities.values()].flatMap(({ actor }) => (isPerson(actor) ? [] : actor.tokenId));
    const revoked = await this.revokedSince(question);
    const ofProvider = await this.access.providersTokenIds(question);
    const tokens = await this.actors.tokens(question, [...acting, ...ofProvider, ...revoked.keys()]);
    return tokens
      .filter(
        ({ id, createdAt, expiresAt }) =>
          activities.has(id) || (createdAt < to && (expiresAt === null || expiresAt > from)),
      )
      .map((token) => ({
        id: token.id,
        name: nameOf(token, words),
        scopes: token.scopes,
        createdAt: token.createdAt,
        expiresAt: token.expiresAt,
        revokedAt: revoked.get(token.id)?.revokedAt ?? null,
        // The stored time of a token's last use is not updated at every request.
        lastUsedAt: latest(token.lastUsedAt, revoked.get(token.id)?.lastUsedAt, activities.get(token.id)?.lastAt),
        owner: token.customerId === null ? null : names.customer(token.customerId),
        ...doneBy(activities.get(token.id)),
      }));
  }

  /** By the id of the token. */
  private async revokedSince(question: ReportQuestion) {
    const since = { from: question.frame.period.from, to: plus(question.frame.madeAt, 1) };
    const revoked = new Map<string, Pick<TokenInReport, 'revokedAt' | 'lastUsedAt'>>();
    for await (const { at, data } of this.access.events(question, 'token.revoked', since))
      revoked.set(data.tokenId, { revokedAt: at, lastUsedAt: parseInstant(data.lastUsedAt ?? '') });
    return revoked;
  }

  private groups({ scope, names }: ReportQuestion): GrantInReport[] {
    return (this.config.oidc?.mapping ?? [])
      .filter(({ customerId }) => customerId === null || covers(scope, customerId))
      .map(({ group: name, scopes, customerId }) => {
        const owner = customerId && names.customer(customerId);
        return { kind: 'group', name, rights: scopes.join(', '), owner, from: null, to: null, lastUsedAt: null };
      });
  }

  private async grants(question: ReportQuestion, sessions: readonly SessionInReport[]): Promise<GrantInReport[]> {
    const { scope, names, frame, words } = question;
    const events: (GrantEvent & { seq: number })[] = [];
    for (const kind of GRANT_EVENTS)
      for await (const event of this.access.events(question, kind, { from: instant(0), to: plus(frame.madeAt, 1) }))
        events.push(event);
    const grants = new Grants();
    for (const event of events.sort((a, b) => a.seq - b.seq)) grants.add(event, scope.kind === 'customer');
    for await (const { id, reportedAt } of this.access.agents(question)) grants.use('agent', id, reportedAt);
    const logins = new Map(sessions.toSorted(byTime).map(({ login, at }) => [login?.credential ?? '', at]));
    const inUse = scope.kind === 'all' ? null : await this.access.credentialsInUse(question, scope.customerId);
    // The provider's other keys and its jump hosts do not lead to this customer's hosts.
    const concerns = ({ kind, id, customerId, fingerprint = '' }: Grant): boolean =>
      inUse === null ||
      customerId !== null ||
      (kind === 'sshKey' ? inUse.has(id) || logins.has(fingerprint) : kind !== 'jumpHost');
    return grants.all
      .filter((one) => concerns(one) && one.from < frame.period.to && (one.to === null || one.to >= frame.period.from))
      .map(({ kind, name, nodeId, fingerprint = '', user = '', customerId, from, to, lastUsedAt }) => ({
        kind,
        name: `${names.host(nodeId ?? null) || name} ${fingerprint}`.trim(),
        rights: kind === 'sshKey' ? words.access.logsInAs(user) : words.access.rights[kind],
        owner: customerId && names.customer(customerId),
        from,
        to,
        lastUsedAt: kind === 'sshKey' ? (logins.get(fingerprint) ?? null) : lastUsedAt,
      }));
  }

  private async refusals(question: ReportQuestion): Promise<Refusals> {
    const { scope, frame, words } = question;
    const refusals = new Refusals();
    for await (const { at, data } of this.access.events(question, 'request.refused', frame.period)) {
      const { route, code, tokenId } = data;
      const name = data.name === FIRST_ADMIN_TOKEN ? words.access.firstAdminToken : data.name;
      // A stranger may be a person of another customer.
      const isHidden = tokenId === null && scope.kind === 'customer';
      refusals.add({ route, code, name: isHidden ? null : name, address: isHidden ? null : data.address }, at);
    }
    for await (const { data } of this.access.events(question, 'request.refusals-counted', frame.period))
      refusals.count(data.count);
    return refusals;
  }

  private async activities(question: ReportQuestion): Promise<ReadonlyMap<string, Activity>> {
    const activities = new Map<string, Activity>();
    for await (const { actor, at } of this.sources.actionsOfTokens(question)) {
      if (actor.kind !== 'token') continue;
      const activity = activities.get(actor.tokenId) ?? { actor, actions: 0, lastAt: at, addresses: new Set() };
      activity.actions += 1;
      activity.lastAt = instant(Math.max(activity.lastAt, at));
      activity.addresses.add(withoutMapping(actor.remoteAddress));
      activities.set(actor.tokenId, activity);
    }
    return activities;
  }

  /** Includes jobs that were requested before the period. */
  private async sessions(question: ReportQuestion): Promise<SessionInReport[]> {
    const { session, names, frame, pace } = question;
    const sessions: SessionInReport[] = [];
    for await (const job of this.sources.jobsUnderWay(question, around(frame.period))) {
      await pace.between();
      for (const one of sessionsIn(await this.commands.evidenceOf(session, job.id), frame.period)) {
        pace.take(1);
        sessions.push({ ...one, kind: job.kind, about: names.subject(job) });
      }
    }
    return sessions;
  }
}

const latest = (...times: readonly (Instant | null | undefined)[]): Instant | null => {
  const known = times.filter((time) => typeof time === 'number');
  return known.length > 0 ? instant(Math.max(...known)) : null;
};

const doneBy = (activity: Activity | undefined): Pick<TokenInReport, 'actions' | 'addresses'> => ({
  actions: activity?.actions ?? 0,
  addresses: [...(activity?.addresses ?? [])].toSorted(),
});

const peopleIn = (activities: ReadonlyMap<string, Activity>): TokenInReport[] =>
  [...activities.values()].flatMap((activity) =>
    isPerson(activity.actor)
      ? {
          id: activity.actor.tokenId,
          name: nameWithSubject(activity.actor.subject, activity.actor.userName),
          owner: activity.actor.issuer,
          scopes: [],
          createdAt: null,
          expiresAt: null,
          revokedAt: null,
          lastUsedAt: activity.lastAt,
          ...doneBy(activity),
        }
      : [],
  );
