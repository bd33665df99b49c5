/** @module-tag thorough */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import supertest from 'supertest';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { QnetdInstance } from '../../../../src/inventory/arbiters/arbiter.entity.ts';
import { Certificate } from '../../../../src/certificates/certificate.entity.ts';
import type { HostAddress } from '../../../../src/kernel/names.ts';
import { Job } from '../../../../src/changes/engine/records/job.entity.ts';
import { randomUUIDv7 } from '../../../../src/platform/crypto/random.ts';
import { insertRows } from '../../../../src/platform/database/rows.ts';
import { SshFailure } from '../../../../src/platform/ssh/ssh-failure.ts';
import { SSH, type Ssh, type SshTarget } from '../../../../src/platform/ssh/ssh.ts';
import { startJobsApp, type JobsApp } from '../../changes/jobs-app.ts';
import { putInstanceState, putState } from '../../vote-rows.ts';
import { freePort } from '../../../machine/free-port.ts';

const DOCKER = join(import.meta.dirname, '../../../../docker');
const textOf = (file: string): string => readFileSync(join(DOCKER, file), 'utf8');
const DASHBOARD = textOf('grafana/dashboards/umpire.json');
const RULES = textOf('prometheus/umpire.rules.yml');
const RULE_TESTS = textOf('prometheus/umpire.test.yml');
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
    const { text } = await app.nobody.get('/metrics').expect(200);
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

/** A frozen job, a qnetd certificate and an unreachable host each add their own labels. */
const everythingThatHappensSeldom = async ({ database, umpire, ssh, arbiterId }: JobsApp, instanceId: string) => {
  const { manager } = database.read;
  const [job] = await manager.find(Job);
  const [certificate] = await manager.find(Certificate);
  if (!job || !certificate) throw new Error('nothing was onboarded');
  await database.write(async (tx) => {
    await insertRows(tx, Job, { ...job, id: randomUUIDv7(), arbiterId, state: 'frozen' });
    await tx.manager.update(QnetdInstance, { id: instanceId }, { serverCertificateId: certificate.id });
  });
  ssh.answer = () => Promise.reject(new SshFailure('ssh_unreachable', 'h' as HostAddress));
  await expect(umpire.app.get<Ssh>(SSH).connect({} as SshTarget, { deadlineMs: 1_000 })).rejects.toThrow(SshFailure);
};

const promtool = (...args: string[]) =>
  spawnSync('promtool', args, { cwd: join(DOCKER, 'prometheus'), encoding: 'utf8' });

describe('promtool', { tags: 'prometheus' }, () => {
  it.each([
    ['accepts the configuration', ['check', 'config', 'prometheus.yml']],
    ['accepts the rules', ['check', 'rules', 'umpire.rules.yml']],
    ['sees each rule fire when it should, and not before', ['test', 'rules', 'umpire.test.yml']],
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
    const folder = mkdtempSync(join(tmpdir(), 'umpire-prometheus-'));
    const config = {
      global: { scrape_interval: '1s', evaluation_interval: '1s' },
      rule_files: [join(DOCKER, 'prometheus/umpire.rules.yml')],
      scrape_configs: [{ job_name: 'umpire', static_configs: [{ targets: [new URL(app.url).host] }] }],
    };
    writeFileSync(join(folder, 'config.yml'), JSON.stringify(config));
    const address = `127.0.0.1:${await freePort()}`;
    const flags = [`--config.file=${folder}/config.yml`, `--storage.tsdb.path=${folder}/data`];
    const prometheus = spawn('prometheus', [...flags, `--web.listen-address=${address}`], { stdio: 'ignore' });
    onTestFinished(async () => {
      prometheus.kill('SIGKILL');
      await once(prometheus, 'exit');
      rmSync(folder, { recursive: true });
    });
    const api = supertest(`http://${address}/api/v1`);
    const rules = async (): Promise<{ health: string; state?: string }[]> =>
      (await api.get('/rules').expect(200)).body.data.groups.flatMap((group: { rules: unknown }) => group.rules);
    const resultOf = async (query: string): Promise<unknown[]> =>
      (await api.get('/query').query({ query }).expect(200)).body.data.result;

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
