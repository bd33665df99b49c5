import { beforeEach, describe, expect, it } from 'vitest';
import type { QnetdInstance } from '../../../src/inventory/arbiters/arbiter.entity.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { told } from '../fake-cluster.ts';
import type { Call } from '../fake-hosts.ts';
import { created, startOnboardedApp } from './jobs-app.ts';
import { takeOwnForPrepared } from './own-instance.ts';

const SECOND = '10.77.1.2';

let own: QnetdInstance;
const app = forEachTest(startOnboardedApp);
beforeEach(async () => {
  own = await takeOwnForPrepared(app, app.arbiterId, app.customerId);
});

const move = (to: 'own' | 'shared' = 'own') =>
  created(app.admin, '/v1/jobs', { kind: 'move', clusterId: app.clusterId, options: { to } }, 202);

describe('a move', () => {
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
