import { Injectable } from '@nestjs/common';
import { In } from 'typeorm';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import type { CampaignPace } from './rules/campaign.ts';
import { hasRoom, type InFlight } from './rules/pace.ts';
import { Job } from '../changes/engine/records/job.entity.ts';
import type { JobKindName } from '../changes/engine/records/job-requests.schema.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { CampaignMember } from './campaign.entity.ts';

const CHANGING_CERTIFICATES: readonly JobKindName[] = ['rotate', 'trust-ca', 'distrust-ca'];

/** A place taken for a job that is still being planned, or that is of another kind. */
export interface Claim extends InFlight {
  readonly jobId: string | null;
}
type Claims = (session: Session) => Promise<readonly Claim[]>;

const ofCampaigns: Claims = (session) =>
  session.manager.find(CampaignMember, {
    select: { id: true, jobId: true, customerId: true, arbiterId: true },
    where: { state: 'under-way' },
  });

/** Counts the certificate changes under way. Campaigns and automatic renewal share one limit. */
@Injectable()
export class FlightsStore {
  private readonly claims: Claims[] = [ofCampaigns];

  constructor(private readonly arbiters: ArbitersStore) {}

  /** Registers another source of claims. */
  countAlso(claims: Claims): void {
    this.claims.push(claims);
  }

  /** All changes under way, whoever requested them. Frozen jobs wait for a person and do not count. */
  async inFlight(session: Session): Promise<InFlight[]> {
    const claimed = (await Promise.all(this.claims.map((claims) => claims(session)))).flat();
    const onRecord = await session.manager.find(Job, {
      select: { id: true },
      where: { id: In(claimed.flatMap(({ jobId }) => jobId ?? [])), kind: In([...CHANGING_CERTIFICATES]) },
    });
    const planned = new Set(onRecord.map(({ id }) => id));
    const jobs = await session.manager.find(Job, {
      select: { id: true, customerId: true, arbiterId: true },
      where: { kind: In([...CHANGING_CERTIFICATES]), state: In(['queued', 'running']) },
    });
    return [...jobs, ...claimed.filter(({ jobId }) => !planned.has(jobId ?? ''))];
  }

  /** Whether one more change may begin. Until the transaction ends, no other can begin on the same arbiter. */
  async holdRoom(
    tx: Transaction,
    change: InFlight,
    pace: Pick<CampaignPace, 'perArbiter' | 'perCustomer'>,
  ): Promise<boolean> {
    await this.arbiters.hold(tx, change.arbiterId);
    return hasRoom(change, pace, await this.inFlight(tx));
  }
}
