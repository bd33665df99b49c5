import { Injectable } from '@nestjs/common';
import type { Alert } from '../../alerts/alert.entity.ts';
import { UseNames } from '../../changes/advice/use-names.ts';
import type { ConformanceRow } from '../../conformance/conformance.store.ts';
import { ServingQnetd, type CheckedQnetd } from '../../conformance/serving-qnetd.ts';
import { outcomeOf } from '../../conformance/rules/due.ts';
import { conformanceState } from '../../conformance/rules/judge.ts';
import type { Body } from '../rules/document.ts';
import { conformanceBody, type DeviationInReport, type SubjectInReport } from '../rules/kinds/conformance.ts';
import type { ReportQuestion, ReportSource, Names } from '../report-source.ts';
import { ReportSourcesStore, type ClusterHead } from '../report-sources.store.ts';

@Injectable()
export class ConformanceSource implements ReportSource {
  constructor(
    private readonly sources: ReportSourcesStore,
    private readonly serving: ServingQnetd,
    private readonly useNames: UseNames,
  ) {}

  async gather(question: ReportQuestion): Promise<Body> {
    const { names, frame, words, pace } = question;
    const subjects: SubjectInReport[] = [];
    for await (const subject of this.subjects(question)) {
      // One row for the subject, and one for each check that is listed separately.
      pace.take(1 + subject.checks.filter(({ result }) => result !== 'met').length);
      subjects.push(await this.withNamesInFixes(question, subject));
    }
    const deviations: DeviationInReport[] = [];
    for await (const alert of this.sources.deviations(question)) {
      pace.take(1);
      deviations.push(deviation(alert, names));
    }
    return conformanceBody({ subjects, deviations }, frame, words);
  }

  private async withNamesInFixes(
    { session, scope }: ReportQuestion,
    subject: SubjectInReport,
  ): Promise<SubjectInReport> {
    const fixes = subject.checks.flatMap(({ mend }) => mend ?? []);
    const named = await this.useNames.inCommands(session, scope, fixes);
    return { ...subject, checks: subject.checks.map((check) => ({ ...check, mend: check.mend && named(check.mend) })) };
  }

  /**
   * Onboarded clusters, checked or not, and checked arbiters. Customers have no arbiters, so their reports instead include the relevant
   * results of each qnetd that serves their clusters.
   */
  private async *subjects(question: ReportQuestion): AsyncGenerator<SubjectInReport> {
    const { session, scope, names, pace } = question;
    const checked = new Set<string>();
    for await (const row of this.sources.conformance(question)) {
      checked.add(row.subjectId);
      yield subjectOf(row, names);
    }
    for await (const { id, state, customerId } of pace.walk<ClusterHead>((last) =>
      this.sources.clusters(session, scope, last?.id ?? ''),
    ))
      if (state === 'onboarded' && !checked.has(id)) yield unchecked(id, customerId, names);
    if (scope.kind === 'customer') for (const qnetd of await this.serving.all(session, scope)) yield qnetdOf(qnetd);
  }
}

const checksOf = (checks: ConformanceRow['checks']): SubjectInReport['checks'] =>
  checks.map((check) => ({
    code: check.code,
    host: check.subject,
    result: outcomeOf(check),
    since: check.since,
    mend: check.mend,
  }));

const qnetdOf = ({ name, checkedAt, checks }: CheckedQnetd): SubjectInReport => ({
  about: name,
  customer: '',
  kind: 'arbiter',
  state: conformanceState(checks),
  checkedAt,
  checks: checksOf(checks),
});

const subjectOf = (row: ConformanceRow, names: Names): SubjectInReport => ({
  about: row.kind === 'cluster' ? names.cluster(row.subjectId) : names.arbiter(row.subjectId),
  customer: names.customer(row.customerId),
  kind: row.kind,
  state: row.state,
  checkedAt: row.checkedAt,
  checks: checksOf(row.checks),
});

const unchecked = (id: string, customerId: string, names: Names): SubjectInReport => ({
  about: names.cluster(id),
  customer: names.customer(customerId),
  kind: 'cluster',
  state: 'unknown',
  checkedAt: null,
  checks: [],
});

const deviation = (alert: Alert, names: Names): DeviationInReport => ({
  about: alert.subjectKind === 'cluster' ? names.cluster(alert.subjectId) : names.arbiter(alert.subjectId),
  customer: names.customer(alert.customerId),
  from: alert.since,
  to: alert.clearedAt ?? alert.resolvedAt,
  codes: [...new Set(alert.findings.map(({ code }) => code))],
});
