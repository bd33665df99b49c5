import { linkHere, query } from '../../frame/address.ts';
import { Lanes, type Span } from '../../parts/lanes.tsx';
import { SubjectLink } from '../../parts/links.tsx';
import { Section, When } from '../../parts/section.tsx';
import { List, Table } from '../../parts/table.tsx';
import { useLive } from '../../service/live.ts';
import { serviceNow } from '../../service/time.ts';
import { firstOf, umpire, type Renewal } from '../../service/umpire.ts';
import { day, DAY_MS, iso, month, number, shortDay } from '../../words/format.ts';
import { t } from '../../words/translate.ts';

const WEEK_MS = 7 * DAY_MS;
const YEAR_MS = 365.25 * DAY_MS;
const WEEKS = 53;
const MOST_ROWS = 20;

/** For each arbiter, the time until its first CA expires. */
export const Authorities = () => {
  const { value } = useLive(() => firstOf(Infinity, umpire.authorities.list), []);
  const inUse = value?.items.filter(({ distrustedAt }) => distrustedAt === null) ?? [];
  const now = serviceNow();
  const lanes = [...Map.groupBy(inUse, ({ arbiterName }) => arbiterName ?? '')].map(([name, own]) => {
    const end = Math.min(...own.map(({ notAfter }) => Date.parse(notAfter)));
    const title = t('The first CA expires on {time}.', { time: day(end) });
    const spans: Span[] = [
      { from: now, to: end - YEAR_MS, kind: 'plain', title },
      { from: end - YEAR_MS, to: end, kind: 'hatched', title },
    ];
    return [`${name} (${own.length})`, spans] as const;
  });
  if (lanes.length === 0) return null;
  return (
    <Section title={t('CAs')} hint={t('These do not renew by themselves. Replace them in the hatched year.')}>
      <Lanes from={now} to={now + 12 * YEAR_MS} lanes={lanes} tick={(time) => iso(time).slice(0, 4)} />
      <details>
        <summary>{t('Details')}</summary>
        <List
          read={umpire.authorities.list}
          columns={[
            [t('Subject'), ({ subject }) => subject],
            [t('Expires'), ({ notAfter }) => <When at={notAfter} as={day} />],
            [t('Id of the CA'), ({ id }) => <code>{id}</code>],
          ]}
        />
      </details>
    </Section>
  );
};

/** How many renewals fall into each of the next weeks. A week is a link to its list. */
export const Year = ({ renewals }: { renewals: readonly Renewal[] }) => {
  const now = serviceNow();
  const dated = renewals
    .flatMap((renewal) => (renewal.dueAt ? [{ ...renewal, due: Date.parse(renewal.dueAt) }] : []))
    .toSorted((a, b) => a.due - b.due);
  const weeks = Map.groupBy(dated, ({ due }) => Math.max(0, Math.floor((due - now) / WEEK_MS)));
  const most = Math.max(4, ...[...weeks.values()].map(({ length }) => length));
  const { week: chosen } = query();
  const shown = chosen ? (weeks.get(Number(chosen)) ?? []) : dated.slice(0, MOST_ROWS);
  return (
    <Section title={t('Renewals in the next twelve months')}>
      <div class="year">
        {Array.from({ length: WEEKS }, (_, week) => {
          const [start, n] = [now + week * WEEK_MS, weeks.get(week)?.length ?? 0];
          const label = `${t('Week of {day}', { day: shortDay(start) })}: ${number(n)}`;
          return (
            <div>
              {n > 0 && (
                <a
                  href={linkHere({ week: String(week) })}
                  title={label}
                  aria-label={label}
                  aria-current={chosen === String(week) ? 'true' : undefined}
                  style={{ '--share': n / most }}
                />
              )}
              {week > 0 && week < WEEKS - 1 && month(start) !== month(start - WEEK_MS) && <span>{month(start)}</span>}
            </div>
          );
        })}
      </div>
      <Table
        items={shown}
        columns={[
          [t('Certificates renew'), ({ dueAt }) => <When at={dueAt} as={day} />],
          [t('Where'), (renewal) => <SubjectLink of={renewal} />],
          [t('Customer'), ({ customerName }) => customerName, 'wide'],
          [t('Expires'), ({ endsAt }) => <When at={endsAt} as={day} />, 'wide'],
        ]}
      />
    </Section>
  );
};
