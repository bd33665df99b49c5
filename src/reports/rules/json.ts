import { iso, type Instant } from '../../kernel/time.ts';
import type { Cell, CellKind, Column, ReportDocument, Row } from './document.ts';

/** Increase the number when a field is removed or changes its meaning, not when one is added. */
export const REPORT_SCHEMA = 'umpire.report/2';

/** As in the rest of the API, the names of durations include the unit. */
const fieldOf = ({ key, kind }: { readonly key: string; readonly kind: CellKind }): string =>
  kind === 'duration' ? `${key}Seconds` : key;

const valueOf = (value: Cell, kind: CellKind): Cell => {
  if (typeof value !== 'number') return value;
  if (kind === 'time') return iso(value as Instant);
  return kind === 'duration' ? value / 1000 : value;
};

const rowOf = (row: Row, columns: readonly Column[]): Readonly<Record<string, Cell>> =>
  Object.fromEntries(columns.map((column, index) => [fieldOf(column), valueOf(row[index] ?? null, column.kind)]));

/** Yields the JSON file in pieces, with one line for each row. Values have the same form as in the API. */
export function* jsonOf(report: ReportDocument): Generator<string> {
  yield `{"schema":${JSON.stringify(REPORT_SCHEMA)}`;
  for (const [key, value] of Object.entries(headOf(report))) yield `,\n${JSON.stringify(key)}:${JSON.stringify(value)}`;
  yield ',\n"tables":{';
  for (const [index, { key, columns, rows }] of report.tables.entries()) {
    yield `${index === 0 ? '' : ','}\n${JSON.stringify(key)}:[`;
    for (const [place, row] of rows.entries())
      yield `${place === 0 ? '' : ','}\n${JSON.stringify(rowOf(row, columns))}`;
    yield ']';
  }
  yield '}}\n';
}

const headOf = (report: ReportDocument) => {
  const { id, kind, language, issuer, customer, period, madeAt, title, summary, chart, notes, checkpoint } = report;
  return {
    id,
    kind,
    language,
    title,
    issuer,
    customer,
    from: iso(period.from),
    to: iso(period.to),
    madeAt: iso(madeAt),
    checkpoint,
    summary: Object.fromEntries(summary.map((figure) => [fieldOf(figure), valueOf(figure.value, figure.kind)])),
    chart: chart && {
      bars: chart.bars.map(({ from, to, values }) => ({
        from: iso(from),
        to: iso(to),
        seconds: Object.fromEntries(chart.series.map(({ key }, index) => [key, (values[index] ?? 0) / 1000])),
      })),
    },
    notes,
    ...(report.caveat && { caveat: report.caveat }),
    ...(report.brief && { brief: report.brief }),
  };
};
