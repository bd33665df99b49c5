import { Injectable } from '@nestjs/common';
import { ProofsStore } from '../changes/engine/proofs/proofs.store.ts';
import { TEST_KINDS } from '../changes/rules/jobs/proof.ts';
import type { Actor } from '../kernel/actor.ts';
import { chunksOf } from '../kernel/chunks.ts';
import { withoutMapping } from '../kernel/ip-address.ts';
import { MINUTE_MS, plus, type Period } from '../kernel/time.ts';
import { KnownActors } from './known-actors.ts';
import type { ReportQuestion } from './report-source.ts';
import { ReportSourcesStore, type JobHead } from './report-sources.store.ts';
import type { Body } from './rules/document.ts';
import type { JobInReport } from './rules/kinds/jobs.ts';
import { proofsLine } from './rules/words/proofs.ts';
import { ROWS_PER_QUERY } from './walk-rows.store.ts';

export interface JobOnRecord extends JobInReport {
  readonly id: string;
}

/** The jobs of a period, with who requested and who approved them. */
@Injectable()
export class JobsOnRecord {
  constructor(
    private readonly sources: ReportSourcesStore,
    private readonly known: KnownActors,
    private readonly proofs: ProofsStore,
  ) {}

  async of(question: ReportQuestion, kinds?: readonly string[]): Promise<JobOnRecord[]> {
    const { names, pace } = question;
    const heads: JobHead[] = [];
    for await (const head of this.sources.jobs(question, kinds)) {
      pace.take(1);
      heads.push(head);
    }
    const requesters = await this.requesters(question, new Set(heads.map(({ id }) => id)));
    const approvers = await this.approvers(question, heads, requesters);
    const nameOf = await this.known.namesOf(question, [...requesters.values(), ...approvers.values()]);
    return heads.map((head): JobOnRecord => {
      const actor = requesters.get(head.id);
      const approver = approvers.get(head.id);
      return {
        ...head,
        at: head.createdAt,
        about: names.subject(head),
        customer: names.customer(head.customerId),
        askedBy: nameOf(actor),
        address: actor?.kind === 'token' ? withoutMapping(actor.remoteAddress) : null,
        approvedBy: approver ? nameOf(approver) : null,
        finding: head.state === 'done' ? null : (head.finding?.code ?? null),
      };
    });
  }

  /** Adds one line for the proofs of each arbiter. They belong to no customer. */
  async withProofs({ session, scope, frame, names, pace }: ReportQuestion, body: Body): Promise<Body> {
    if (scope.kind === 'customer') return body;
    const lines: string[] = [];
    for await (const arbiterId of this.proofs.arbiterIds(session))
      for (const kind of TEST_KINDS) {
        await pace.between();
        const summary = await this.proofs.summary(session, arbiterId, kind, frame.period);
        if (summary.total > 0) lines.push(proofsLine(names.arbiter(arbiterId), kind, summary, frame.language));
      }
    return { ...body, notes: [...lines, ...body.notes] };
  }

  /** An approval has the same id as the job or campaign that it allowed. */
  private async approvers(
    { session, pace }: ReportQuestion,
    heads: readonly JobHead[],
    requesters: ReadonlyMap<string, Actor>,
  ): Promise<ReadonlyMap<string, Actor>> {
    const approvers = new Map<string, Actor>();
    for (const some of chunksOf(heads, ROWS_PER_QUERY)) {
      await pace.between();
      const approvalIds = new Map(some.map(({ id }) => [id, requesters.get(id)?.campaignId ?? id]));
      const approved = await this.sources.approvers(session, [...new Set(approvalIds.values())]);
      for (const [jobId, id] of approvalIds) {
        const approver = approved.get(id);
        if (approver) approvers.set(jobId, approver);
      }
    }
    return approvers;
  }

  /** From the audit log. The event of a job is in the same transaction, but its time can differ slightly. */
  private async requesters(question: ReportQuestion, jobIds: ReadonlySet<string>): Promise<Map<string, Actor>> {
    const requesters = new Map<string, Actor>();
    const period = around(question.frame.period);
    for await (const { actor, data } of this.sources.events(question, ['job.requested'], period))
      if (typeof data['jobId'] === 'string' && jobIds.has(data['jobId'])) requesters.set(data['jobId'], actor);
    return requesters;
  }
}

/** Records that belong to a job can be slightly older or newer than the job itself. */
export const around = ({ from, to }: Period): Period => ({ from: plus(from, -MINUTE_MS), to: plus(to, MINUTE_MS) });
