import { describe, expect, it } from 'vitest';
import { mappingsOf, SOURCES } from '../../../../src/reports/rules/framework-map.ts';
import { LEFT_OUT_KINDS } from '../../../../src/reports/rules/kinds/changes.ts';
import { ARBITER_CHECKS, COPY_CHECK, TEST_CHECKS } from '../../../../src/conformance/rules/arbiter-checks.ts';
import { INSTANCE_CHECKS } from '../../../../src/conformance/rules/instance-checks.ts';
import { CLUSTER_CHECKS } from '../../../../src/conformance/rules/cluster-checks.ts';
import { NODE_CHECKS } from '../../../../src/conformance/rules/node-checks.ts';
import { CAN_RECONNECT, TUNNEL_KEYS_ONLY } from '../../../../src/conformance/rules/connection-checks.ts';
import { RESTRICTION_CHECKS } from '../../../../src/conformance/rules/restriction-checks.ts';
import { HOUR_MS } from '../../../../src/kernel/time.ts';
import { AUDIT_KINDS } from '../../../../src/audit/rules/event.ts';
import { FRAMEWORKS, REPORT_KINDS, REPORT_LANGUAGES } from '../../../../src/reports/rules/report-kind.ts';
import { CHECK_NAMES } from '../../../../src/diagnosis/rules/words/checks.ts';
import { wordsIn } from '../../../../src/reports/rules/words/words.ts';
import { JOB_KINDS } from '../../../../src/changes/engine/records/job-requests.schema.ts';
import type { ReportDocument } from '../../../../src/reports/rules/document.ts';
import { certificates, configuration, jobs, report, reports } from './world.ts';
import { OLD_HOST_CHECK, REVOCATION_CHECK } from '../../../../src/conformance/rules/refusal-checks.ts';

const figures = ({ summary }: ReportDocument): Record<string, unknown> =>
  Object.fromEntries(summary.map(({ key, value }) => [key, value]));
const rowsOf = ({ tables }: ReportDocument, key: string) => tables.find((table) => table.key === key)?.rows ?? [];

describe('every report', () => {
  it.each(reports())('$kind in $language has a value for each column in every row', ({ tables }) => {
    for (const { rows, columns } of tables) for (const row of rows) expect(row).toHaveLength(columns.length);
    for (const { columns } of tables) {
      const keys = columns.map(({ key }) => key);
      expect(new Set(keys).size).toBe(keys.length);
      const titles = columns.map(({ title }) => title);
      expect(new Set(titles).size, titles.join()).toBe(titles.length);
    }
  });

  it.each(REPORT_KINDS)('%s has the same content in both languages', (kind) => {
    const values = ({ summary, tables }: ReportDocument) => [summary.map(({ value }) => value), tables[0]?.rows.length];
    expect(values(report(kind, 'fr'))).toEqual(values(report(kind, 'en')));
    expect(report(kind, 'fr').title).not.toBe(report(kind, 'en').title);
  });
});

describe('a certificates report', () => {
  it('counts all certificates in its summary', () => {
    const all = certificates();
    expect(figures(report('certificates'))).toEqual({
      inUse: all.filter(({ state }) => state === 'installed').length,
      endsWithin30Days: 6,
      ended: 2,
      notOurs: 2,
      revoked: 2,
      endedInPeriod: 2,
    });
  });

  it('sorts certificates by their expiry', () => {
    const { tables } = report('certificates');
    const column = tables[0]?.columns.findIndex(({ key }) => key === 'notAfter') ?? -1;
    const ends = tables[0]?.rows.map((row) => row[column] as number | null) ?? [];
    expect(ends).toEqual(ends.toSorted((a, b) => (a ?? Infinity) - (b ?? Infinity)));
    expect(ends.at(-1)).toBeNull();
  });
});

describe('reports of jobs', () => {
  it.each(['changes', 'rotations'] as const)('%s: completed, not completed and in progress add up', (kind) => {
    const { jobs: all, done, notDone, underWay } = figures(report(kind)) as Record<string, number>;
    expect((done ?? 0) + (notDone ?? 0) + (underWay ?? 0)).toBe(all);
    expect(all).toBeGreaterThan(3);
  });

  it('changes include all jobs and configuration changes', () => {
    const made = report('changes');
    expect(rowsOf(made, 'jobs')).toHaveLength(jobs().length);
    expect(rowsOf(made, 'configuration')).toHaveLength(configuration().length);
    expect(figures(made)).toMatchObject({ configuration: configuration().length, people: 2 });
  });

  it('access sums up the commands on hosts', () => {
    const made = report('access');
    const commands = rowsOf(made, 'sessions').reduce((sum, row) => sum + Number(row[6]), 0);
    expect(figures(made)).toMatchObject({ commands, failed: 2, tokens: 2, actingTokens: 1, hosts: 12 });
  });

  it.each(REPORT_LANGUAGES)('every kind of job has a name in %s', (language) => {
    expect(Object.keys(wordsIn(language).jobKinds).toSorted()).toEqual(JOB_KINDS.toSorted());
  });

  it.each(REPORT_LANGUAGES)('every kind of audit event has a name in %s', (language) => {
    expect(Object.keys(wordsIn(language).changeKinds).toSorted()).toEqual(AUDIT_KINDS.toSorted());
  });

  it('changes names each kind of event that it leaves out', () => {
    const notes = report('changes').notes.join();
    expect(LEFT_OUT_KINDS.filter((kind) => !notes.includes(wordsIn('en').changeKinds[kind]))).toEqual([]);
  });
});

describe('a conformance report', () => {
  it('counts subjects that were never checked as unknown', () => {
    expect(figures(report('conformance'))).toEqual({
      subjects: 13,
      due: 0,
      conformant: 9,
      notConformant: 2,
      unknown: 2,
      met: 32,
      failed: 2,
      unseen: 1,
      changed: 3,
      deviations: 2,
    });
  });

  it('lists failed checks with shortened instructions, and counts each rule', () => {
    const made = report('conformance');
    const notMet = rowsOf(made, 'notMet');
    expect(notMet.map((row) => row[4])).toEqual(['failed', 'unknown', 'failed']);
    for (const row of notMet) expect(String(row.at(-1)).length).toBeLessThanOrEqual(400);
    expect(rowsOf(made, 'rules')).toEqual([
      ['clock_right', 11, 0, 1, 0],
      ['port_open_to_nodes_only', 0, 1, 0, 0],
      ['tls_in_config', 21, 1, 0, 0],
    ]);
  });

  it('lists all checks only for a single customer', () => {
    const one = report('conformance', 'en', { customer: { id: 'c', name: 'Müller' } });
    expect(rowsOf(one, 'checks')).toHaveLength(35);
    expect(rowsOf(report('conformance'), 'checks')).toEqual([]);
  });

  it('sorts deviations by time, and shows the length of finished ones', () => {
    const rows = rowsOf(report('conformance', 'fr'), 'deviations');
    expect(rows.map((row) => row[4])).toEqual([6 * HOUR_MS, null]);
    expect(rows[0]?.[5]).toBe('L’horloge est à l’heure · corosync.conf fait exiger TLS par le dispositif');
  });

  it.each(REPORT_LANGUAGES)('names every check in %s', (language) => {
    const all = [
      ...ARBITER_CHECKS,
      ...INSTANCE_CHECKS,
      ...Object.values(TEST_CHECKS),
      COPY_CHECK,
      OLD_HOST_CHECK,
      REVOCATION_CHECK,
      ...NODE_CHECKS,
      CAN_RECONNECT,
      ...RESTRICTION_CHECKS,
      ...CLUSTER_CHECKS,
      TUNNEL_KEYS_ONLY,
    ];
    expect(Object.keys(CHECK_NAMES[language]).toSorted()).toEqual([...new Set(all.map(({ code }) => code))].toSorted());
  });
});

describe('mappings to frameworks', () => {
  it.each(REPORT_KINDS.filter((kind) => kind !== 'summary'))(
    '%s has requirements from each framework without duplicates',
    (kind) => {
      for (const framework of FRAMEWORKS) {
        const mappings = mappingsOf(kind, [framework]);
        expect(mappings.length).toBeGreaterThan(0);
        expect(new Set(mappings.map(({ control }) => control)).size).toBe(mappings.length);
      }
    },
  );

  it('name their source, and never claim compliance', () => {
    const all = REPORT_KINDS.flatMap((kind) => mappingsOf(kind, FRAMEWORKS));
    for (const { framework } of all) expect(SOURCES[framework].source).not.toBe('');
    expect(JSON.stringify(all)).not.toMatch(/compl(y|ies|iant)|conform|certifi(es|ed) /i);
  });

  it('use the numbers of their source', () => {
    const forms = { iso27001: /^A\.[5-8]\.\d{1,2}$/, soc2: /^(CC[1-9]|A1)\.\d$/, nis2: /^21\(2\)\([a-j]\)$/ };
    for (const { framework, control } of REPORT_KINDS.flatMap((kind) => mappingsOf(kind, FRAMEWORKS)))
      expect(control).toMatch(forms[framework]);
  });

  it('are only included on request', () => {
    expect(report('changes', 'en', { frameworks: [] }).tables.map(({ key }) => key)).not.toContain('frameworks');
    expect(rowsOf(report('changes', 'en', { frameworks: ['nis2'] }), 'frameworks').map(([name]) => name)).toEqual([
      'NIS 2',
    ]);
  });
});
