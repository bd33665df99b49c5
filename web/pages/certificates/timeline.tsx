import { linkHere, query } from '../../frame/address.ts';
import { Waiting } from '../../parts/findings.tsx';
import { Lanes, type Span } from '../../parts/lanes.tsx';
import { SubjectLink } from '../../parts/links.tsx';
import { Section, When } from '../../parts/section.tsx';
import { List } from '../../parts/table.tsx';
import { useLive } from '../../service/live.ts';
import { serviceNow } from '../../service/time.ts';
import { firstOf, umpire } from '../../service/umpire.ts';
import { day, DAY_MS, iso, month, number, utcDay } from '../../words/format.ts';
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
    <Section title={t('CAs')} hint={t('They sign those certificates. Plan to replace each in its last, hatched year.')}>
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

/** 1 January 1970 was a Thursday. */
const mondayOf = (time: number): number => time - ((time + 3 * DAY_MS) % WEEK_MS);

/** How many renewals fall into each of the next weeks. A week is a link to its list. */
export const Year = ({ clusterId }: { clusterId: string | undefined }) => {
  const { value, error } = useLive(() => umpire.renewals.weeks({ clusterId }), [clusterId]);
  if (!value) return <Waiting error={error} />;
  const counts = new Map(value.items.map(({ week, renewals }) => [week, renewals]));
  const most = Math.max(4, ...counts.values());
  const thisWeek = mondayOf(serviceNow());
  const overdue = value.items.filter(({ week }) => Date.parse(week) < thisWeek);
  const chosen = query()['week'] ?? value.items[0]?.week;
  const labelOf = (week: string): string => t('Week of {day}', { day: utcDay(week) });
  return (
    <Section title={t('Renewals in the next twelve months')}>
      <div class="year">
        {Array.from({ length: WEEKS }, (_, at) => {
          const start = thisWeek + at * WEEK_MS;
          const week = iso(start).slice(0, 10);
          const n = counts.get(week) ?? 0;
          const label = `${labelOf(week)}: ${number(n)}`;
          return (
            <div>
              {n > 0 && (
                <a
                  href={linkHere({ week })}
                  title={label}
                  aria-label={label}
                  aria-current={chosen === week ? 'true' : undefined}
                  style={{ '--share': n / most }}
                />
              )}
              {at > 0 && at < WEEKS - 1 && month(start) !== month(start - WEEK_MS) && <span>{month(start)}</span>}
            </div>
          );
        })}
      </div>
      {overdue.length > 0 && (
        <p class="acts">
          {t('Due since an earlier week:')}
          {overdue.map(({ week, renewals }) => (
            <a href={linkHere({ week })}>{`${utcDay(week)} (${number(renewals)})`}</a>
          ))}
        </p>
      )}
      {chosen && counts.has(chosen) && (
        <>
          <h3>{labelOf(chosen)}</h3>
          <List
            read={(page) => umpire.renewals.list({ clusterId, week: chosen, ...page })}
            keys={[clusterId, chosen]}
            step={MOST_ROWS}
            columns={[
              [t('Where'), (renewal) => <SubjectLink of={renewal} />],
              [t('Certificates renew'), ({ dueAt }) => <When at={dueAt} as={day} />],
              [t('Expires'), ({ endsAt }) => <When at={endsAt} as={day} />, 'wide'],
            ]}
          />
        </>
      )}
    </Section>
  );
};
