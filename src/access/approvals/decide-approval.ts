import { Injectable } from '@nestjs/common';
import { RefusedSubjectsStore } from '../refused-subjects.store.ts';
import { mayDo } from '../rules/permission.ts';
import { TokensStore } from '../tokens.store.ts';
import { AuditStore } from '../../audit/audit.store.ts';
import { areTwoPeople } from '../../kernel/bearer.ts';
import { stateAt, type ApprovalState } from '../../kernel/approval.ts';
import { Clock } from '../../kernel/time.ts';
import { Database } from '../../platform/database/database.ts';
import { EVERYTHING, onlyCustomer } from '../../kernel/scope.ts';
import type { Caller } from '../../kernel/caller.ts';
import { conflict, forbidden, Refusal } from '../../kernel/refusal.ts';
import type { Approval, Party } from './approval.entity.ts';
import { ApprovalsStore } from './approvals.store.ts';
import { ApprovableChanges } from './approvable-change.ts';
import { partyOf } from './request-approval.ts';
import { authorIn } from '../../kernel/own-words.ts';
import { hasExpired } from '../token.entity.ts';

type Outcome = Partial<Pick<Approval, 'reason' | 'resultId' | 'finding' | 'decidedBy' | 'decidedAt'>>;

@Injectable()
export class DecideApproval {
  constructor(
    private readonly database: Database,
    private readonly approvals: ApprovalsStore,
    private readonly changes: ApprovableChanges,
    private readonly tokens: TokensStore,
    private readonly refusedSubjects: RefusedSubjectsStore,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /**
   * A second person approves: the change begins on behalf of the person who requested it, if its plan is still the same. If the service
   * died right after an approval, approving again begins the change or records that it has begun.
   * @throws a problem: 403 `same_person`; 404; 409 if it was decided or has expired, its plan has changed, or its requester lost access
   */
  async approve(caller: Caller, id: string): Promise<Approval> {
    const asked = await this.approvals.require(this.database.read, caller.scope, id);
    if (!areTwoPeople(asked.askedBy.bearer, caller.bearer)) throw forbidden('same_person');
    const wasApproved = asked.state === 'approved' && asked.resultId === null;
    if (wasApproved && (await this.isBegun(asked))) return this.noteBegun(asked);
    this.requireOpen(wasApproved ? { ...asked, state: 'awaiting' } : asked);
    await this.requireRequester(asked.askedBy);
    // One that was approved can no longer be rejected, so `begin` has to record its refusal.
    const obstacle = wasApproved ? null : await this.obstacleOfChange(caller, asked);
    if (obstacle) throw obstacle;
    const approved = wasApproved ? asked : await this.decide(caller, asked, 'approved', {});
    return this.begin(caller, approved);
  }

  /** What `approve` would answer this caller, as far as that is known without planning again. */
  async obstacleFor(caller: Caller, approval: Approval): Promise<Refusal | null> {
    if (!mayDo(caller.scopes, 'operate')) return forbidden('missing_scope', { scope: 'operate' });
    if (!areTwoPeople(approval.askedBy.bearer, caller.bearer)) return forbidden('same_person');
    return (await this.hasAccess(approval.askedBy)) ? this.obstacleOfChange(caller, approval) : conflict('asker_gone');
  }

  private async obstacleOfChange({ scope }: Caller, approval: Approval): Promise<Refusal | null> {
    return (await this.changes.named(approval.kind).obstacle?.(requesterOf(approval), approval.request, scope)) ?? null;
  }

  /** The person who requested the change can reject it as well. @throws a problem: 404; 409 if it was decided or has expired */
  async reject(caller: Caller, id: string, reason: string): Promise<Approval> {
    const asked = await this.approvals.require(this.database.read, caller.scope, id);
    this.requireOpen(asked);
    return this.decide(caller, asked, 'rejected', { reason });
  }

  private async begin(caller: Caller, approval: Approval): Promise<Approval> {
    const { kind, request, digest } = approval;
    try {
      await this.changes.named(kind).begin(requesterOf(approval), request, digest);
    } catch (thrown) {
      // Another approval at the same moment has begun the change, and this attempt collided with it.
      if (await this.isBegun(approval)) return this.noteBegun(approval);
      if (!(thrown instanceof Refusal) || thrown.reason === 'unavailable') throw thrown;
      const finding = thrown.findings[0] ?? thrown.asFinding(approval.subject);
      await this.save(caller, approval, 'refused', { finding });
      throw thrown;
    }
    return this.noteBegun(approval);
  }

  private isBegun(approval: Approval): Promise<boolean> {
    return this.changes.named(approval.kind).isBegun(requesterOf(approval), approval.request);
  }

  private noteBegun(approval: Approval): Promise<Approval> {
    return this.save(null, approval, 'approved', { resultId: approval.id });
  }

  private requireOpen({ state, expiresAt }: Approval): void {
    const now = stateAt(state, expiresAt, this.clock.now());
    if (now === 'expired') throw conflict('approval_expired');
    if (now !== 'awaiting') throw conflict('approval_decided', { state: now });
  }

  /** A request is void once its requester's token has ended or the requester is blocked. */
  async requireRequester(requester: Party): Promise<void> {
    if (!(await this.hasAccess(requester))) throw conflict('asker_gone');
  }

  private async hasAccess({ actor: { tokenId, issuer } }: Party): Promise<boolean> {
    if (issuer !== undefined) return !(await this.refusedSubjects.has(this.database.read, tokenId));
    const token = await this.tokens.find(this.database.read, EVERYTHING, tokenId);
    return token !== null && !hasExpired(token, this.clock.now());
  }

  private decide(caller: Caller, asked: Approval, state: ApprovalState, outcome: Outcome): Promise<Approval> {
    const decidedBy = partyOf(caller);
    return this.save(caller, asked, state, { decidedBy, decidedAt: this.clock.now(), ...outcome });
  }

  /** @param caller who decided, for the audit log; null if this only records the outcome of an earlier decision */
  private save(caller: Caller | null, before: Approval, state: ApprovalState, outcome: Outcome): Promise<Approval> {
    const after: Approval = { ...before, ...outcome, state, version: before.version + 1 };
    return this.database.write(async (tx) => {
      if (!(await this.approvals.update(tx, after, before.version))) throw conflict('approval_decided');
      if (caller) {
        const { id: approvalId, kind: approvalKind, subject, digest, reason, finding, customerId } = after;
        const note = reason === null ? noteOf(finding?.code) : { note: reason, ...authorIn(caller.scope) };
        await this.audit.record(tx, caller.actor, customerId, {
          kind: `approval.${state === 'awaiting' ? 'asked' : state}`,
          data: { approvalId, approvalKind, subject, digest, ...note },
        });
      }
      return after;
    });
  }
}

const noteOf = (note: string | undefined) => (note === undefined ? {} : { note });

/** The requester with the permissions of that time, and the id for the new job or campaign. */
export const requesterOf = ({
  id,
  askedBy: { actor, bearer, scopes, customerId },
}: Pick<Approval, 'id' | 'askedBy'>): Caller => ({
  tokenId: actor.tokenId,
  bearer,
  scopes,
  actor,
  newResourceId: id,
  scope: customerId === null ? EVERYTHING : onlyCustomer(customerId),
  isStillValid: () => Promise.resolve(true),
});
