import { afterEach, describe, expect, it } from 'vitest';
import { report } from '../../unit/corosync/facts/frames.ts';
import { told } from '../fake-cluster.ts';
import { dryRun, startJobsApp, type JobsApp } from './jobs-app.ts';

let app: JobsApp;
afterEach(() => app.close());

const HEALTHY = {
  user: told('0\n'),
  machine: told(`${'a'.repeat(32)}\n`),
  packages: told(''),
  units: told(''),
  database: told('absent\n'),
  signs: told(''),
  space: told('Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sda 9999999 1 9999998 1% /\n'),
};

/** Overrides what the arbiter reports; by default it is prepared. */
const shows = (sections: object): void =>
  app.hosts.before('gather-arbiter.sh', ({ args }) =>
    told(report({ ...HEALTHY, clock: told(`${app.clock.now()}\n`), ...sections }, args[0] ?? '')),
  );
const plan = () => dryRun(app, { kind: 'prepare-arbiter', arbiterId: app.arbiterId });

describe('the plan to prepare an arbiter', () => {
  it('installs what is missing, tests qnetd from outside, and finally records it as serving', async () => {
    app = await startJobsApp({ prepared: false });
    shows({});
    const { steps, allowed, quorum } = await plan();
    expect({ allowed, quorum }).toEqual({ allowed: true, quorum: null });
    expect(steps.map(({ name }: { name: string }) => name)).toEqual([
      'install-packages',
      'request-key',
      'issue-certificate',
      'install-certificate',
      'start-qnetd',
      'probe-qnetd',
      'forget-packages',
      'record-preparation',
    ]);
    expect(app.hosts.changes).toEqual([]);
  });

  it('installs nothing if the packages are present', async () => {
    app = await startJobsApp({ prepared: false });
    shows({ packages: told('corosync-qnetd installed 3.0.3-1\nlibnss3-tools installed 2:3.87\n') });
    const names = (await plan()).steps.map(({ name }: { name: string }) => name);
    expect(names).not.toContain('install-packages');
    expect(names).not.toContain('forget-packages');
  });

  it('adds existing revocations to a new database before qnetd reads it (invariant 27)', async () => {
    app = await startJobsApp();
    await app.ended(await app.onboard());
    await app.ended(await app.offboard());
    shows({});
    const names = (await plan()).steps.map(({ name }: { name: string }) => name);
    const at = names.indexOf('distrust-certificates');
    expect(names.slice(at - 2, at + 2)).toEqual([
      'install-certificate',
      'publish-revocations',
      'distrust-certificates',
      'start-qnetd',
    ]);
  });

  it('is empty, and says so, if the arbiter is already prepared and runs with our setup', async () => {
    app = await startJobsApp();
    expect(await plan()).toMatchObject({
      allowed: true,
      steps: [],
      findings: [{ code: 'already_prepared', severity: 'info' }],
    });
  });

  it.each([
    [
      'a node of a cluster',
      { units: told('Id=corosync.service\nActiveState=active\nUnitFileState=enabled\n') },
      'arbiter_is_a_node',
    ],
    ['a host where we are not root', { user: told('1000\n') }, 'missing_rights'],
    ['a host whose clock is an hour off (invariant 19)', { clock: told('1700000000000\n') }, 'clock_skew'],
    ['a host that is full', { space: told('Filesystem\n/dev/sda 1 1 10 99% /\n') }, 'disk_full'],
    [
      'a qnetd that serves others with certificates of their own (invariant 5)',
      {
        status: told(
          'QNetd address:\t\t\t*:5403\nTLS:\t\t\t\tSupported (client certificate required)\nConnected clients:\t\t4\nConnected clusters:\t\t2\nMaximum send/receive size:\t32768/32768 bytes\n',
        ),
      },
      'arbiter_in_use',
    ],
    ['a stock qnetd whose clusters are switched off', { certified: told('cluster-duo.crt\n') }, 'arbiter_in_use'],
  ])('is refused for %s', async (_, sections, code) => {
    app = await startJobsApp({ prepared: false });
    shows(sections);
    const { allowed, steps, findings } = await plan();
    expect({ allowed, steps }).toEqual({ allowed: false, steps: [] });
    expect(findings.map((finding: { code: string }) => finding.code)).toContain(code);
    await app.admin.post('/v1/jobs').send({ kind: 'prepare-arbiter', arbiterId: app.arbiterId }).expect(409);
    expect(app.hosts.changes).toEqual([]);
  });
});
