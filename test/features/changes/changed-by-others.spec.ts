import { beforeEach, describe, expect, it } from 'vitest';
import { cmapOf } from '../../../src/corosync/conf/cmap.ts';
import { parse } from '../../../src/corosync/conf/parse.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { addressOf, CLUSTER_NAME, told, type FakeNode } from '../fake-cluster.ts';
import { created, dryRun, startJobsApp } from './jobs-app.ts';

let first: FakeNode, second: FakeNode, template: string, onboarded: string;

const request = () => ({ kind: 'reconcile', clusterId: app.clusterId });
const reconcile = async () => app.ended(await created(app.admin, '/v1/jobs', request(), 202));
const planOf = (options: object = {}) => dryRun(app, { ...request(), options });

const app = forEachTest(startJobsApp);
beforeEach(async () => {
  [first, second] = [app.hosts.cluster.node(addressOf(1)), app.hosts.cluster.node(addressOf(2))];
  template = first.config;
  await app.ended(await app.onboard());
  onboarded = first.config;
  app.hosts.calls.length = 0;
});

const cmapLinesOf = (text: string): string[] => {
  const conf = parse(text);
  return [...cmapOf(conf.ok ? conf.value : expect.fail())].map(([key, value]) => `${key} (str) = ${value.text}\n`);
};

describe('an edit of corosync.conf that corosync has not loaded (invariant 53)', () => {
  const TOKEN = '  token: 60000\n';
  const edit = (totem: string, quorum = ''): void => {
    for (const node of [first, second]) {
      app.hosts.printed.set(node.address, { cmap: told(cmapLinesOf(node.config).join('')) });
      node.config = node.config.replace('totem {\n', `$&${totem}`).replace('quorum {\n', `$&${quorum}`);
    }
  };
  const REFUSED = {
    allowed: false,
    findings: expect.arrayContaining([
      expect.objectContaining({ code: 'config_not_running', message: expect.stringContaining('in: totem.token.') }),
    ]),
  };

  it('is named by each job that would reload it', async () => {
    edit(TOKEN, '  two_node: 1\n');
    expect(await planOf()).toMatchObject(REFUSED);
    expect(await dryRun(app, { ...request(), kind: 'offboard' })).toMatchObject(REFUSED);
  });

  it('is named by an onboarding', async () => {
    await app.ended(await created(app.admin, '/v1/jobs', { ...request(), kind: 'offboard' }, 202));
    edit(TOKEN);
    expect(await dryRun(app, { ...request(), kind: 'onboard' })).toMatchObject(REFUSED);
  });

  it('stops no job that reloads nothing', async () => {
    edit(TOKEN);
    expect(await planOf()).toMatchObject({ allowed: true });
    expect(await dryRun(app, { ...request(), kind: 'rotate' })).toMatchObject({ allowed: true });
  });

  it('stops no job that changes this very setting', async () => {
    edit('', '  two_node: 1\n');
    expect(await reconcile()).toMatchObject({ state: 'done' });
  });
});

describe('a corosync.conf that a tool has put back', () => {
  beforeEach(() => {
    const running = cmapLinesOf(onboarded);
    const linesOf = (prefix: string): string => running.filter((line) => line.startsWith(prefix)).join('');
    for (const node of [first, second]) {
      node.config = template;
      const names = linesOf('totem.config_version') + linesOf('totem.cluster_name') + linesOf('nodelist.');
      app.hosts.printed.set(node.address, { cmap: told(linesOf('')), runningVersion: told(names) });
    }
  });

  it('is only written, and the plan shows how', async () => {
    expect((await planOf()).changes[0].diff).toContain('+  device {');
    expect(await reconcile()).toMatchObject({ state: 'done', findings: [{ code: 'config_reverted' }] });
    expect([first.config, second.config]).toEqual([onboarded, onboarded]);
    expect(new Set(app.hosts.changes.map(({ script }) => script))).toEqual(new Set(['swap-config.sh']));
  });

  it('keeps an edit that somebody makes meanwhile, and the other node gets its file back (invariants 9, 12)', async () => {
    const edited = `${template}# mine\n`;
    app.hosts.before('swap-config.sh', () => void (second.config = edited), second.address);
    expect(await reconcile()).toMatchObject({ state: 'undone', finding: { code: 'config_changed' } });
    expect([first.config, second.config]).toEqual([template, edited]);
  });

  const raiseVersion = (more = ''): string => {
    const text = template.replace(/config_version: \d+\n/, `config_version: 20\n${more}`);
    for (const node of [first, second]) node.config = text;
    return text;
  };

  it('gets the running version in place of a higher one, and no job advises a reload', async () => {
    raiseVersion();
    expect((await dryRun(app, { kind: 'offboard', clusterId: app.clusterId })).findings).toContainEqual(
      expect.objectContaining({ code: 'config_not_running', message: expect.stringContaining('Do not reload') }),
    );
    expect(await reconcile()).toMatchObject({ state: 'done', findings: [{ code: 'config_reverted' }] });
    expect([first.config, second.config]).toEqual([onboarded, onboarded]);
  });

  it('is refused with the name of any other difference (invariant 13)', async () => {
    raiseVersion('  token: 5000\n');
    expect(await planOf()).toMatchObject({
      allowed: false,
      findings: [{ code: 'config_not_running', message: expect.stringMatching(/Do not reload.* in: totem\.token\./) }],
    });
  });

  it('keeps the higher version if corosync reads it after the plan (invariants 9, 36)', async () => {
    const raised = raiseVersion();
    app.hosts.before('swap-config.sh', () => void (first.runningVersion = second.runningVersion = '20'));
    expect(await reconcile()).toMatchObject({ state: 'undone', finding: { code: 'config_changed' } });
    expect([first.config, second.config]).toEqual([raised, raised]);
  });

  it('is not touched while a node is away, or by a request for more (invariant 3)', async () => {
    expect(await planOf({ nodesWillChange: true })).toMatchObject({ allowed: false });
    app.hosts.cluster.down.add(2);
    expect(await planOf()).toMatchObject({ allowed: false });
  });
});

describe('a cluster at another qnetd', () => {
  const dial = (host: string, isListed: boolean): void => {
    for (const node of [first, second]) {
      const { stdout } = app.hosts.cluster.viewOf(node).device;
      node.config = onboarded.replace(/host: .*/, `host: ${host}`);
      app.hosts.printed.set(node.address, { device: told(stdout.replace('10.77.0.2', host)) });
    }
    if (!isListed) for (const node of [first, second]) node.instance = '5999';
  };

  it('is taken back only with its own option, and never by a campaign (invariant 53)', async () => {
    dial('192.0.2.9', false);
    expect(await planOf()).toMatchObject({
      allowed: false,
      questions: [{ code: 'takes_cluster_back', options: { takeBack: true } }],
    });
    for (const options of [{}, { acceptOddNodeRisk: true }])
      await app.admin
        .post('/v1/jobs')
        .send({ ...request(), options })
        .expect(409);
    expect(await planOf({ takeBack: true })).toMatchObject({ allowed: true, questions: [] });
    const campaign = { kind: 'move', reason: 'a test', selector: { everything: true } };
    const id = await created(app.admin, '/v1/campaigns', campaign, 202);
    const members = async (): Promise<unknown> => {
      await app.tick('drive-campaigns');
      return (await app.admin.get(`/v1/campaigns/${id}/members`).expect(200)).body.items;
    };
    await expect
      .poll(members)
      .toMatchObject([{ state: 'refused', finding: { code: 'takes_cluster_back', subject: CLUSTER_NAME } }]);
    expect(app.hosts.changes).toEqual([]);
  });

  it('is not one that reaches its own qnetd by an earlier address', async () => {
    dial('earlier.example', true);
    expect(await planOf()).toMatchObject({ allowed: true, questions: [] });
  });
});
