/** @module-tag thorough */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { QnetdInstance } from '../../../src/inventory/arbiters/arbiter.entity.ts';
import { told } from '../fake-cluster.ts';
import { refusing, type Call } from '../fake-hosts.ts';
import { created, startJobsApp, type JobsApp, type ShownJob } from './jobs-app.ts';
import { takeOwnForPrepared } from './own-instance.ts';

const [FIRST, SECOND] = ['10.77.1.1', '10.77.1.2'];

let app: JobsApp;
let own: QnetdInstance;
beforeEach(async () => {
  app = await startJobsApp();
  await app.ended(await app.onboard());
  own = await takeOwnForPrepared(app, app.arbiterId, app.customerId);
});
afterEach(() => app.close());

const move = (to: 'own' | 'shared' = 'own') =>
  created(app.admin, '/v1/jobs', { kind: 'move', clusterId: app.clusterId, options: { to } }, 202);
const devices = () => app.hosts.cluster.nodes.map(({ runsDevice, instance }) => (runsDevice ? instance : null));
/** Switches the second node off when a script runs on it, or on another host. */
const dieAt = (script: string, address: string) =>
  app.hosts.before(script, () => void app.hosts.cluster.down.add(2), address);
const stateOf = (job: ShownJob, name: string) =>
  job.steps.filter((step) => step.name === name).map(({ state }) => state);

describe('a move', () => {
  it('ends every device before any connects to the other instance, so two never vote for one cluster', async () => {
    const asked: (readonly (string | null)[])[] = [];
    app.hosts.before('resume-qdevice.sh', () => void asked.push(devices()));
    expect(await app.ended(await move())).toMatchObject({ state: 'done' });
    expect(asked.flat().filter((instance) => instance === 'stock')).toEqual([]);
    expect(devices()).toEqual([String(own.port), String(own.port)]);
  });

  it('touches no device if a node cannot reach the new port, and says what to open', async () => {
    const before = app.hosts.changes.length;
    const closed = ({ args }: Call) =>
      args.includes(String(own.port)) ? told(`failed\nno connection to 10.77.0.2:${own.port}: timed out\n`) : undefined;
    app.hosts.before('try-certificate.sh', closed, SECOND);
    const job = await app.ended(await move());
    expect(job).toMatchObject({ state: 'undone', finding: { code: 'arbiter_port_closed' } });
    expect(job.finding?.message).toContain(`TCP port ${own.port} of the arbiter`);
    const scripts = new Set(app.hosts.changes.slice(before).map(({ script }) => script));
    expect([...scripts]).toEqual(['request-key.sh', 'complete-database.sh', 'remove-certificates.sh']);
  });

  it('that cannot continue points every device back at the old instance', async () => {
    app.hosts.before('start-qdevice.sh', () => (devices().includes('stock') ? undefined : refusing('vote_not_cast')));
    expect(await app.ended(await move())).toMatchObject({ state: 'undone', finding: { code: 'vote_not_cast' } });
    expect(devices()).toEqual(['stock', 'stock']);
  });
});

describe('if a node dies during a move, the other keeps its vote from', () => {
  it.each([
    ['the old instance, before its own device has ended', 'end-qdevice.sh', SECOND],
    ['the old instance, before corosync runs the new configuration', 'reload.sh', FIRST],
  ])(
    '%s',
    async (_, script, address) => {
      dieAt(script, address);
      const job = await app.ended(await move());
      expect(job).toMatchObject({ state: 'frozen', finding: { code: 'job_frozen' } });
      expect(devices()[0]).toBe('stock');
      await backToTheOldOne(job.id, script);
    },
    90_000,
  );

  it('the new instance, once corosync runs the new configuration', async () => {
    const script = 'await-config.sh';
    dieAt(script, SECOND);
    const job = await app.ended(await move());
    expect(job).toMatchObject({ state: 'frozen', finding: { code: 'job_frozen' } });
    expect(stateOf(job, 'hand-over')).toEqual(['undo-failed']);
    expect(devices()[0]).toBe(String(own.port));
    await backToTheOldOne(job.id, script);
  });

  const backToTheOldOne = async (jobId: string, script: string) => {
    app.hosts.leave(script);
    app.hosts.cluster.down.clear();
    await app.admin.post(`/v1/jobs/${jobId}/retry`).expect(202);
    const job = await app.until(jobId, 'undone', 'frozen');
    expect(job, job.finding?.message).toMatchObject({ state: 'undone' });
    expect(devices()).toEqual(['stock', 'stock']);
  };
});

describe('both qnetd instances are reserved until a move ends', () => {
  const retire = () =>
    app.admin
      .post('/v1/jobs')
      .send({ kind: 'retire-instance', arbiterId: app.arbiterId, options: { customerId: app.customerId } });
  /** Requests the retirement of the customer's own instance during a move. */
  const retiredDuring = async (script: string, to: 'own' | 'shared') => {
    let answer = { status: 0, code: '' };
    app.hosts.before(script, async () => {
      const { status, body } = await retire();
      answer = { status, code: (body as { code: string }).code };
    });
    const job = await app.ended(await move(to));
    expect(job, JSON.stringify(job.finding)).toMatchObject({ state: 'done' });
    app.hosts.leave(script);
    return answer;
  };

  it('the target, before it serves the cluster', async () => {
    expect(await retiredDuring('complete-database.sh', 'own')).toEqual({ status: 409, code: 'change_in_progress' });
  });

  it('the source, while the move can still be undone', async () => {
    await app.ended(await move());
    expect(await retiredDuring('start-qdevice.sh', 'shared')).toEqual({ status: 409, code: 'change_in_progress' });
    await retire().expect(202);
  });
});
