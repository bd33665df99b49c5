import { Injectable } from '@nestjs/common';
import type { Body } from '../rules/document.ts';
import { rotationsBody, ROTATING_KINDS, type IssuedInReport } from '../rules/kinds/rotations.ts';
import { JobsOnRecord } from '../jobs-on-record.ts';
import type { ReportQuestion, ReportSource } from '../report-source.ts';
import { ReportSourcesStore } from '../report-sources.store.ts';

@Injectable()
export class RotationsSource implements ReportSource {
  constructor(
    private readonly sources: ReportSourcesStore,
    private readonly jobs: JobsOnRecord,
  ) {}

  async gather(question: ReportQuestion): Promise<Body> {
    const jobs = await this.jobs.of(question, ROTATING_KINDS);
    const reasons = await this.reasons(question);
    const rotations = jobs.map((job) => ({ ...job, reason: reasons.get(job.id) ?? null }));
    const issued = await this.issued(question);
    return rotationsBody({ jobs: rotations, issued }, question.frame, question.words);
  }

  /** For rotations that the service started itself. */
  private async reasons(question: ReportQuestion): Promise<ReadonlyMap<string, string>> {
    const reasons = new Map<string, string>();
    for await (const { data } of this.sources.events(question, ['rotation.asked']))
      reasons.set(String(data['jobId']), String(data['reason']));
    return reasons;
  }

  private async issued(question: ReportQuestion): Promise<IssuedInReport[]> {
    const { names, pace } = question;
    const issued: IssuedInReport[] = [];
    for await (const one of this.sources.certificates(question)) {
      pace.take(1);
      issued.push({
        at: one.createdAt,
        about: names.subject(one),
        host: names.host(one.nodeId) || names.arbiter(one.arbiterId),
        purpose: one.purpose,
        serial: one.serial,
        state: one.state,
        notAfter: one.notAfter,
      });
    }
    return issued;
  }
}
