import { Injectable } from '@nestjs/common';
import { JobsStore } from '../../changes/engine/records/jobs.store.ts';
import { nameWithSubject, type TokenActor } from '../../kernel/actor.ts';
import type { Body } from '../rules/document.ts';
import { accessBody, type SessionInReport, type TokenInReport } from '../rules/kinds/access.ts';
import { sessionsIn } from '../rules/sessions.ts';
import { around, JobsOnRecord } from '../jobs-on-record.ts';
import { isPerson, KnownActors, nameOf } from '../known-actors.ts';
import type { ReportQuestion, ReportSource } from '../report-source.ts';
import { ReportSourcesStore } from '../report-sources.store.ts';

interface Activity {
  readonly actor: TokenActor;
  actions: number;
  readonly addresses: Set<string>;
}

@Injectable()
export class AccessSource implements ReportSource {
  constructor(
    private readonly sources: ReportSourcesStore,
    private readonly jobs: JobsOnRecord,
    private readonly actors: KnownActors,
    private readonly commands: JobsStore,
  ) {}

  async gather(question: ReportQuestion): Promise<Body> {
    const jobs = await this.jobs.of(question);
    const activities = await this.activities(question);
    const tokens = [...(await this.tokens(question, activities)), ...peopleIn(activities)];
    question.pace.take(tokens.length);
    const sessions = await this.sessions(question);
    return this.jobs.withProofs(question, accessBody({ tokens, jobs, sessions }, question.frame, question.words));
  }

  /** Tokens that were valid or used in the period, including ones that have been deleted since. */
  private async tokens(question: ReportQuestion, activities: ReadonlyMap<string, Activity>): Promise<TokenInReport[]> {
    const { names, frame, words } = question;
    const { from, to } = frame.period;
    const acting = [...activities.values()].flatMap(({ actor }) => (isPerson(actor) ? [] : actor.tokenId));
    const tokens = await this.actors.tokens(question, [...acting, ...(await this.revokedSince(question))]);
    return tokens
      .filter(
        ({ id, createdAt, expiresAt }) =>
          activities.has(id) || (createdAt < to && (expiresAt === null || expiresAt > from)),
      )
      .map((token) => ({
        name: nameOf(token, words),
        scopes: token.scopes,
        expiresAt: token.expiresAt,
        lastUsedAt: token.lastUsedAt,
        owner: token.customerId === null ? null : names.customer(token.customerId),
        ...doneBy(activities.get(token.id)),
      }));
  }

  private async revokedSince(question: ReportQuestion): Promise<string[]> {
    const since = { from: question.frame.period.from, to: question.frame.madeAt };
    const ids: string[] = [];
    for await (const { data } of this.sources.events(question, ['token.revoked'], since))
      ids.push(String(data['tokenId']));
    return ids;
  }

  private async activities(question: ReportQuestion): Promise<ReadonlyMap<string, Activity>> {
    const activities = new Map<string, Activity>();
    for await (const { actor } of this.sources.events(question, 'of tokens')) {
      if (actor.kind !== 'token') continue;
      const activity = activities.get(actor.tokenId) ?? { actor, actions: 0, addresses: new Set() };
      activity.actions += 1;
      activity.addresses.add(actor.remoteAddress);
      activities.set(actor.tokenId, activity);
    }
    return activities;
  }

  /** Includes jobs that were requested before the period. */
  private async sessions(question: ReportQuestion): Promise<SessionInReport[]> {
    const { session, names, frame, pace } = question;
    const sessions: SessionInReport[] = [];
    for await (const job of this.sources.jobsUnderWay(question, around(frame.period)))
      for (const one of sessionsIn(await this.commands.evidenceOf(session, job.id), frame.period)) {
        pace.take(1);
        sessions.push({ ...one, kind: job.kind, about: names.subject(job) });
      }
    return sessions;
  }
}

const doneBy = (activity: Activity | undefined): Pick<TokenInReport, 'actions' | 'addresses'> => ({
  actions: activity?.actions ?? 0,
  addresses: [...(activity?.addresses ?? [])].toSorted(),
});

const peopleIn = (activities: ReadonlyMap<string, Activity>): TokenInReport[] =>
  [...activities.values()].flatMap((activity) =>
    isPerson(activity.actor)
      ? {
          name: nameWithSubject(activity.actor.subject, activity.actor.userName),
          owner: activity.actor.issuer,
          scopes: [],
          expiresAt: null,
          lastUsedAt: null,
          ...doneBy(activity),
        }
      : [],
  );
