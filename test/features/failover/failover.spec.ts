import { expect, it } from 'vitest';
import { SCRIPTS } from '../../../src/corosync/scripts.ts';
import { ArbitersStore } from '../../../src/inventory/arbiters/arbiters.store.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { Sandbox } from '../../unit/corosync/scripts/sandbox/sandbox.ts';
import { created, FINGERPRINT, startJobsApp } from '../changes/jobs-app.ts';
import { takeOwnForPrepared } from '../changes/own-instance.ts';
import { onEachDatabase } from '../each-database.ts';
import { refusing } from '../fake-hosts.ts';

onEachDatabase('Standbys', (start) => {
  const app = forEachTest(() => startJobsApp({ start }));

  const standby = (number: number, rest = {}) => ({
    name: `standby-${number}`,
    address: `192.0.2.${200 + number}`,
    credentialId: app.credentialId,
    hostKeyFingerprint: `SHA256:${String(number).repeat(42)}A`,
    standbyFor: app.arbiterId,
    ...rest,
  });
  const refusalOf = async (path: string, body: object): Promise<unknown> =>
    (await app.admin.post(path).send(body).expect(409)).body.code;

  it('allow one standby, on a host of its own, which takes no work', async () => {
    expect(await refusalOf('/v1/arbiters', standby(1, { hostKeyFingerprint: FINGERPRINT }))).toBe('host_taken');
    const id = await created(app.admin, '/v1/arbiters', standby(1));
    expect(await refusalOf('/v1/arbiters', standby(2))).toBe('standby_exists');
    expect(await refusalOf('/v1/arbiters', standby(2, { standbyFor: id }))).toBe('arbiter_is_standby');
    const move = { kind: 'move', reason: 'a test', selector: { everything: true }, toArbiterId: id };
    expect(await refusalOf('/v1/campaigns', move)).toBe('arbiter_is_standby');
    const prepare = { kind: 'prepare-arbiter', arbiterId: id, options: { customerId: app.customerId } };
    expect(await refusalOf('/v1/jobs', prepare)).toBe('arbiter_is_standby');
    const { body } = await app.admin.get(`/v1/arbiters/${app.arbiterId}/tests`).expect(200);
    expect(body.standby).toEqual({ id, name: 'standby-1', ready: false, neededBy: [] });
  });

  it('lose the copy of a retired qnetd, also of the last one, but nothing that could vote', async () => {
    const host = { ...standby(1), standbyFor: undefined, isolation: 'per-customer' };
    const arbiterId = await created(app.admin, '/v1/arbiters', host);
    const instance = await takeOwnForPrepared(app, arbiterId, app.customerId);
    await created(app.admin, '/v1/arbiters', standby(2, { standbyFor: arbiterId }));
    using second = new Sandbox();
    for (const script of [SCRIPTS.lookStandby, SCRIPTS.deleteInstance])
      app.hosts.before(script.name, ({ args }) => second.run(script, args));
    // The tests of the copies are refused.
    app.hosts.before('gather-arbiter.sh', () => refusing('run_not_written'));
    for (const port of [5410, 5411, 5412]) second.write(`/var/lib/umpire-qnetd/${port}/key4.db`);
    second.write('/etc/umpire-firewall/5410.nft');
    second.link('/etc/systemd/system/multi-user.target.wants/umpire-qnetd@5411.service', 'template');
    second.write('/run/umpire-qnetd/5412/qnetd.sock');
    const portsAfterRound = async (): Promise<string[]> => {
      await app.tick('test-arbiters');
      return [...second.files().keys()].flatMap((path) => /(\d+)(?:\/key4.db|.nft)$/.exec(path)?.[1] ?? []).toSorted();
    };
    expect(await portsAfterRound()).toEqual(['5410', '5410', '5411', '5412']);

    const arbiters = app.umpire.app.get(ArbitersStore, { strict: false });
    await app.database.write((tx) => arbiters.updateInstance(tx, { ...instance, state: 'unprepared' }));
    await app.admin.post('/v1/freeze').send({ reason: 'a test' }).expect(200);
    expect(await portsAfterRound()).toHaveLength(4);
    await app.admin.delete('/v1/freeze').set('If-Match', '*').expect(204);
    await expect.poll(portsAfterRound).toEqual(['5411', '5412']);
  });

  it('refuse a rebuild during a freeze (invariant 29)', async () => {
    await app.admin.post('/v1/freeze').send({ reason: 'a test' }).expect(200);
    expect(await refusalOf(`/v1/arbiters/${app.arbiterId}/rebuild`, {})).toBe('service_frozen');
  });
});
