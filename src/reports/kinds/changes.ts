import { Injectable } from '@nestjs/common';
import type { AuditEventRow } from '../../audit/audit-event.entity.ts';
import { FIRST_ADMIN_TOKEN } from '../../kernel/bearer.ts';
import { WITHHELD } from '../../kernel/own-words.ts';
import type { Body } from '../rules/document.ts';
import { changesBody, LEFT_OUT_KINDS, type ChangeInReport } from '../rules/kinds/changes.ts';
import { JobsOnRecord } from '../jobs-on-record.ts';
import { KnownActors } from '../known-actors.ts';
import type { ReportQuestion, ReportSource, Names } from '../report-source.ts';
import { ReportSourcesStore } from '../report-sources.store.ts';
import { eventFor } from '../../audit/rules/withheld.ts';
import { withoutMapping } from '../../kernel/ip-address.ts';
import { detailsOf } from '../../audit/rules/details.ts';

@Injectable()
export class ChangesSource implements ReportSource {
  constructor(
    private readonly sources: ReportSourcesStore,
    private readonly jobs: JobsOnRecord,
    private readonly actors: KnownActors,
  ) {}

  async gather(question: ReportQuestion): Promise<Body> {
    const { names, frame, words, pace } = question;
    const jobs = await this.jobs.of(question);
    const events: AuditEventRow[] = [];
    for await (const event of this.sources.changes(question, LEFT_OUT_KINDS)) {
      pace.take(1);
      events.push(eventFor(question.scope, event));
    }
    const actors = events.map(({ actor }) => actor);
    const nameOf = await this.actors.namesOf(question, actors);
    const jobsById = new Map(jobs.map((job) => [job.id, job]));
    const translated = (text: string): string => text.replace(WITHHELD, words.changes.withheld);
    const configuration = events.map(({ at, kind, customerId, actor, data }): ChangeInReport => {
      const job = jobsById.get(actor.kind === 'job' ? actor.jobId : String(data['jobId']));
      const askedBy = actor.kind === 'job' && job ? [{ field: 'askedBy', text: job.askedBy }] : [];
      const about = isAboutFirstToken(data) ? words.access.firstAdminToken : aboutOf(data, names);
      return {
        at,
        kind,
        about: translated(about) || (job?.about ?? ''),
        values: [...detailsOf(kind, data), ...askedBy]
          .map(({ field, text }) => `${field}: ${translated(text ?? words.changes.changed)}`)
          .join('; '),
        customer: names.customer(customerId),
        by: nameOf(actor),
        tokenId: actor.kind === 'token' ? actor.tokenId : null,
        address: actor.kind === 'token' ? withoutMapping(actor.remoteAddress) : null,
      };
    });
    return this.jobs.withProofs(question, changesBody({ jobs, configuration }, frame, words));
  }
}

const isAboutFirstToken = (data: AuditEventRow['data']): boolean =>
  'tokenId' in data && data['name'] === FIRST_ADMIN_TOKEN;

/** Fields of audit events that name what was changed, best first. */
const NAMING = ['name', 'address', 'rule', 'certificates', 'subject', 'reportKind', 'campaignKind', 'reason'];

const aboutOf = (data: AuditEventRow['data'], names: Names): string => {
  const { clusterId, arbiterId, cron } = data;
  const text = NAMING.map((key) => data[key]).find((value) => typeof value === 'string' && value !== '');
  const arbiter = typeof arbiterId === 'string' ? names.arbiter(arbiterId) : '';
  const thing = typeof clusterId === 'string' ? names.cluster(clusterId) : arbiter;
  const name = typeof text === 'string' ? text : typeof cron === 'string' ? cron : '';
  return [thing, name].filter((part, index, all) => part !== '' && all.indexOf(part) === index).join(': ');
};
