import { forEachTest } from '../../runner/set-up.ts';
import { created, startJobsApp } from './jobs-app.ts';
import { describe, expect, it } from 'vitest';
import { addressOf } from '../../unit/votes/rules/worlds.ts';
import { refusing } from '../fake-hosts.ts';

const app = forEachTest(startJobsApp);

const installed = (): boolean[] => app.hosts.cluster.nodes.map(({ hasSupport }) => hasSupport);
const reconcile = async () =>
  app.ended(await created(app.admin, '/v1/jobs', { kind: 'reconcile', clusterId: app.clusterId }, 202));
const failOnSecondNode = (): void =>
  app.hosts.before('install-support.sh', () => refusing('support_not_installed'), addressOf(2));

describe('the support files', () => {
  it('are removed again if an onboarding is undone (invariant 9)', async () => {
    failOnSecondNode();
    expect(await app.ended(await app.onboard())).toMatchObject({ state: 'undone' });
    expect(installed()).toEqual([false, false]);
  });

  it('are installed by a reconciliation, only on a node that lacks them', async () => {
    await app.ended(await app.onboard());
    app.hosts.cluster.node(addressOf(2)).hasSupport = false;
    const earlier = app.hosts.changes.length;
    expect(await reconcile()).toMatchObject({ state: 'done' });
    const installations = app.hosts.changes.slice(earlier).filter(({ script }) => script === 'install-support.sh');
    expect(installations.map(({ address }) => address)).toEqual([addressOf(2)]);
    expect(installed()).toEqual([true, true]);
  });

  it('stay in an undo on a node that had an older version', async () => {
    await app.ended(await app.onboard());
    const support = { exitCode: 0, stdout: `files ${'0'.repeat(64)}\nalone\nsupervisor\n`, stderr: '' };
    for (const id of [1, 2]) app.hosts.printed.set(addressOf(id), { support });
    failOnSecondNode();
    expect(await reconcile()).toMatchObject({ state: 'undone' });
    expect(installed()).toEqual([true, true]);
  });
});
