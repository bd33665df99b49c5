/** @module-tag thorough */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { startJobsApp, type JobsApp } from '../../changes/jobs-app.ts';
import { announcedReboot, everythingThatHappensSeldom, incidentAndFailingRenewals } from './seldom.ts';
import { putInstanceState, putState } from '../../vote-rows.ts';
import { startPrometheus } from './prometheus.ts';

const DOCKER = join(import.meta.dirname, '../../../../docker');
const textOf = (file: string): string => readFileSync(join(DOCKER, file), 'utf8');
const DASHBOARD = textOf('grafana/dashboards/umpire.json');
const RULES = textOf('prometheus/umpire.rules.yml');
const RULE_TESTS = textOf('prometheus/umpire.test.yml') + textOf('prometheus/attention.test.yml');
const all = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map((match) => match[1] ?? '');

interface Panel {
  readonly title: string;
  readonly type: string;
  readonly datasource: { readonly uid: string };
  readonly targets: readonly { readonly expr: string; readonly instant?: boolean }[];
  readonly fieldConfig: {
    readonly defaults: { readonly thresholds: { readonly steps: readonly { color: string }[] } };
  };
}
const { panels } = JSON.parse(DASHBOARD) as { panels: readonly Panel[] };
const EXPRESSIONS = panels.flatMap(({ targets }) => targets.map(({ expr }) => expr));

/** A metric of Umpire or of the process. Names with a colon belong to recording rules. */
const METRIC = /(?<![\w:])((?:umpire|nodejs|process)_\w+)(?!:)/g;
/** Labels that Prometheus itself adds to what it scrapes, and those that a histogram has. */
const ADDED = ['instance', 'job', 'le'];

describe('the dashboard and the alert rules', () => {
  let app: JobsApp;
  /** The labels of each metric that the service exports. */
  const exported = new Map<string, Set<string>>();
  const labelsOf = (metric: string) => exported.get(metric) ?? exported.get(metric.replace(/_(bucket|count|sum)$/, ''));

  beforeAll(async () => {
    app = await startJobsApp();
    await app.ended(await app.onboard());
    await putState(app, app, 'ok');
    const { body } = await app.admin.get(`/v1/arbiters/${app.arbiterId}`).expect(200);
    await putInstanceState(app, { instanceId: body.instances[0].id, arbiterId: app.arbiterId }, 'ok');
    await everythingThatHappensSeldom(app, body.instances[0].id as string);
    const scrape = async (): Promise<string> => (await app.nobody.get('/metrics').expect(200)).text;
    const windowId = await announcedReboot(app, body.instances[0].id as string);
    const inMaintenance = await scrape();
    await app.admin.delete(`/v1/maintenance-windows/${windowId}`).set('If-Match', '*').expect(204);
    await incidentAndFailingRenewals(app, body.instances[0].id as string);
    const text = inMaintenance + (await scrape());
    for (const name of all(text, /^# TYPE (\S+)/gm)) exported.set(name, new Set(ADDED));
    for (const [, name = '', labels = ''] of text.matchAll(/^(\w+)\{(.*)\} /gm))
      for (const label of all(labels, /(\w+)="/g)) labelsOf(name)?.add(label);
  });
  afterAll(() => app.close());

  it.each([
    ['the dashboard', EXPRESSIONS.join('\n')],
    ['the rules', RULES.replace(/^ +(summary|description):.*$/gm, '')],
  ])('use only metrics that the service exports: %s', (_, text) => {
    const named = [...new Set(all(text.replace(/^ *#.*$/gm, ''), METRIC))];
    expect(named.length).toBeGreaterThan(7);
    expect(named.filter((name) => labelsOf(name) === undefined)).toEqual([]);
  });

  it.each([
    ['the dashboard', EXPRESSIONS.join('\n')],
    ['the rules', RULES],
  ])('use only labels that the metrics have: %s', (_, text) => {
    const asked = [...text.matchAll(/(?<![\w:])(umpire_\w+)\{([^}]*)\}/g)];
    expect(asked.length).toBeGreaterThan(5);
    for (const [, metric = '', selector = ''] of asked)
      for (const label of all(selector, /(\w+)(?==|!=|=~)/g))
        expect([...(labelsOf(metric) ?? [])], metric).toContain(label);
  });

  it('test the rules with real metrics', () => {
    const series = [...RULE_TESTS.matchAll(/series: '(umpire_\w+)\{([^}]*)\}'/g)];
    expect(series.length).toBeGreaterThan(15);
    for (const [, metric = '', labels = ''] of series)
      for (const label of all(labels, /(\w+)="/g)) expect([...(labelsOf(metric) ?? [])], metric).toContain(label);
  });

  it('have a test in which each alert rule fires', () => {
    const alerts = all(RULES, /- alert: (\w+)/g);
    const seen = all(RULE_TESTS, /alertname: (\w+)\n +exp_alerts:\n/g);
    expect(alerts.filter((alert) => !seen.includes(alert))).toEqual([]);
  });

  it('use metrics that are all documented', () => {
    const document = readFileSync(join(DOCKER, '../docs/reference/metrics.md'), 'utf8');
    const ours = [...exported.keys()].filter((name) => name.startsWith('umpire_'));
    expect(ours.length).toBeGreaterThan(15);
    expect(ours.filter((name) => !document.includes(`\`${name}`))).toEqual([]);
  });

  it('show no old value in a single figure, and no green without data', () => {
    const figures = panels.filter(({ type }) => type === 'stat');
    expect(figures.length).toBeGreaterThan(5);
    for (const { title, targets, fieldConfig } of figures) {
      expect(targets[0]?.instant, title).toBe(true);
      expect(fieldConfig.defaults.thresholds.steps[0]?.color, title).not.toBe('green');
    }
  });

  it('use the provisioned data source', () => {
    const [uid] = all(textOf('grafana/provisioning/datasources/prometheus.yaml'), /uid: (\S+)/g);
    expect(panels.length).toBeGreaterThan(15);
    for (const panel of panels) expect(panel.datasource.uid, panel.title).toBe(uid);
  });
});

const promtool = (...args: string[]) =>
  spawnSync('promtool', args, { cwd: join(DOCKER, 'prometheus'), encoding: 'utf8' });

describe('promtool', { tags: 'prometheus' }, () => {
  it.each([
    ['accepts the configuration', ['check', 'config', 'prometheus.yml']],
    ['accepts the rules', ['check', 'rules', 'umpire.rules.yml']],
    ['sees each rule fire when it should, and not before', ['test', 'rules', 'umpire.test.yml']],
    ['sees none fire for announced maintenance', ['test', 'rules', 'attention.test.yml']],
  ])('%s', (_, args) => {
    const { status, stdout, stderr } = promtool(...args);
    expect(stdout + stderr).not.toMatch(/FAILED/);
    expect(status).toBe(0);
  });

  it('accepts every query of the dashboard', () => {
    const rules = EXPRESSIONS.map((expr, index) => ({
      record: `asked:${index}`,
      expr: expr.replaceAll('$customer', '.*').replaceAll('$arbiter', '.*'),
    }));
    const folder = mkdtempSync(join(tmpdir(), 'umpire-dashboard-'));
    const file = join(folder, 'dashboard.yml');
    writeFileSync(file, JSON.stringify({ groups: [{ name: 'dashboard', rules }] }));
    const { status, stdout, stderr } = promtool('check', 'rules', file);
    rmSync(folder, { recursive: true });
    expect(stdout + stderr).not.toMatch(/FAILED/);
    expect(status).toBe(0);
  });

  it('runs the rules and the queries of the dashboard in a Prometheus that scrapes the service', async () => {
    const app = await startJobsApp();
    onTestFinished(() => app.close());
    await app.ended(await app.onboard());
    await putState(app, app, 'lost');
    const instanceId: string = (await app.admin.get(`/v1/arbiters/${app.arbiterId}`)).body.instances[0].id;
    await putInstanceState(app, { instanceId, arbiterId: app.arbiterId }, 'ok');
    await everythingThatHappensSeldom(app, instanceId);
    const { rules, resultOf } = await startPrometheus(app.url);

    await expect.poll(() => resultOf('count_over_time(up[1m]) >= 4'), { timeout: 60_000 }).toHaveLength(1);
    await expect.poll(async () => (await rules()).map(({ health }) => health)).not.toContain('unknown');
    expect(new Set((await rules()).map(({ health }) => health))).toEqual(new Set(['ok']));
    await expect.poll(() => resultOf(`ALERTS{cluster_id="${app.clusterId}"}`)).not.toEqual([]);
    const titlesWithData = async (some: readonly Panel[]): Promise<string[]> => {
      const titles = [];
      for (const { title, targets } of some) {
        const results = await Promise.all(
          targets.map(({ expr }) => resultOf(expr.replace(/\$(customer|arbiter)/g, '.*'))),
        );
        if (results.flat().length > 0) titles.push(title);
      }
      return titles;
    };
    // On a busy machine a scrape may miss its second, and there is no data until the next one.
    await expect.poll(() => titlesWithData(panels), { interval: 500 }).toEqual(panels.map(({ title }) => title));

    await app.stop();
    const figures = panels.filter(({ type }) => type === 'stat');
    await expect.poll(() => titlesWithData(figures), { timeout: 60_000 }).toEqual(['Umpire']);
    expect(await resultOf(figures[0]!.targets[0]!.expr)).toMatchObject([{ value: [expect.anything(), '0'] }]);
  });

  it('has no alert pending in a real Prometheus during announced maintenance, but once that is cancelled', async () => {
    const app = await startJobsApp();
    onTestFinished(() => app.close());
    await app.ended(await app.onboard());
    const instanceId: string = (await app.admin.get(`/v1/arbiters/${app.arbiterId}`)).body.instances[0].id;
    const windowId = await announcedReboot(app, instanceId);
    const { resultOf } = await startPrometheus(app.url);
    const alerts = async (): Promise<string[]> =>
      ((await resultOf('count by (alertname) (ALERTS{arbiter!=""})')) as { metric: { alertname: string } }[])
        .map(({ metric }) => metric.alertname)
        .toSorted();

    const evaluations = 'count_over_time(umpire:vote_state{state="at-risk"}[1m]) >= 5';
    await expect.poll(() => resultOf(evaluations), { timeout: 120_000 }).toHaveLength(1);
    expect(await resultOf('count_over_time(ALERTS{arbiter!=""}[5m])')).toEqual([]);
    await app.admin.delete(`/v1/maintenance-windows/${windowId}`).set('If-Match', '*').expect(204);
    await expect
      .poll(alerts)
      .toEqual(['UmpireArbiterUnreachable', 'UmpireClusterAtRisk', 'UmpireNoNodeMayFail', 'UmpireVoteAbsent']);
  });

  it('accepts the metrics', async () => {
    const app = await startJobsApp();
    await app.ended(await app.onboard());
    const { text } = await app.nobody.get('/metrics').expect(200);
    const { stdout, stderr } = spawnSync('promtool', ['check', 'metrics'], { input: text, encoding: 'utf8' });
    // promtool also lints names. Prometheus’ client names the process metrics, and certificate lifetimes are usually given in days.
    const complaints = (stdout + stderr).split('\n').filter((line) => /umpire_|error while/.test(line));
    expect(complaints.filter((line) => !line.startsWith('umpire_certificate_days_left use base unit'))).toEqual([]);
    await app.close();
  });
});
