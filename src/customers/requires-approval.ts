import { conflict } from '../kernel/refusal.ts';
import type { Customer } from './customer.entity.ts';

/**
 * For changes that need a second person but have no plan to show them: approvals must be waived first, which a second person approves.
 * @throws a problem: 409 `approvals_required`
 */
export const requireApprovalsWaived = ({
  id,
  name,
  requiresApproval,
}: Pick<Customer, 'id' | 'name' | 'requiresApproval'>): void => {
  if (requiresApproval) throw conflict('approvals_required', { name, id });
};
