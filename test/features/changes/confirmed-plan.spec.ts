import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { User } from '../../cli/user.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { addressOf, CLUSTER_NAME, told } from '../fake-cluster.ts';
import { jobsOnRecord, startJobsApp, type JobsApp } from './jobs-app.ts';

describe('a job does what its confirmed plan said, or it does not start (invariant 36)', () => {
  let app: JobsApp;
  beforeEach(async () => {
    app = await startJobsApp();
  });
  afterEach(() => app.close());

  const ARMED = { timestamp: Number.MAX_SAFE_INTEGER };
  const DISARMED = { disarm: { mode: 'freeze', state: 'disarmed' } };
  const setHa = (status: object, version = '5.2.0'): void => {
    const haPackage = told(`pve-ha-manager installed ${version}`);
    for (const id of [1, 2])
      app.hosts.printed.set(addressOf(id), { haManager: told(JSON.stringify(status)), haNode: told(''), haPackage });
  };
  const ask = (more: object, kind = 'onboard') =>
    app.admin.post('/v1/jobs').send({ kind, clusterId: app.clusterId, options: { disarmHa: true }, ...more });
  const outline = async (): Promise<string[]> => (await ask({ dryRun: true }).expect(200)).body.outline as string[];
  const expectRefused = async (confirmed: readonly string[], params: object): Promise<void> => {
    const { body } = await ask({ confirmed }).expect(409);
    expect(body).toMatchObject({ code: 'plan_changed', findings: [{ code: 'plan_changed', params }] });
    expect([await jobsOnRecord(app), app.hosts.changes]).toEqual([0, []]);
  };

  it('is refused if steps are missing, and says which', async () => {
    setHa(ARMED);
    const confirmed = await outline();
    setHa(DISARMED);
    await expectRefused(confirmed, {
      added: [],
      removed: [`step disarm-ha on ${CLUSTER_NAME}`, `step arm-ha on ${CLUSTER_NAME}`],
    });
  });

  it('is refused if corosync.conf would change in another way', async () => {
    const confirmed = await outline();
    for (const node of app.hosts.cluster.nodes) node.config = node.config.replace('quorum {', 'quorum {\n  # edited');
    await expectRefused(confirmed, {
      added: [expect.stringMatching(/^change \w+ of \/etc\/corosync\/corosync.conf$/)],
    });
  });

  it('is refused for a new warning, but starts if one has gone', async () => {
    const withoutWarning = await outline();
    setHa(ARMED, '4.0.7');
    await expectRefused(withoutWarning, { added: [`warning ha_stays_armed about ${CLUSTER_NAME}`], removed: [] });
    const confirmed = await outline();
    app.hosts.printed.clear();
    const { body } = await ask({ confirmed }).expect(202);
    expect((await app.ended(body.id as string)).state).toBe('done');
  });

  it('is refused if another job has changed the cluster since, and says who did what', async () => {
    await app.ended(await app.onboard());
    const anna = await app.tokenFor({ name: 'Anna', scopes: ['operate'] });
    const send = (more: object, agent = app.admin) =>
      agent.post('/v1/jobs').send({ kind: 'rotate', clusterId: app.clusterId, ...more });
    const shown = async (): Promise<string[]> => (await send({ dryRun: true }).expect(200)).body.outline;
    const confirmed = await shown();
    await app.ended((await send({ kind: 'verify' }).expect(202)).body.id);
    const { id: jobId } = await app.ended((await send({ confirmed }, anna.agent).expect(202)).body.id);
    expect((await send({ confirmed }).expect(409)).body).toMatchObject({
      code: 'plan_changed',
      detail: expect.stringContaining('Anna replaced the certificates'),
      findings: [{ params: { jobId } }],
    });
    await app.ended((await send({ confirmed: await shown() }).expect(202)).body.id);
  });

  it('applies to a revocation and to the waves of a campaign', async () => {
    await app.ended(await app.onboard());
    const { items } = (await app.admin.get(`/v1/certificates?clusterId=${app.clusterId}`).expect(200)).body;
    const requests = [
      [`/v1/certificates/${items[0].id}/revoke`, { reason: 'superseded' }],
      ['/v1/campaigns', { kind: 'rotation', reason: 'an audit', selector: { everything: true } }],
    ] as const;
    for (const [path, request] of requests) {
      const send = (more: object) => app.admin.post(path).send({ ...request, ...more });
      const shown = (await send({ dryRun: true }).expect(200)).body.outline as string[];
      const { body } = await send({ confirmed: shown.slice(1) }).expect(409);
      expect(body.findings).toMatchObject([{ code: 'plan_changed', params: { added: shown.slice(0, 1) } }]);
    }
    const [, [path, campaign]] = requests;
    const { outline: confirmed } = (await app.admin.post(path).send({ ...campaign, dryRun: true })).body;
    await app.admin
      .post(path)
      .send({ ...campaign, confirmed })
      .expect(202);
  });

  it.each(['onboard', 'reconcile'])('binds "umpire %s --yes" to the plan that it has printed', async (command) => {
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    setHa(ARMED);
    let plans = 0;
    const disarmAfterFirstPlan = (): undefined => {
      plans += 1;
      if (plans === 2) setHa(DISARMED);
    };
    app.hosts.before('gather-node.sh', disarmAfterFirstPlan, addressOf(1));
    const { exitCode, out, err } = await user.run(command, CLUSTER_NAME, '--option', 'disarmHa=true', '--yes');
    expect([exitCode, out + err]).toEqual([1, expect.stringContaining('No longer in it: step disarm-ha')]);
    expect(await jobsOnRecord(app)).toBe(0);
  });
});
