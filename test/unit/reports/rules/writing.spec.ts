import { describe, expect, it } from 'vitest';
import { csvOf, csvText } from '../../../../src/reports/rules/csv.ts';
import { reportFileName } from '../../../../src/reports/rules/file-name.ts';
import {
  writtenCount,
  writtenDay,
  writtenDuration,
  writtenShare,
  writtenTime,
} from '../../../../src/reports/rules/formats.ts';
import { jsonOf } from '../../../../src/reports/rules/json.ts';
import { reportPeriod } from '../../../../src/reports/rules/periods.ts';
import { REPORT_KINDS } from '../../../../src/reports/rules/report-kind.ts';
import { wordsIn } from '../../../../src/reports/rules/words/words.ts';
import { DAY_MS, iso, plus } from '../../../../src/kernel/time.ts';
import { DECEMBER, NOVEMBER, PERIOD, report, reports } from './world.ts';

const text = (pieces: Iterable<string>): string => [...pieces].join('');

/** An independent RFC 4180 parser to test the writer against. */
const fieldsOf = (csv: string): string[][] =>
  csv
    .split(/\r\n(?=(?:[^"]*"[^"]*")*[^"]*$)/)
    .slice(0, -1)
    .map((line) =>
      line.split(/,(?=(?:[^"]*"[^"]*")*[^"]*$)/).map((field) => field.replace(/^"(.*)"$/s, '$1').replaceAll('""', '"')),
    );

describe('CSV', () => {
  it.each([
    '=cmd()',
    '+1',
    '-1',
    '@SUM(A1)',
    '\t=1',
    '\rx',
    '  =1',
    '\u00a0=1',
    '＝1',
    "'=1",
    '00123',
    '1e5',
    '10-12',
    '12345678901234567890',
  ])('keeps spreadsheets from evaluating %j', (value) => {
    expect(csvText(value).replace(/^"/, '')).toMatch(/^'/);
  });

  it.each(['x;=1+1;y', 'x\t=1', 'x\n=1', 'x\r\n=1', 'x; "=1'])(
    'keeps spreadsheets from evaluating what follows a separator in %j',
    (value) => {
      expect(csvText(value)).toMatch(/(?<=[;\t\n])'[ "]*=1/);
    },
  );

  it.each([
    'alpha',
    'a;b-c',
    '10.20.0.1',
    'a=1',
    '2001:db8::17',
    'SHA256:abc',
    '4f3a9c',
    '019d3c6e-5d4f-7c3a-9a55-0d6a4d3c1b2a',
  ])('leaves %j as it is', (value) => {
    expect(csvText(value)).toBe(value);
  });

  it('replaces control characters', () => {
    expect(csvText('a\u0000b\u001bc\u0085d')).toBe('a\ufffdb\ufffdc\ufffdd');
    expect(csvText('a\r\nb')).toBe('"a\r\nb"');
  });

  it.each(reports())(
    'of $kind in $language has the same number of fields in each line, and a byte order mark',
    (one) => {
      const csv = text(csvOf(one));
      expect(csv.startsWith('\ufeff')).toBe(true);
      const lines = fieldsOf(csv.slice(1));
      expect(new Set(lines.map((fields) => fields.length)).size).toBe(1);
      for (const { key, rows } of one.tables)
        expect(lines.filter(([first]) => first === key)).toHaveLength(rows.length + 1);
      expect(lines.filter(([first]) => first === 'checkpoint').map((fields) => fields[2])).toEqual([
        String(one.checkpoint.size),
        one.checkpoint.rootHash,
        one.checkpoint.text,
      ]);
    },
  );
});

describe('a share in CSV', () => {
  const written = (value: number): string => {
    const one = report('availability');
    const summary = [{ key: 'presentShare', label: 'present', kind: 'share' as const, value }];
    return /^summary,present,([^,]*)/m.exec(text(csvOf({ ...one, summary })))?.[1] ?? '';
  };

  it('is rounded down, so that a month with one missing second is not complete', () => {
    expect([1, 1 - 1 / 2_592_000, 0.29, 0.999_999, 0].map(written)).toEqual(['1', '0.999999', '0.29', '0.999999', '0']);
  });
});

describe('JSON', () => {
  it.each(reports())('of $kind in $language is read back with every row', (one) => {
    const read = JSON.parse(text(jsonOf(one))) as Record<string, unknown> & { tables: Record<string, object[]> };
    expect(read).toMatchObject({ schema: 'umpire.report/2', kind: one.kind, checkpoint: one.checkpoint });
    for (const { key, rows } of one.tables) expect(read.tables[key]).toHaveLength(rows.length);
  });

  it.each(REPORT_KINDS)('of %s has the same fields and values in every language', (kind) => {
    const shape = (value: unknown): unknown =>
      Array.isArray(value)
        ? value.map(shape)
        : value !== null && typeof value === 'object'
          ? Object.entries(value).map(([key, one]) => [key, shape(one)])
          : typeof value;
    const read = (language: 'en' | 'fr') => JSON.parse(text(jsonOf(report(kind, language)))) as object;
    expect(shape(read('fr'))).toEqual(shape(read('en')));
  });

  it('has times in ISO 8601, durations in seconds and shares as fractions', () => {
    const { tables, summary } = JSON.parse(text(jsonOf(report('availability')))) as {
      tables: { clusters: object[]; interruptions: object[] };
      summary: object;
    };
    expect(tables.clusters[2]).toMatchObject({
      cluster: 'Ελλάδα-01',
      presentSeconds: 2_324_160,
      absentSeconds: 267_840,
    });
    expect(tables.interruptions.at(-1)).toMatchObject({ from: '2026-11-27T21:36:00.000Z', to: null, worst: 'absent' });
    expect(summary).toMatchObject({ clusters: 12, presentShare: expect.closeTo(0.97286, 4) as number });
  });
});

describe('formatted values', () => {
  it('percentages are rounded down', () => {
    expect([1, 0.999_999_9, 0.29, 0, 0.999_99].map((share) => writtenShare(share, 'en'))).toEqual([
      '100.000%',
      '99.999%',
      '29.000%',
      '0.000%',
      '99.999%',
    ]);
    expect(writtenShare(0.5, 'fr')).toBe('50,000\u00a0%');
  });

  it('times, durations and counts follow the conventions of the language', () => {
    expect(writtenDay(NOVEMBER, 'fr')).toBe('1er\u00a0nov.\u00a02026');
    expect(writtenTime(plus(NOVEMBER, DAY_MS + 61_000), 'en', { seconds: true })).toBe('2\u00a0Nov\u00a02026 00:01:01');
    expect(writtenDuration(3 * DAY_MS + 3_661_999, 'fr')).toBe('3\u00a0j\u00a001:01:01');
    expect(writtenDuration(999, 'en')).toBe('999\u00a0ms');
    expect([writtenCount(1_234_567, 'en'), writtenCount(1_234_567, 'fr'), writtenCount(-1_000, 'en')]).toEqual([
      '1,234,567',
      '1\u00a0234\u00a0567',
      '−1,000',
    ]);
  });
});

describe('texts', () => {
  it('in French have a no-break space before certain punctuation', () => {
    const all = JSON.stringify(wordsIn('fr'), (_, value: unknown) => (typeof value === 'function' ? undefined : value));
    expect(all.match(/[^\u00a0\d\w"] ?[;:!?»](?=[\s"])| [;:!?»]|« /gu)).toBeNull();
    expect(all).toContain('\u00a0:');
  });
});

describe('the request for a report', () => {
  const now = DECEMBER;
  const codeOf = (from: string, to: string) => {
    const read = reportPeriod(from, to, now);
    return read.ok ? 'ok' : read.findings[0]?.code;
  };

  it('needs a past period of at most 366 days', () => {
    expect(reportPeriod(iso(NOVEMBER), iso(now), now)).toMatchObject({ ok: true, value: PERIOD });
    expect(codeOf(iso(now), iso(NOVEMBER))).toBe('period_invalid');
    expect(codeOf(iso(NOVEMBER), iso(NOVEMBER))).toBe('period_invalid');
    expect(codeOf('November', iso(now))).toBe('period_invalid');
    expect(codeOf(iso(NOVEMBER), iso(plus(now, 1)))).toBe('period_in_future');
    expect(codeOf(iso(plus(now, -366 * DAY_MS)), iso(now))).toBe('ok');
    expect(codeOf(iso(plus(now, -366 * DAY_MS - 1)), iso(now))).toBe('period_too_long');
  });

  it('gives a file name that is safe everywhere', () => {
    const name = (customer: string | null) =>
      reportFileName({ kind: 'access', format: 'pdf', customer, period: PERIOD });
    expect(name('Hôpital Saint-Éloi')).toBe('umpire-access-hopital-saint-eloi-2026-11.pdf');
    expect(name(null)).toBe('umpire-access-2026-11.pdf');
    for (const hostile of ['../../etc/passwd', 'a"b\r\nX: y', 'кластер', '=1', 'x'.repeat(300)])
      expect(name(hostile)).toMatch(/^umpire-access(-[a-z0-9-]{1,40})?-2026-11\.pdf$/);
  });
});
