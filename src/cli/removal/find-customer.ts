import { exactHits } from '../../kernel/exact-hits.ts';
import { folded } from '../../kernel/folded.ts';
import { find } from '../find.ts';
import type { Session } from '../session.ts';

export interface LeavingCustomer {
  readonly id: string;
  readonly name: string;
  /** Only its history is left. */
  readonly isDeleted: boolean;
}

/** Only the audit log still knows such a customer. Of several with this name, it is the one that was deleted last. */
const findDeleted = async ({ umpire }: Session, text: string): Promise<LeavingCustomer | null> => {
  for await (const { data } of umpire.audit.all({ kind: 'customer.deleted' })) {
    const [id, name] = [String(data['customerId']), String(data['name'])];
    if (![id, name].map(folded).includes(folded(text))) continue;
    const erasures = await umpire.audit.list({ kind: 'customer.erased', customerId: id });
    if (erasures.items.length === 0) return { id, name, isDeleted: true };
  }
  return null;
};

/** A deleted customer's whole name must not be taken for the beginning of another name. */
export const findLeavingCustomer = async (session: Session, text: string): Promise<LeavingCustomer> => {
  const { items } =
    text.trim() === '' ? { items: [] } : await session.umpire.search.find({ q: text, type: 'customer' });
  const deleted = exactHits(items).length === 0 && (await findDeleted(session, text));
  return deleted || { ...(await find(session, text, 'customer')), isDeleted: false };
};
