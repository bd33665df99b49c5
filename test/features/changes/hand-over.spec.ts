import { setTimeout as wait } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { JobStep } from '../../../src/changes/engine/records/job.entity.ts';
import { told, versionIn } from '../fake-cluster.ts';
import { refusing, type Call } from '../fake-hosts.ts';
import { created, startJobsApp, type JobsApp } from './jobs-app.ts';
import { takeOwnForPrepared } from './own-instance.ts';

const FIRST = '10.77.1.1';
const SECOND = '10.77.1.2';
const OLD = 'stock';

let app: JobsApp;
let next: string;
beforeEach(async () => {
  app = await startJobsApp();
  await app.ended(await app.onboard());
  next = String((await takeOwnForPrepared(app, app.arbiterId, app.customerId)).port);
  app.hosts.calls.length = 0;
});
afterEach(() => app.close());

const move = async () =>
  app.ended(await created(app.admin, '/v1/jobs', { kind: 'move', clusterId: app.clusterId }, 202));
const devices = () => app.hosts.cluster.nodes.map(({ runsDevice, instance }) => (runsDevice ? instance : null));
const expectSettledAt = (instance: string): void => {
  expect(devices()).toEqual([instance, instance]);
  for (const node of app.hosts.cluster.nodes)
    expect(node).toMatchObject({ named: instance, handOver: { isHeld: false, side: null } });
};
/** Lets something happen before the first run of a script on a node. */
const once = (script: string, address: string, happen: () => unknown): void =>
  app.hosts.before(
    script,
    async () => {
      app.hosts.leave(script);
      await happen();
    },
    address,
  );

describe('a hand-over (invariant 32)', () => {
  it('stores the new side before the first release, and changes corosync.conf last, without a timer', async () => {
    const stored: unknown[] = [];
    app.hosts.before('release-device.sh', async () => {
      stored.push((await app.database.read.manager.findOneBy(JobStep, { name: 'hand-over-devices' }))?.output);
    });
    expect(await move()).toMatchObject({ state: 'done' });
    expect(stored).toMatchObject(Array(2).fill({ kind: 'release', side: 'next' }));
    const scripts = [...new Set(app.hosts.changes.map(({ script }) => script.replace('.sh', '')))];
    expect(scripts.slice(scripts.indexOf('prepare-device'), scripts.indexOf('finish-device'))).toEqual([
      'prepare-device',
      'claim-device',
      'hold-device',
      'release-device',
      'start-qdevice',
      'swap-config',
      'reload',
    ]);
    expectSettledAt(next);
  });

  it(
    'reloads the other node if the first one has booted from the new corosync.conf',
    { tags: 'thorough' },
    async () => {
      once('reload.sh', FIRST, () => {
        for (const node of app.hosts.cluster.nodes.slice(0, 1))
          Object.assign(node, { runningVersion: versionIn(node.config), named: next });
      });
      expect(await move()).toMatchObject({ state: 'done' });
      expectSettledAt(next);
    },
  );

  it('goes back by another hand-over if the new qnetd gives no vote', async () => {
    app.hosts.before('start-qdevice.sh', () => (devices().includes(OLD) ? undefined : refusing('vote_not_cast')));
    expect(await move()).toMatchObject({ state: 'undone', finding: { code: 'vote_not_cast' } });
    expectSettledAt(OLD);
  });

  it('does not go back to a qnetd that has died meanwhile', { tags: 'thorough' }, async () => {
    app.hosts.before('reload.sh', () => {
      app.hosts.before('try-port.sh', () => told('failed\nConnection refused\n'));
      return refusing('reload_failed');
    });
    const job = await move();
    expect(job).toMatchObject({ state: 'frozen', finding: { params: { cause: 'previous_qnetd_away' } } });
    expect(devices()).toEqual([next, next]);
  });

  it('does not go back to a qnetd that its second node cannot reach (invariant 52)', { tags: 'thorough' }, async () => {
    app.hosts.before('reload.sh', () => {
      app.hosts.before('try-port.sh', () => told('timeout 40000\n'), SECOND);
      return refusing('reload_failed');
    });
    expect(await move()).toMatchObject({ state: 'frozen', finding: { params: { cause: 'arbiter_port_closed' } } });
    expect(devices()).toEqual([next, next]);
  });

  it(
    'releases all nodes for the old qnetd and begins again if one is slow, and its late hold changes nothing',
    { tags: 'thorough' },
    async () => {
      let late: Promise<unknown> = Promise.resolve();
      const between: (string | null)[][] = [];
      once('hold-device.sh', SECOND, () => (late = wait(4_000)));
      app.hosts.before('release-device.sh', ({ args }) => void between.push([args[7] ?? null]), FIRST);
      expect(await move()).toMatchObject({ state: 'done' });
      await late;
      await wait(50);
      expect(between.flat()).toEqual(['5403', next]);
      expectSettledAt(next);
    },
  );

  describe('with a node that is too busy to keep its vote', { tags: 'thorough' }, () => {
    /** @returns the time limits of the holds that it gets */
    const makeBusy = (isBusy: () => boolean): unknown[] => {
      const limits: unknown[] = [];
      const hold = ({ payload }: Call) => {
        if (!isBusy()) return undefined;
        limits.push(payload['PAYLOAD_SECONDS']);
        return 'PAYLOAD_SECONDS' in payload ? refusing('hand_over_too_slow') : undefined;
      };
      app.hosts.before('hold-device.sh', hold, SECOND);
      return limits;
    };

    it('is given up', async () => {
      const limits = makeBusy(() => true);
      expect(await move()).toMatchObject({ state: 'undone', finding: { code: 'hand_over_too_slow' } });
      expect(limits).toEqual(['1', '1', '1', '1']);
      expectSettledAt(OLD);
    });

    it('is undone all the same', async () => {
      const limits = makeBusy(() => devices().includes(next));
      app.hosts.before('start-qdevice.sh', () => (devices().includes(OLD) ? undefined : refusing('vote_not_cast')));
      expect(await move()).toMatchObject({ state: 'undone', finding: { code: 'vote_not_cast' } });
      expect(limits).toEqual(['1', '1', '1', '1', undefined]);
      expectSettledAt(OLD);
    });
  });

  it('holds all nodes again if a person has given orders meanwhile', { tags: 'thorough' }, async () => {
    once('release-device.sh', SECOND, () =>
      Object.assign(app.hosts.cluster.node(SECOND).handOver, { number: 1002, claim: '-' }),
    );
    expect(await move()).toMatchObject({ state: 'done' });
    const holds = app.hosts.changes.filter(({ script }) => script === 'hold-device.sh');
    expect(holds.map(({ args }) => args.at(-2))).toEqual(['2', '2', '1004', '1004']);
    expectSettledAt(next);
  });
});

describe('if a node dies during a hand-over, the other keeps the vote of', { tags: 'thorough' }, () => {
  it.each([
    ['the old qnetd, before all devices have ended', 'hold-device.sh', () => OLD],
    ['the new qnetd, once all devices have ended', 'release-device.sh', () => next],
    ['the new qnetd, while corosync.conf is changed', 'swap-config.sh', () => next],
  ])('%s', async (_, script, instance) => {
    once(script, SECOND, () => app.hosts.cluster.down.add(2));
    const job = await move();
    expect(job).toMatchObject({ state: 'frozen', finding: { code: 'job_frozen' } });
    expect(devices()[0]).toBe(instance());
    app.hosts.cluster.down.clear();
    await app.admin.post(`/v1/jobs/${job.id}/retry`).expect(202);
    const ended = await app.until(job.id, 'undone', 'frozen');
    expect(ended, ended.finding?.message).toMatchObject({ state: 'undone' });
    expectSettledAt(OLD);
  });
});
