/** @module-tag thorough */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { HOUR_MS, iso, plus } from '../../../src/kernel/time.ts';
import { WorkQueue } from '../../../src/platform/queue/queue.ts';
import { PROJECT } from '../../machine/build.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { created } from '../changes/jobs-app.ts';
import { startFleetApp } from '../overview/fleet-app.ts';
import { takeForOnboarded } from '../vote-rows.ts';
import { startZabbix } from './zabbix.ts';

const PATIENTLY = { timeout: 240_000, interval: 1_000 };
const PARTS = ['groups', 'templates', 'items', 'triggers', 'discoveryRules'];
const LOST = 'Spedition Krüger/pve has no quorum, or two';
const AT_RISK = 'Bäckerei Hansen/hansen-pve is at risk or unknown';

type Item = Readonly<Record<'name' | 'lastvalue' | 'error', string>>;

describe('the template in a real Zabbix', { tags: 'zabbix' }, () => {
  const app = forAllTests(startFleetApp);
  const zabbix = forAllTests(startZabbix);
  let hostids: string[];

  const items = (): Promise<Item[]> => zabbix.call('item.get', { hostids, output: ['name', 'lastvalue', 'error'] });
  const values = async () => Object.fromEntries((await items()).map(({ name, lastvalue }) => [name, lastvalue]));
  const problems = async (): Promise<string[]> =>
    (await zabbix.call<{ name: string }[]>('problem.get', { hostids })).map(({ name }) => name).toSorted();

  it('discovers each cluster, and shows what Umpire says about it', async () => {
    await zabbix.call('configuration.import', {
      format: 'yaml',
      source: readFileSync(join(PROJECT, 'docs/zabbix-template.yaml'), 'utf8'),
      rules: Object.fromEntries(PARTS.map((part) => [part, { createMissing: true }])),
    });
    const templates = await zabbix.call('template.get', { output: ['templateid'], filter: { host: 'Umpire by HTTP' } });
    const groups = await zabbix.call('hostgroup.get', { output: ['groupid'], filter: { name: 'Linux servers' } });
    const macros = [
      { macro: '{$UMPIRE.URL}', value: app.url },
      { macro: '{$UMPIRE.TOKEN}', value: (await app.tokenFor({ scopes: ['read'] })).token, type: 1 },
      { macro: '{$UMPIRE.INTERVAL}', value: '2s' },
      { macro: '{$UMPIRE.GRACE}', value: '30s' },
    ];
    ({ hostids } = await zabbix.call<{ hostids: string[] }>('host.create', {
      host: 'umpire',
      groups,
      templates,
      macros,
    }));

    const { body } = await app.admin.get('/v1/fleet/check').expect(200);
    const expected = (body.items as Record<string, string>[]).flatMap((item) =>
      ['status', 'summary'].map((field) => [`${item['customerName']}/${item['clusterName']}: ${field}`, item[field]]),
    );
    expect(expected).toHaveLength(8);
    await expect.poll(values, PATIENTLY).toEqual({
      ...Object.fromEntries(expected),
      'Umpire: answer': '',
      'Umpire: status apart from the votes': 'ok',
      'Umpire: summary apart from the votes': body.others.summary,
    });
    await expect.poll(problems, PATIENTLY).toEqual([AT_RISK, LOST]);
    expect((await items()).filter(({ error }) => error !== '')).toEqual([]);
  });

  it('ends a problem with its fault, and has none for announced maintenance', async () => {
    const period = { from: iso(app.clock.now()), to: iso(plus(app.clock.now(), HOUR_MS)) };
    await created(app.admin, '/v1/maintenance-windows', { arbiterId: app.arbiterId, ...period, reason: 'Reboot' });
    await app.vote('100% Straße/pve', 'at-risk');
    await app.vote('Spedition Krüger/pve', 'ok');
    await expect.poll(values, PATIENTLY).toMatchObject({
      '100% Straße/pve: status': 'ok',
      '100% Straße/pve: summary': expect.stringMatching(/^in announced maintenance, 2 of 3 votes/),
    });
    await expect.poll(problems, PATIENTLY).toEqual([AT_RISK]);
  });

  it('discovers a new cluster, and takes the name of its customer as text', async () => {
    const name = `{$UMPIRE.URL} {HOST.HOST} $1 "x" ${'ü'.repeat(160)}`;
    await app.admin
      .patch(`/v1/customers/${app.id('Bäckerei Hansen')}`)
      .set('If-Match', '*')
      .send({ name })
      .expect(200);
    await takeForOnboarded(app, app.id('Bäckerei Hansen/hansen-lab'));
    await app.vote('Bäckerei Hansen/hansen-lab', 'lost');
    const shown = `($UMPIRE.URL) (HOST.HOST) $ 1 "x" ${'ü'.repeat(66)}/hansen-lab`;
    await expect.poll(problems, PATIENTLY).toContain(`${shown} has no quorum, or two`);
  });

  it('has a problem while Umpire needs attention, and when it is silent', async () => {
    using _ = vi.spyOn(app.umpire.app.get(WorkQueue), 'ping').mockRejectedValue(new Error('The queue is away.'));
    await expect.poll(problems, PATIENTLY).toContain('Umpire needs attention');
    await app.stop();
    await expect.poll(problems, PATIENTLY).toContain('Umpire does not answer');
  });
});
