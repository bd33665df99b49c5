import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { csvRecord } from '../../../../src/audit/rules/export/csv.ts';
import { csvOf } from '../../../../src/reports/rules/csv.ts';
import type { ReportDocument, Row } from '../../../../src/reports/rules/document.ts';
import { REPORT_KINDS } from '../../../../src/reports/rules/report-kind.ts';
import { report } from '../../reports/rules/world.ts';

const PLANTED = [
  '=cmd()',
  '+1',
  '-1',
  '@SUM(A1)',
  '\t=1+1',
  '\r=1+1',
  '   =1+1',
  '=HYPERLINK("http://evil.example","x")',
  "'=1",
  'x;=1+1;y',
  'x; "=1+1',
  'x;+1;',
  'x\n=1+1',
  'x\t=1+1',
  '=1,2;3',
  '＝1+1',
  '00123',
  '12345678901234567890',
  '1e5',
  '10-12',
  '2026-11',
  '10.20.0.1',
  '"=1"',
  'plain',
];

/** The report with a payload planted in every externally supplied text. */
const planted = (one: ReportDocument): { readonly report: ReportDocument; readonly texts: readonly string[] } => {
  const texts: string[] = [];
  const plant = (): string => {
    const text = PLANTED[texts.length % PLANTED.length] ?? '';
    texts.push(text);
    return text;
  };
  const row = (cells: Row): Row => cells.map((cell) => (typeof cell === 'string' ? plant() : cell));
  const customer = { id: 'c', name: plant() };
  const tables = one.tables.map((table) => ({ ...table, rows: [...table.rows, ...table.rows].map(row) }));
  const notes = PLANTED.map(() => plant());
  return { report: { ...one, customer, tables, notes }, texts };
};

interface Opened {
  readonly texts: readonly string[];
  /** Formula cells: only they have no value type. */
  readonly formulas: readonly string[];
}

const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };
const decoded = (xml: string): string =>
  xml.replace(/&(?:#(\d+)|#x([0-9a-f]+)|(\w+));/gi, (_, decimal?: string, hex?: string, name?: string) =>
    decimal
      ? String.fromCodePoint(Number(decimal))
      : hex
        ? String.fromCodePoint(parseInt(hex, 16))
        : (ENTITIES[name ?? ''] ?? ''),
  );

/** Opens a CSV file in Gnumeric, as a person would, and reads what it made of it. */
const openedInGnumeric = (csv: string): Opened => {
  const directory = mkdtempSync(join(tmpdir(), 'umpire-csv-'));
  try {
    const from = join(directory, 'report.csv');
    const to = join(directory, 'report.xml');
    writeFileSync(from, csv);
    execFileSync('ssconvert', ['-T', 'Gnumeric_XmlIO:sax:0', from, to], { stdio: 'pipe' });
    const cells = [...readFileSync(to, 'utf8').matchAll(/<gnm:Cell ([^>]*)>([^<]*)</g)];
    const ofType = (wanted: RegExp): string[] =>
      cells.filter(([, attributes = '']) => wanted.test(attributes)).map(([, , text = '']) => decoded(text));
    return { texts: ofType(/ValueType="60"/), formulas: ofType(/^(?!.*ValueType=)|ExprID/) };
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
};

/**
 * The same file with `;` as the list separator: Gnumeric uses the character after the first quoted field that begins a line
 * (`stf_parse_options_guess_csv`).
 */
const cutAtSemicolons = (csv: string): string => `first\r\n"second";;\r\n${csv.replace('\ufeff', '')}`;

/** Strips the `'` that prevents a formula after a separator. The program only strips one at the start of a cell. */
const asItWas = (text: string): string => text.replace(/(?<=[;\t\r\n])'/g, '');

describe('A report in a spreadsheet program', { tags: 'viewers' }, () => {
  it('the check detects a real formula', () => {
    expect(openedInGnumeric('a,=1+1\r\nb,x\r\n').formulas).toEqual(['=1+1']);
    const inQuotes = 'a,"x;=1+1;y"\r\n';
    expect(openedInGnumeric(inQuotes).formulas).toEqual([]);
    expect(openedInGnumeric(cutAtSemicolons(inQuotes)).formulas).toEqual(['=1+1']);
  });

  it('the audit log’s export has no formula in it, whatever the list separator is', () => {
    const csv = PLANTED.map((text) => csvRecord(['1', text, text])).join('');
    expect(openedInGnumeric(csv).formulas).toEqual([]);
    expect(openedInGnumeric(cutAtSemicolons(csv)).formulas).toEqual([]);
  });

  it.each(REPORT_KINDS)('of %s has no formula, and every text is unchanged', (kind) => {
    const { report: one, texts } = planted(report(kind, 'fr'));
    const csv = [...csvOf(one)].join('');
    const opened = openedInGnumeric(csv);
    expect(opened.formulas).toEqual([]);
    expect(openedInGnumeric(cutAtSemicolons(csv)).formulas).toEqual([]);
    const seen = new Map<string, number>();
    for (const text of opened.texts.map(asItWas)) seen.set(text, (seen.get(text) ?? 0) + 1);
    const expected = Map.groupBy(texts, (text) => text);
    // A carriage return alone is a line break to Gnumeric, within a cell as well.
    for (const [text, all] of expected)
      expect(seen.get(text) ?? seen.get(text.replaceAll('\r', '\n')) ?? 0, JSON.stringify(text)).toBeGreaterThanOrEqual(
        all.length,
      );
  });
});
