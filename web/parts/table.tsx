import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { useLive, type Following } from '../service/live.ts';
import { firstOf, type Page, type ReadPage } from '../service/umpire.ts';
import { t } from '../words/translate.ts';
import { Waiting } from './findings.tsx';
import { useSteadyRows } from './steady-rows.ts';

/** `wide` columns are left out on a phone. */
export type Column<Item> = readonly [
  heading: string,
  cell: (item: Item) => ComponentChildren,
  kind?: 'wide' | 'actions' | 'tick',
];

interface TableProps<Item> {
  readonly columns: readonly (Column<Item> | false)[];
  readonly empty?: ComponentChildren;
}

export const Table = <Item extends object>({
  items,
  columns: all,
  empty = t('There is nothing here yet.'),
  question,
}: TableProps<Item> & { items: readonly Item[]; question?: string }) => {
  const columns = all.filter((column) => column !== false);
  const { rows, waiting, showAll, frame } = useSteadyRows(items, question);
  if (items.length === 0) return <p class="soft">{empty}</p>;
  return (
    <div class="table" tabIndex={0} {...frame}>
      {waiting > 0 && (
        <button class="primary new" onClick={showAll}>
          {t('{n} new|{n} new', { n: waiting })}
        </button>
      )}
      <table>
        <thead>
          <tr>
            {columns.map(([heading, , kind]) => (
              <th class={kind}>
                <span>{heading}</span>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((item, at) => (
            <tr key={'id' in item ? item.id : at}>
              {columns.map(([, cell, kind]) => (
                <td class={kind}>{kind === 'actions' ? <span class="acts">{cell(item)}</span> : cell(item)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
};

interface ListProps<Item> extends TableProps<Item>, Pick<Following<Item>, 'isUnlogged' | 'whenStale'> {
  readonly read: ReadPage<Item>;
  /** What `read` depends on. */
  readonly keys?: readonly unknown[];
  readonly step?: number;
  readonly below?: (page: Page<Item>) => ComponentChildren;
}

/** A list of the service as a table, one step at a time. */
export const List = <Item extends object>({
  read,
  keys = [],
  step = 50,
  isUnlogged,
  whenStale,
  below,
  ...table
}: ListProps<Item>) => {
  const [count, setCount] = useState(step);
  const question = JSON.stringify([keys, count]);
  const { value: page, error } = useLive(async () => ({ ...(await firstOf(count, read)), question }), [question], {
    isUnlogged,
    whenStale: whenStale && ((old) => ({ ...old, items: old.items.map(whenStale) })),
  });
  if (!page) return <Waiting error={error} />;
  return (
    <>
      {error !== undefined && <Waiting error={error} />}
      <Table {...table} items={page.items} question={page.question} />
      <div class="acts">
        {page.nextCursor !== null && (
          <button onClick={() => setCount(count + Math.max(step, 50))}>{t('Show more')}</button>
        )}
        {below?.(page)}
      </div>
    </>
  );
};
