import { exactHits } from '../../kernel/exact-hits.ts';
import { folded } from '../../kernel/folded.ts';
import { EXIT, Stop } from '../exit.ts';
import { find } from '../find.ts';
import type { Session } from '../session.ts';
import { oneLine } from '../terminal/text.ts';

export interface LeavingCustomer {
  readonly id: string;
  readonly name: string;
  /** Only its history is left. */
  readonly isDeleted: boolean;
}

/** Only the audit log still knows such customers. The one that went last comes first. */
const findGone = async ({ umpire }: Session, text: string, how: 'deleted' | 'erased'): Promise<LeavingCustomer[]> =>
  (await Array.fromAsync(umpire.audit.all({ kind: `customer.${how}` })))
    .map(({ data }) => ({ id: String(data['customerId']), name: String(data['name']), isDeleted: true }))
    .filter(({ id, name }) => [id, name].map(folded).includes(folded(text)));

/** @throws Stop if each former customer with this name is erased */
const findDeleted = async (session: Session, text: string): Promise<LeavingCustomer | undefined> => {
  const erased = await findGone(session, text, 'erased');
  const deleted = (await findGone(session, text, 'deleted')).find(({ id }) => !erased.some((one) => one.id === id));
  if (deleted || !erased[0]) return deleted;
  throw new Stop(EXIT.usage, 'not_found', `${oneLine(erased[0].name)} has already been erased.`);
};

/** The whole name of a deleted or erased customer must not be taken for the beginning of another name. */
export const findLeavingCustomer = async (session: Session, text: string): Promise<LeavingCustomer> => {
  const { items } =
    text.trim() === '' ? { items: [] } : await session.umpire.search.find({ q: text, type: 'customer' });
  const deleted = exactHits(items).length === 0 && (await findDeleted(session, text));
  return deleted || { ...(await find(session, text, 'customer')), isDeleted: false };
};
