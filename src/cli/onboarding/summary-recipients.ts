import type { NewMailRecipient } from '../../../client/umpire.ts';
import type { Session } from '../session.ts';
import { table } from '../terminal/terminal.ts';
import { counted } from '../terminal/text.ts';
import { Records } from './records.ts';
import type { Wanted } from './survey.ts';

type Recipient = NewMailRecipient & { readonly customerName: string };

const COLUMNS = {
  customer: ({ customerName }: Recipient) => customerName,
  'summary to': ({ address }: Recipient) => address,
};

const keyOf = ({ customerId, address }: { customerId?: string | null; address: string }): string =>
  `${customerId} ${address.toLowerCase()}`;

/** Adds those that the list names for customers on record. A recipient that exists stays as it is. */
export const addSummaryRecipients = async (session: Session, rows: readonly Wanted[]): Promise<void> => {
  const { umpire, terminal } = session;
  if (!rows.some(({ summaryTo = [] }) => summaryTo.length > 0)) return;
  const records = await Records.of(umpire);
  const missing = new Map<string, Recipient>();
  for (const row of rows) {
    const customer = records.customerOf(row);
    if (!customer) continue;
    for (const address of row.summaryTo ?? []) {
      const recipient = { address, customerId: customer.id, customerName: customer.name };
      missing.set(keyOf(recipient), recipient);
    }
  }
  for (const known of await Array.fromAsync(umpire.mailRecipients.all({ limit: 500 }))) missing.delete(keyOf(known));
  if (missing.size === 0) return;
  terminal.say(table([...missing.values()], COLUMNS));
  await session.confirm(`Add ${counted(missing.size, 'recipient')} of the monthly summary?`);
  for (const { address, customerId } of missing.values())
    await umpire.mailRecipients.create({ address, customerId, events: ['report.ready'] });
  terminal.say(`Added ${counted(missing.size, 'recipient')}.`);
  const schedules = await Array.fromAsync(umpire.reportSchedules.all({ limit: 500 }));
  if (!schedules.some(({ kind, forEachCustomer }) => kind === 'summary' && forEachCustomer))
    terminal.say('To send them the summary: umpire schedules add summary --each-customer');
};
