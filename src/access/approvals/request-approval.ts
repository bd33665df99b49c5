import { isDeepStrictEqual } from 'node:util';
import { Inject, Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import { TOPIC_OF, type OptionalKind } from '../../kernel/approval.ts';
import { Clock, DAY_MS, plus } from '../../kernel/time.ts';
import { CustomersStore } from '../../customers/customers.store.ts';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import { randomUUIDv7 } from '../../platform/crypto/random.ts';
import { lockCreation } from '../../platform/database/create-once.ts';
import { Database } from '../../platform/database/database.ts';
import { customerOf, EVERYTHING } from '../../kernel/scope.ts';
import { findFromEarlierAttempt, type Caller } from '../../kernel/caller.ts';
import { forbidden } from '../../kernel/refusal.ts';
import type { Approval, Party } from './approval.entity.ts';
import { ApprovalsStore } from './approvals.store.ts';

/** Long enough to wait overnight. After that, the plan is probably out of date. */
export const EXPIRES_MS = DAY_MS;

export type Proposal = Pick<Approval, 'id' | 'kind' | 'customerId' | 'subject' | 'request' | 'plan' | 'digest'>;

/** Decides which changes need approval, and creates the approvals. */
@Injectable()
export class RequestApproval {
  constructor(
    private readonly database: Database,
    private readonly approvals: ApprovalsStore,
    private readonly customers: CustomersStore,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  /** @param customerIds the customers whose clusters or qnetd the change affects */
  async isNeeded(kind: OptionalKind, customerIds: readonly string[]): Promise<boolean> {
    if (this.config.access.requireApproval.includes(TOPIC_OF[kind])) return true;
    for (const customerId of new Set(customerIds)) {
      const customer = await this.customers.find(this.database.read, EVERYTHING, customerId);
      if (customer?.requiresApproval) return true;
    }
    return false;
  }

  /** The id for the approval and for what it starts: the same in each attempt of one request. */
  idFor({ newResourceId }: Caller): string {
    return newResourceId ?? randomUUIDv7();
  }

  /** The approval that an earlier attempt of the same request created, or null. */
  askedBefore(caller: Caller): Promise<Approval | null> {
    return findFromEarlierAttempt(caller, (scope, id) => this.approvals.find(this.database.read, scope, id));
  }

  /** While the same request of the same token is waiting, this returns that one. */
  async ask(caller: Caller, proposal: Proposal): Promise<Approval> {
    const now = this.clock.now();
    const approval: Approval = {
      ...proposal,
      askedBy: partyOf(caller),
      askedAt: now,
      expiresAt: plus(now, EXPIRES_MS),
      state: 'awaiting',
      decidedBy: null,
      decidedAt: null,
      reason: null,
      resultId: null,
      finding: null,
      version: 1,
    };
    return this.database.write(async (tx) => {
      await lockCreation(tx, 'approval');
      const twin = (await this.approvals.awaiting(tx, approval.kind, now)).find((one) => isRepeatOf(one, approval));
      if (twin) return twin;
      await this.approvals.insert(tx, approval);
      const { id: approvalId, kind: approvalKind, subject, digest, customerId } = approval;
      const data = { approvalId, approvalKind, subject, digest };
      await this.audit.record(tx, caller.actor, customerId, { kind: 'approval.asked', data });
      return approval;
    });
  }
}

/** Not by the digest, which includes the id of a job. Storing a request drops what is undefined. */
const isRepeatOf = (stored: Approval, { askedBy, request }: Approval): boolean =>
  stored.askedBy.actor.tokenId === askedBy.actor.tokenId &&
  isDeepStrictEqual(stored.request, JSON.parse(JSON.stringify(request)));

/** @throws a problem: 403 for the service itself, which is not a person */
export const partyOf = ({ actor, bearer, scopes, scope }: Caller): Party => {
  if (actor.kind !== 'token')
    throw forbidden('forbidden', { detail: 'Only callers with a token can request or decide approvals.' });
  return { actor, bearer, scopes, customerId: customerOf(scope) };
};
