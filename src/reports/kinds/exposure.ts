import { Injectable } from '@nestjs/common';
import { PredictGuests, type GuestsAnswer } from '../../guests/predict-guests.ts';
import { titleOf, type Guest } from '../../guests/rules/evidence/evidence.ts';
import { ClustersStore } from '../../inventory/clusters/clusters.store.ts';
import { FindExposure } from '../exposure/find-exposure.ts';
import type { ReportQuestion, ReportSource } from '../report-source.ts';
import type { Body } from '../rules/document.ts';
import {
  exposureBody,
  isOnlyGuestsIssue,
  type ExposedInReport,
  type DownGuests,
  type GuestsInReport,
  type UnprotectedGuest,
} from '../rules/kinds/exposure.ts';

@Injectable()
export class ExposureSource implements ReportSource {
  constructor(
    private readonly exposure: FindExposure,
    private readonly clusters: ClustersStore,
    private readonly predict: PredictGuests,
  ) {}

  async gather(question: ReportQuestion): Promise<Body> {
    const [clusters, guests] = [await this.read(question), await this.readGuests(question)];
    const unprotected = await this.readUnprotected(guests.filter(isOnlyGuestsIssue), question);
    return exposureBody({ clusters, guests, unprotected }, question.frame, question.words);
  }

  async read({ scope, names, pace }: ReportQuestion): Promise<ExposedInReport[]> {
    const clusters = await this.exposure.clusters(scope);
    pace.take(clusters.length);
    return clusters.map(({ customerId, arbiterId, ...verdict }) => ({
      ...verdict,
      nodes: verdict.nodes.map((subject) => names.node(verdict.clusterId, subject)),
      cluster: names.cluster(verdict.clusterId),
      customer: names.customer(customerId),
      arbiter: names.arbiter(arbiterId),
    }));
  }

  async readGuests({ scope, names }: ReportQuestion): Promise<GuestsInReport[]> {
    return (await this.exposure.guests(scope)).map(({ customerId, ...own }) => ({
      ...own,
      cluster: names.cluster(own.clusterId),
      customer: names.customer(customerId),
    }));
  }

  async readUnprotected(clusters: readonly GuestsInReport[], question: ReportQuestion): Promise<UnprotectedGuest[]> {
    const rows: UnprotectedGuest[] = [];
    for (const own of clusters)
      for (const { guest, outcome, reasons } of (await this.guestsOf(own, question))?.predictions ?? [])
        if (reasons[0] && !own.notNeeded.includes(guest.id))
          rows.push({ ...own, ...named(guest), guest: titleOf(guest), outcome, reason: reasons[0].code });
    question.pace.take(rows.length);
    return rows;
  }

  async readDown(clusters: readonly GuestsInReport[], question: ReportQuestion): Promise<DownGuests[]> {
    const rows: DownGuests[] = [];
    for (const own of clusters) {
      if (own.followedSince === null) continue;
      const { recoveries = [] } = (await this.guestsOf(own, question)) ?? {};
      const guests = recoveries.filter(({ id, state }) => state === 'down' && !own.notNeeded.includes(id)).map(named);
      if (guests.length > 0) rows.push({ ...own, since: own.followedSince, guests });
    }
    return rows;
  }

  private async guestsOf(
    { clusterId }: GuestsInReport,
    { session, scope, pace }: ReportQuestion,
  ): Promise<GuestsAnswer | null> {
    await pace.between();
    const cluster = await this.clusters.find(session, scope, clusterId);
    return cluster && this.predict.afterAnyLoss(cluster);
  }
}

const named = (guest: Pick<Guest, 'type' | 'id' | 'name'>) => ({ id: guest.id, name: guest.name ?? titleOf(guest) });
