import { Injectable, type OnModuleInit } from '@nestjs/common';
import { z } from 'zod';
import { CustomersStore } from '../../customers/customers.store.ts';
import { sha256 } from '../../platform/crypto/digest.ts';
import { Database } from '../../platform/database/database.ts';
import type { Caller } from '../../kernel/caller.ts';
import { conflict, forbidden } from '../../kernel/refusal.ts';
import type { Approval } from './approval.entity.ts';
import { ApprovableChanges, type ApprovableChange } from './approvable-change.ts';
import { RequestApproval } from './request-approval.ts';
import { Customers } from '../../customers/customers.ts';

const waiver = z.strictObject({ customerId: z.uuid() });

/**
 * Switches approvals off for a customer, after a second person has approved that. Otherwise one person could switch them off, make any
 * change, and switch them on again.
 */
@Injectable()
export class WaiveApprovals implements ApprovableChange, OnModuleInit {
  readonly kinds = ['waive-approvals'] as const;

  constructor(
    private readonly database: Database,
    private readonly store: CustomersStore,
    private readonly customers: Customers,
    private readonly approvals: RequestApproval,
    private readonly changes: ApprovableChanges,
  ) {}

  onModuleInit(): void {
    this.changes.add(this);
  }

  /** @throws a problem: 404; 403 for a customer's own token; 409 `approvals_not_required` where there is nothing to waive */
  async ask(caller: Caller, customerId: string): Promise<Approval> {
    const before = await this.approvals.askedBefore(caller);
    if (before) return before;
    const customer = await this.store.require(this.database.read, caller.scope, customerId);
    if (caller.scope.kind === 'customer')
      throw forbidden('forbidden', { detail: 'A customer’s token can switch approvals on, but not off.' });
    if (!customer.requiresApproval) throw conflict('approvals_not_required');
    const plan = { customerId, requiresApproval: false };
    return this.approvals.ask(caller, {
      id: this.approvals.idFor(caller),
      kind: 'waive-approvals',
      customerId,
      subject: customer.name,
      request: { customerId },
      plan,
      digest: sha256(JSON.stringify(plan)),
    });
  }

  /** The plan depends on nothing that could change, so the digest need not be compared. */
  async begin(caller: Caller, request: Readonly<Record<string, unknown>>): Promise<void> {
    await this.customers.waiveApprovals(caller, waiver.parse(request).customerId);
  }

  async isBegun({ scope }: Caller, request: Readonly<Record<string, unknown>>): Promise<boolean> {
    const customer = await this.store.find(this.database.read, scope, waiver.parse(request).customerId);
    return customer?.requiresApproval === false;
  }
}
