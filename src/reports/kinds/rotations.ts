import { Injectable } from '@nestjs/common';
import type { Certificate } from '../../certificates/certificate.entity.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { isWithin, MINUTE_MS, plus, type Instant } from '../../kernel/time.ts';
import type { Body } from '../rules/document.ts';
import { rotationsBody, ROTATING_KINDS, type IssuedInReport } from '../rules/kinds/rotations.ts';
import { JobsOnRecord } from '../jobs-on-record.ts';
import { ProviderSourcesStore, type AuthorityOfQnetd } from '../provider-sources.store.ts';
import type { Names, ReportQuestion, ReportSource } from '../report-source.ts';
import { ReportSourcesStore } from '../report-sources.store.ts';
import { authorityInReport } from './certificates.ts';

@Injectable()
export class RotationsSource implements ReportSource {
  constructor(
    private readonly sources: ReportSourcesStore,
    private readonly jobs: JobsOnRecord,
    private readonly qnetds: ProviderSourcesStore,
  ) {}

  async gather(question: ReportQuestion): Promise<Body> {
    const { frame, words } = question;
    const cas = await this.qnetds.authorities(question, frame.period);
    const jobs = await this.rotations(question);
    for await (const { id, createdAt } of this.qnetds.jobs(question, cas, ROTATING_KINDS)) {
      // Such a job is outside a customer's scope. Its reason is recorded before it is planned.
      const period = { from: plus(createdAt, -10 * MINUTE_MS), to: plus(createdAt, 1) };
      const near = await this.rotations({ ...question, scope: EVERYTHING, frame: { ...frame, period } });
      jobs.push(...near.filter((job) => job.id === id));
    }
    return rotationsBody({ jobs, issued: await this.issued(question, cas) }, frame, words);
  }

  private async rotations(question: ReportQuestion) {
    const jobs = await this.jobs.of(question, ROTATING_KINDS);
    const reasons = await this.reasons(question);
    return jobs.map((job) => ({ ...job, reason: reasons.get(job.id) ?? null }));
  }

  /** For rotations that the service started itself. */
  private async reasons(question: ReportQuestion): Promise<ReadonlyMap<string, string>> {
    const reasons = new Map<string, string>();
    for await (const { data } of this.sources.events(question, ['rotation.asked']))
      reasons.set(String(data['jobId']), String(data['reason']));
    return reasons;
  }

  private async issued(question: ReportQuestion, cas: readonly AuthorityOfQnetd[]): Promise<IssuedInReport[]> {
    const { names, frame, pace } = question;
    const isNew = ({ createdAt }: { createdAt: Instant }): boolean => isWithin(createdAt, frame.period);
    const servers = await this.qnetds.serverCertificates(question, cas);
    const issued = [
      ...cas.filter(isNew).map((ca) => ({ ...authorityInReport(ca, names), at: ca.createdAt })),
      ...servers.filter(isNew).map((one) => inReport(one, names)),
    ];
    for await (const one of this.sources.certificates(question)) {
      pace.take(1);
      issued.push(inReport(one, names));
    }
    return issued;
  }
}

const inReport = (one: Certificate, names: Names): IssuedInReport => ({
  at: one.createdAt,
  about: names.subject(one),
  host: names.host(one.nodeId) || names.arbiter(one.arbiterId),
  purpose: one.purpose,
  serial: one.serial,
  state: one.state,
  notAfter: one.notAfter,
});
