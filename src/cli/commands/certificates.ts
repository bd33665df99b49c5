import { Option, type Command } from 'commander';
import type { Renewal } from '../../../client/umpire.ts';
import { DAY_MS } from '../../kernel/time.ts';
import { action, milliseconds } from '../command.ts';
import { yesIf } from '../exit.ts';
import { idOf } from '../find.ts';
import type { Session } from '../session.ts';
import { duration } from '../terminal/text.ts';

const obstacleTo = ({ endsAt, failures, finding }: Renewal, isFrozen: boolean): string | null => {
  if (failures > 0) return finding?.message ?? 'the last attempt failed';
  if (Date.parse(endsAt ?? '') <= Date.now()) return 'it has expired';
  return isFrozen ? 'a change freeze is in force' : null;
};

const list = async (session: Session, { endsWithin, customer }: { endsWithin: number; customer?: string }) => {
  const { umpire, terminal } = session;
  const all = await Array.fromAsync(
    umpire.renewals.all({ customerId: await idOf(session, customer, 'customer'), limit: 500 }),
  );
  const items = all
    .filter(({ endsAt }) => Date.parse(endsAt ?? '') <= Date.now() + endsWithin)
    .toSorted((a, b) => Date.parse(a.endsAt ?? '') - Date.parse(b.endsAt ?? ''));
  const { frozen } = await umpire.freeze.get();
  terminal.show({
    json: { items },
    rows: items,
    columns: {
      ends: ({ endsAt }) => endsAt?.slice(0, 10),
      name: ({ clusterName, arbiterName }) => clusterName ?? `qnetd on ${arbiterName ?? ''}`,
      customer: ({ customerName }) => customerName,
      renews: (renewal) => {
        const obstacle = obstacleTo(renewal, frozen);
        return obstacle === null
          ? `by itself${renewal.dueAt ? `, from ${renewal.dueAt.slice(0, 10)}` : ''}`
          : `NO: ${obstacle}`;
      },
    },
    none: `No certificate ends within ${duration(endsWithin)}.`,
  });
  return yesIf(items.every((renewal) => obstacleTo(renewal, frozen) === null));
};

export const addCertificates = (program: Command): void => {
  program
    .command('certificates')
    .summary('what ends soon, and whether it renews by itself')
    .description('Lists the certificates that end soon. Exits with 1 if one will not be renewed by itself.')
    .addOption(
      new Option('--ends-within <duration>', 'how far to look ahead')
        .argParser(milliseconds)
        .default(60 * DAY_MS, '60d'),
    )
    .option('--customer <name>', 'only of this customer')
    .action(action(list));
};
