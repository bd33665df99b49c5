import { Injectable } from '@nestjs/common';
import { ApprovalsStore } from '../../../access/approvals/approvals.store.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { ClustersStore } from '../../../inventory/clusters/clusters.store.ts';
import type { Actor } from '../../../kernel/actor.ts';
import type { Caller } from '../../../kernel/caller.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { sha256 } from '../../../platform/crypto/digest.ts';
import { Database } from '../../../platform/database/database.ts';
import type { Page, PageRequest } from '../../../platform/database/page.ts';
import type { Job, TranscriptEntry } from './job.entity.ts';
import { JobsStore } from './jobs.store.ts';
import { evidenceText, type CommandEvidence } from '../../rules/jobs/evidence.ts';

/** Proof of what a job did on hosts, and of who requested and approved it. */
export interface JobEvidence {
  readonly job: Job;
  readonly approvedBy: Actor | null;
  readonly commands: readonly CommandEvidence[];
  /** Covers all commands so far. */
  readonly sha256: string;
}

const WITHHELD = '[withheld: this host also serves other customers]';

/** Reads what jobs did on hosts. */
@Injectable()
export class JobRecords {
  constructor(
    private readonly database: Database,
    private readonly jobs: JobsStore,
    private readonly clusters: ClustersStore,
    private readonly arbiters: ArbitersStore,
    private readonly approvals: ApprovalsStore,
  ) {}

  /**
   * One page, oldest first. A customer sees the output of its own nodes. qnetd and its NSS database name every cluster on the arbiter, so
   * for the arbiter a customer sees only which commands ran and how they ended.
   */
  async transcript(caller: Caller, job: Job, { after, limit }: PageRequest): Promise<Page<TranscriptEntry>> {
    const entries = await this.jobs.transcriptOf(this.database.read, job.id, after, limit + 1);
    const items = entries.slice(0, limit);
    const next = entries.length > limit ? (items.at(-1)?.id ?? null) : null;
    if (caller.scope.kind === 'all') return { items, next };
    const own = await this.ownHosts(caller, job);
    return { items: items.map((entry) => (own.has(entry.host) ? entry : withheld(entry))), next };
  }

  async evidence(job: Job): Promise<JobEvidence> {
    const session = this.database.read;
    const commands = await this.jobs.evidenceOf(session, job.id);
    // An approval has the id of what it started: this job, or its campaign, which may belong to the MSP even if the job does not.
    const approval = await this.approvals.find(session, EVERYTHING, job.askedBy?.campaignId ?? job.id);
    const approvedBy = approval?.state === 'approved' ? (approval.decidedBy?.actor ?? null) : null;
    return { job, approvedBy, commands, sha256: sha256(evidenceText(commands)) };
  }

  private async ownHosts({ scope }: Caller, { clusterId }: Job): Promise<ReadonlySet<string>> {
    const cluster = clusterId === null ? null : await this.clusters.find(this.database.read, scope, clusterId);
    // Otherwise a customer could read an arbiter's output by giving a node its address.
    const ofArbiters = await this.arbiters.addressesEver(this.database.read);
    return new Set(cluster?.nodes.map(({ address }) => address).filter((address) => !ofArbiters.has(address)));
  }
}

const withheld = (entry: TranscriptEntry): TranscriptEntry => ({
  ...entry,
  stdout: entry.stdout === '' ? '' : WITHHELD,
  stderr: entry.stderr === '' ? '' : WITHHELD,
});
