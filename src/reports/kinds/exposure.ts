import { Injectable } from '@nestjs/common';
import { PredictGuests } from '../../guests/predict-guests.ts';
import { titleOf } from '../../guests/rules/evidence/evidence.ts';
import { ClustersStore } from '../../inventory/clusters/clusters.store.ts';
import { FindExposed } from '../exposure/find-exposed.ts';
import { FindGuestExposure } from '../exposure/find-guest-exposure.ts';
import type { ReportQuestion, ReportSource } from '../report-source.ts';
import type { Body } from '../rules/document.ts';
import { exposureBody, type ExposedInReport } from '../rules/kinds/exposure.ts';
import { isOnlyGuestsIssue, type GuestsInReport, type UnprotectedGuest } from '../rules/kinds/guests.ts';

@Injectable()
export class ExposureSource implements ReportSource {
  constructor(
    private readonly exposed: FindExposed,
    private readonly guestExposure: FindGuestExposure,
    private readonly clusters: ClustersStore,
    private readonly predict: PredictGuests,
  ) {}

  async gather(question: ReportQuestion): Promise<Body> {
    const [clusters, guests] = [await this.read(question), await this.readGuests(question)];
    const unprotected: UnprotectedGuest[] = [];
    for (const one of guests.filter(isOnlyGuestsIssue)) unprotected.push(...(await this.unprotectedIn(one, question)));
    return exposureBody({ clusters, guests, unprotected }, question.frame, question.words);
  }

  async read({ scope, names, pace }: ReportQuestion): Promise<ExposedInReport[]> {
    const clusters = await this.exposed.run(scope);
    pace.take(clusters.length);
    return clusters.map(({ clusterId, customerId, arbiterId, ...verdict }) => ({
      ...verdict,
      cluster: names.cluster(clusterId),
      customer: names.customer(customerId),
      arbiter: names.arbiter(arbiterId),
    }));
  }

  async readGuests({ scope, names }: ReportQuestion): Promise<GuestsInReport[]> {
    return (await this.guestExposure.run(scope)).map(({ customerId, ...own }) => ({
      ...own,
      cluster: names.cluster(own.clusterId),
      customer: names.customer(customerId),
    }));
  }

  private async unprotectedIn(own: GuestsInReport, question: ReportQuestion): Promise<UnprotectedGuest[]> {
    const { session, scope, pace } = question;
    await pace.between();
    const cluster = await this.clusters.find(session, scope, own.clusterId);
    const { predictions = [], notNeeded = [] } = cluster ? await this.predict.afterAnyLoss(cluster) : {};
    const rows = predictions.flatMap(({ guest, outcome, reasons: [reason] }) =>
      reason && !notNeeded.includes(guest.id) ? [{ ...own, guest: titleOf(guest), outcome, reason: reason.code }] : [],
    );
    pace.take(rows.length);
    return rows;
  }
}
