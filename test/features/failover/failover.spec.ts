import { afterEach, beforeEach, expect, it } from 'vitest';
import { created, FINGERPRINT, startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import { onEachDatabase } from '../each-database.ts';

onEachDatabase('Standbys', (start) => {
  let app: JobsApp;
  beforeEach(async () => {
    app = await startJobsApp({ start });
  });
  afterEach(() => app.close());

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

  it('refuse a rebuild during a freeze (invariant 29)', async () => {
    await app.admin.post('/v1/freeze').send({ reason: 'a test' }).expect(200);
    expect(await refusalOf(`/v1/arbiters/${app.arbiterId}/rebuild`, {})).toBe('service_frozen');
  });
});
