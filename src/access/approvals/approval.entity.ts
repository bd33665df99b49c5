import type { Bearer } from '../../kernel/bearer.ts';
import type { ApprovalState, ApprovedKind } from '../../kernel/approval.ts';
import type { TokenActor } from '../../kernel/actor.ts';
import type { Finding } from '../../kernel/finding.ts';
import type { TokenScope } from '../../kernel/token-scopes.ts';
import { count, id, instant, json, table, text, word, type Row } from '../../platform/database/table.ts';

/** Who requested or decided. */
export interface Party {
  readonly actor: TokenActor;
  readonly bearer: Bearer;
  readonly scopes: readonly TokenScope[];
  /** The customer that their token was restricted to; null for all. */
  readonly customerId: string | null;
}

/** A change that needs a second person's approval, with its plan. The job or campaign that it starts has the same id. */
export const Approval = table('approvals', {
  id: id().primary(),
  /** The customer of the job's cluster, or of the token that requested the campaign; null for the MSP. */
  customerId: id().nullable().indexed(),
  kind: word<ApprovedKind>(),
  /** The original request. It never contains a secret. */
  request: json<Readonly<Record<string, unknown>>>(),
  /** A short description for people. */
  subject: text(),
  /** SHA-256 of the plan. When the change begins, its plan must still have the same digest. */
  digest: word(),
  /** The result of the dry run. */
  plan: json<Readonly<Record<string, unknown>>>(),
  askedBy: json<Party>(),
  askedAt: instant(),
  expiresAt: instant(),
  state: word<ApprovalState>().indexed(),
  decidedBy: json<Party>().nullable(),
  decidedAt: instant().nullable(),
  /** Why it was rejected. */
  reason: text().nullable(),
  /** The job or campaign that it started; the approval's own id if it started neither. */
  resultId: id().nullable(),
  /** Why it could not begin. */
  finding: json<Finding>().nullable(),
  version: count(),
})
  .index(['askedAt'], { name: 'approvals_by_begin' })
  .index(['expiresAt'], { name: 'approvals_undecided', where: 'decided_at IS NULL' });
export type Approval = Row<typeof Approval>;
