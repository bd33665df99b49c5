import { describe, expect, it } from 'vitest';
import { MINUTE_MS } from '../../../src/kernel/time.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { takeOwnForPrepared } from '../changes/own-instance.ts';
import { startRestrictedApp, type ShownFinding } from './restricted-app.ts';

const app = forEachTest(startRestrictedApp);

const errorsIn = (findings: readonly ShownFinding[]) => findings.filter(({ severity }) => severity === 'error');
const scripts = (): string[] => app.hosts.changes.map(({ script }) => script);

describe('a plan on a restricted cluster', () => {
  it('asks for a window that lasts long enough and that the nodes accept, with the command', async () => {
    await takeOwnForPrepared(app, app.arbiterId, app.customerId);
    const move = { kind: 'move', clusterId: app.clusterId };
    const without = await app.plan(move);
    expect(without.steps.map(({ name }) => name)).toContain('hand-over-devices');
    expect(errorsIn(without.findings)).toMatchObject([
      {
        code: 'window_needed',
        params: { customerId: app.customerId, minutes: 30 },
        action: { command: "umpire window --customer 'The customer'" },
      },
    ]);
    const why = async () => errorsIn((await app.plan(move)).findings).map(({ message }) => message);
    await app.openWindow(60, 'stranger');
    expect(await why()).toEqual([expect.stringContaining('do not know the key of stranger')]);
    await app.openWindow(29);
    expect(await why()).toEqual([expect.stringContaining('ends in less than 30 minutes')]);
    await app.openWindow(31);
    expect(await app.run({ ...move, confirmed: without.outline })).toMatchObject({ state: 'done' });
    expect(app.refusals()).toEqual([]);
  });

  it('asks for one signature after an upgrade, which a revocation and a job in a window do without', async () => {
    const rotation = { kind: 'rotate', clusterId: app.clusterId };
    const needed = [{ code: 'signature_needed', action: { command: 'umpire restrict --sign' } }];
    await app.signScripts(['adopt-certificate.sh']);
    const plan = await app.plan(rotation);
    expect(plan.steps).not.toEqual([]);
    expect(errorsIn(plan.findings)).toMatchObject(needed);
    expect(app.refusals()).toEqual([]);

    await app.signScripts(['gather-node.sh']);
    expect(errorsIn((await app.plan(rotation)).findings)).toMatchObject(needed);
    await app.openWindow(10);
    expect(await app.run(rotation)).toMatchObject({ state: 'done' });

    app.clock.advance(10 * MINUTE_MS);
    expect(await app.run({ ...rotation, kind: 'revoke', options: { nodeId: 1 } })).toMatchObject({ state: 'done' });
  });

  it('restarts qnetd for its new certificate in a hand-over only if a window is open', async () => {
    expect(await app.ended(await app.rotateServer())).toMatchObject({ state: 'done' });
    expect(scripts()).not.toContain('prepare-device.sh');
    await app.openWindow(60);
    expect(await app.ended(await app.rotateServer())).toMatchObject({ state: 'done' });
    expect(scripts()).toContain('hold-device.sh');
    expect(app.refusals()).toEqual([]);
  });
});

describe('a rotation of the SSH key', () => {
  it('waits for a window without asking the gates', async () => {
    const path = `/v1/ssh-credentials/${app.credentialId}`;
    await app.admin.post(`${path}/rotation`).expect(202);
    await app.tick('rotate-ssh-keys');
    const waiting = { code: 'window_needed', action: { command: "umpire window --customer 'The customer'" } };
    expect((await app.admin.get(path)).body.rotation).toMatchObject({
      phase: 'installing',
      findings: [waiting, waiting],
    });
    await app.openWindow(60);
    app.clock.advance(5 * MINUTE_MS);
    await app.tick('rotate-ssh-keys');
    expect((await app.admin.get(path)).body.rotation?.phase).not.toBe('installing');
    expect(app.refusals()).toEqual([]);
  });
});
