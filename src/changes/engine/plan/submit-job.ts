import { Injectable, type OnModuleInit } from '@nestjs/common';
import type { Approval } from '../../../access/approvals/approval.entity.ts';
import { ApprovableChanges, type ApprovableChange } from '../../../access/approvals/approvable-change.ts';
import { RequestApproval } from '../../../access/approvals/request-approval.ts';
import type { OptionalKind } from '../../../kernel/approval.ts';
import { isAllowed } from '../../rules/jobs/plan.ts';
import type { Caller } from '../../../kernel/caller.ts';
import type { Scope } from '../../../kernel/scope.ts';
import { Refusal, refused } from '../../../kernel/refusal.ts';
import type { JobTarget } from '../job-kind.ts';
import { JobKinds } from '../job-kinds.ts';
import { JobContext } from './job-context.ts';
import { LastChange } from './last-change.ts';
import { presentPlan } from '../records/jobs.schema.ts';
import { newJob, type NewJob } from '../records/job-requests.schema.ts';
import { planDigest, outlineOf } from './plan-outline.ts';
import { RequestJob, type Requested } from './request-job.ts';

export type Asked = Requested | { readonly kind: 'approval'; readonly approval: Approval };

/** Requests jobs, and asks for approval first where a second person has to approve. */
@Injectable()
export class SubmitJob implements ApprovableChange, OnModuleInit {
  readonly kinds = ['offboard', 'retire-instance', 'trust-ca', 'distrust-ca'] as const;

  constructor(
    private readonly context: JobContext,
    private readonly jobKinds: JobKinds,
    private readonly requestJob: RequestJob,
    private readonly approvals: RequestApproval,
    private readonly works: ApprovableChanges,
    private readonly lastChange: LastChange,
  ) {}

  onModuleInit(): void {
    this.works.add(this);
  }

  /** A plan that is refused is not submitted for approval. @throws what `RequestJob` throws */
  async run(caller: Caller, asked: NewJob): Promise<Asked> {
    const kind = this.kinds.find((approved) => approved === asked.kind);
    if (!kind) return this.requestJob.run(caller, asked);
    const before = !asked.dryRun && (await this.approvals.askedBefore(caller));
    if (before) return { kind: 'approval', approval: before };
    const target = await this.context.target(caller, this.jobKinds.named(kind), asked);
    if (!(await this.approvals.isNeeded(kind, concernedBy(target)))) return this.requestJob.run(caller, asked);
    if (asked.dryRun) {
      const planned = await this.requestJob.run(caller, asked);
      return planned.kind === 'plan' ? { ...planned, plan: { ...planned.plan, needsApproval: true } } : planned;
    }
    const { cluster, arbiter } = target;
    const about = { customerId: cluster?.customerId ?? null, subject: (cluster ?? arbiter).name };
    return this.ask(caller, { ...asked, kind }, about);
  }

  /** @throws what `RequestJob` throws, including 409 `plan_changed` */
  async begin(caller: Caller, request: Readonly<Record<string, unknown>>, digest: string): Promise<void> {
    await this.requestJob.run(caller, newJob.parse(request), digest);
  }

  async obstacle(caller: Caller, request: Readonly<Record<string, unknown>>, reader: Scope): Promise<Refusal | null> {
    const asked = newJob.parse(request);
    try {
      const target = await this.context.target(caller, this.jobKinds.named(asked.kind), asked);
      return await this.lastChange.obstacleTo(reader, asked, target);
    } catch (thrown) {
      // The target may have been deleted.
      if (thrown instanceof Refusal) return thrown;
      throw thrown;
    }
  }

  async isBegun(caller: Caller): Promise<boolean> {
    return (await this.context.findFromEarlierAttempt(caller)) !== null;
  }

  private async ask(
    caller: Caller,
    asked: NewJob & { readonly kind: OptionalKind },
    about: { readonly customerId: string | null; readonly subject: string },
  ): Promise<Asked> {
    const id = this.approvals.idFor(caller);
    // The plan contains the job's id, so it is planned under the id that the job will have.
    const planned = await this.requestJob.run({ ...caller, newResourceId: id }, { ...asked, dryRun: true });
    if (planned.kind === 'job') return planned;
    const { plan } = planned;
    if (!isAllowed(plan)) throw refused(plan.findings);
    const digest = planDigest(asked, plan);
    // The digest only shows that the plan has changed, while the outline also shows how.
    const request = { ...asked, confirmed: outlineOf(plan) };
    const proposal = { id, kind: asked.kind, ...about, request, plan: presentPlan(plan), digest };
    return { kind: 'approval', approval: await this.approvals.ask(caller, proposal) };
  }
}

/**
 * The customers whose clusters are affected. An arbiter's job affects every cluster that it serves. A customer's own qnetd instance belongs
 * to that customer even without clusters.
 */
const concernedBy = ({ cluster, instance, served }: JobTarget): string[] =>
  (cluster ? [cluster] : [instance, ...served]).flatMap(({ customerId }) => customerId ?? []);
