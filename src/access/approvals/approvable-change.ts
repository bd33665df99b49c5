import { Injectable } from '@nestjs/common';
import type { ApprovedKind } from '../../kernel/approval.ts';
import type { Caller } from '../../kernel/caller.ts';
import type { Refusal } from '../../kernel/refusal.ts';
import type { Scope } from '../../kernel/scope.ts';

/** A kind of change that can begin after approval. Other rooms implement it. */
export interface ApprovableChange {
  readonly kinds: readonly ApprovedKind[];
  /**
   * Begins the change, if its plan is still the approved one.
   * @param caller the person who requested it; `newResourceId` is the id for the new job or campaign
   * @throws a problem: 409 `plan_changed`, or any other reason why it cannot begin
   */
  begin(caller: Caller, request: Readonly<Record<string, unknown>>, digest: string): Promise<void>;
  /** Why `begin` would fail, as far as the records tell. @param reader who is shown the answer */
  obstacle?(caller: Caller, request: Readonly<Record<string, unknown>>, reader: Scope): Promise<Refusal | null>;
  /** Whether the change has already begun, or has nothing left to do. @param caller as for `begin` */
  isBegun(caller: Caller, request: Readonly<Record<string, unknown>>): Promise<boolean>;
}

@Injectable()
export class ApprovableChanges {
  private readonly changes = new Map<ApprovedKind, ApprovableChange>();

  add(change: ApprovableChange): void {
    for (const kind of change.kinds) this.changes.set(kind, change);
  }

  named(kind: ApprovedKind): ApprovableChange {
    const change = this.changes.get(kind);
    if (!change) throw new Error(`no room implements ${kind}`);
    return change;
  }
}
