import { describe, expect, it } from 'vitest';
import { MINUTE_MS } from '../../../src/kernel/time.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { addressOf } from '../fake-cluster.ts';
import { startLockApp, whenWaiting } from './lock-app.ts';

describe('The return of a node with the reboot lock', () => {
  const app = forEachTest(startLockApp);

  it('does not say that the peer is away if it was read just before the node rejoined', async () => {
    const { id } = await app.grant();
    const { cluster, printed } = app.hosts;
    cluster.down.add(1);
    printed.set(addressOf(2), cluster.viewOf(cluster.node(addressOf(2))));
    app.reboot();
    await app.release(id);
    const usual = [{ subject: app.names[0], severity: 'info', params: { reason: 'unsettled' } }];
    expect((await app.round(id)).findings).toMatchObject(usual);
    // An overdue lock shows each reason.
    app.clock.advance(60 * MINUTE_MS);
    const waitsFor = (await app.round(id)).findings.map(({ code }) => code);
    expect(waitsFor).toContain('membership_differs');
    expect(waitsFor).not.toContain('node_not_back');
  });

  it('is taken up again as soon as the fault that has ended it is over', async () => {
    const { id } = await app.grant(1, { reboots: false });
    app.hosts.before('mark-lock.sh', () => void (app.hosts.cluster.arbiterIsDown = true));
    await app.release(id);
    const ended = app.round(id);
    await whenWaiting(app, id, 'ssh_connect_timeout');
    await app.passInJob(MINUTE_MS);
    const { jobId } = await ended;
    app.hosts.leave('mark-lock.sh');
    expect(await app.round(id)).toMatchObject({ state: 'returning', jobId });
    app.hosts.cluster.arbiterIsDown = false;
    expect(await app.round(id)).toMatchObject({ state: 'released' });
  });
});
