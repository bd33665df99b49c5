import { copyFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { User, type Running } from '../cli/user.ts';
import { Lab, labObstacle } from '../lab/lab.ts';
import { STRICTNESS } from './world.ts';
import { printedKeysOf, runningQnetds } from './arbiter-life.ts';

const THOROUGH = { tags: ['thorough'] };

describe.skipIf(labObstacle() !== null)('The umpire command, from nothing', () => {
  const user = new User({
    UMPIRE_LISTEN: '127.0.0.1:0',
    UMPIRE_ARBITER_TESTS_CRON: 'off',
    UMPIRE_NODES_EVERY_SECONDS: '5',
  });
  let lab: Lab;
  let service: Running;
  /** The user's own key, which the hosts already accept. */
  let ownKey: string[];

  beforeAll(async () => {
    lab = await Lab.attach();
    ownKey = ['--identity', lab.privateKey];
  });
  afterAll(async () => {
    expect((await service.stop('SIGINT')).exitCode).toBe(0);
    user[Symbol.dispose]();
  });

  const at = (name: string): string => lab.host(name).address;
  const succeeds = async (...args: string[]): Promise<string> => {
    const { exitCode, out, err } = await user.run(...args);
    expect(exitCode, `umpire ${args.join(' ')}\n${out}${err}`).toBe(0);
    return out;
  };
  const logins = (): Promise<number[]> =>
    Promise.all(
      lab.allHosts.map(async (host) => (await host.run('journalctl -u ssh -o cat')).stdout.split('Accepted ').length),
    );
  const onboardDuo = (): string[] => [
    'onboard',
    '--customer',
    'ACME GmbH',
    '--arbiter',
    lab.arbiter.address,
    `root@${at('duo-1')}`,
    ...ownKey,
  ];

  it('serve starts the service, and signs its user in', async () => {
    service = user.start('serve');
    await service.says(/listening on/);
    expect(await succeeds('status')).toContain('No cluster has its vote yet');
  });

  it('logs in to no host whose key nobody has compared, not even with --yes', async () => {
    const before = await logins();
    expect(await user.run(...onboardDuo(), '--yes')).toMatchObject({
      exitCode: 2,
      err: expect.stringContaining('--host-keys'),
    });
    const mistaken = user.type(...onboardDuo());
    await mistaken.answer(/right host keys\?/, printedKeysOf([lab.arbiter, lab.host('pve-1')]));
    expect(await mistaken.ended()).toMatchObject({ exitCode: 1, out: expect.stringContaining('not among those') });
    expect(await logins()).toEqual(before);
    expect(await user.json('customers')).toEqual({ items: [] });
  });

  it('onboards the first cluster in one line, with one question about host keys and one about the plan (invariant 1)', async () => {
    const sampler = lab.sampler(['duo']);
    await sampler.start();
    const onboarding = user.type(...onboardDuo());
    await onboarding.answer(/right host keys\?/, printedKeysOf([lab.arbiter, ...lab.cluster('duo').nodes]));
    await onboarding.answer(/Onboard it\?/, 'y');
    const { exitCode, out } = await onboarding.ended();
    expect([exitCode, out.match(/\[y\/N/g)?.length], out).toEqual([0, 2]);
    expect(out).toMatch(/duo \(ACME GmbH\) has its vote: .*■■│◆/);
    expect(out).toContain('Nobody would hear of a lost vote.');
    (await sampler.stop()).assertNeverInquorate(STRICTNESS);
    expect((await lab.arbiter.run('nft list ruleset')).stdout).toBe('');
    expect(await succeeds(...onboardDuo())).toContain('already onboarded');
  });

  it('asks again about a node that it finds later, if the first keys were only confirmed', async () => {
    const before = await logins();
    const adding = user.type('add', 'cluster', at('pve-1'), '--customer', 'Other Ltd', ...ownKey);
    await adding.answer(/right host keys\?/, 'y');
    await adding.answer(/right host keys\?[^]*right host keys\?/, 'n');
    expect(await adding.ended()).toMatchObject({
      exitCode: 1,
      out: expect.stringContaining(lab.host('pve-2').fingerprint),
    });
    const added = (await logins()).map((count, index) => count > (before[index] ?? 0));
    expect(['pve-1', 'pve-2'].map((name) => added[lab.allHosts.findIndex((host) => host.name === name)])).toEqual([
      true,
      false,
    ]);
  });

  it('imports a German spreadsheet, trusting the user’s known_hosts, and does nothing the second time', async () => {
    mkdirSync(join(user.home, '.ssh'));
    copyFileSync(lab.paths.knownHosts, join(user.home, '.ssh/known_hosts'));
    const rows = [
      'Unsere Cluster;;',
      ';;',
      'IP-Adresse;Kunde;Kundennr.',
      `${at('pve-1')};Bäckerei Hansen;4711`,
      `${at('pve-2')};Bäckerei Hansen;4711`,
      ';;',
      `${at('duo-2')};acme gmbh;`,
    ];
    const file = user.file('cluster.csv', `\ufeff${rows.join('\r\n')}\r\n`);
    expect(await succeeds('import', file, '--plan', ...ownKey)).toContain('Bäckerei Hansen (new)');
    expect(await succeeds('import', file, '--yes', ...ownKey)).toMatch(
      /^pve \(Bäckerei Hansen\) has its vote.*\nNo guest would need a restart\.\nOnboarded: 2 of 2/,
    );
    expect(await succeeds('import', file, '--yes', ...ownKey)).toMatch(/^Onboarded: 2 of 2/);
  });

  it('says how the votes stand, and what a failure would do', async () => {
    await succeeds('wait', 'psa:4711', '--for', 'ok');
    expect(await succeeds('vote', at('duo-2'))).toMatch(
      /^● ok {2}duo \(ACME GmbH\) {2}■■│◆ {2}3 of 3 votes, 2 needed, survives 1 loss/,
    );
    expect(await succeeds('check', 'duo')).toMatch(
      /^UMPIRE OK - .* \| votes=3;3:;2:;0;3 arbiter_votes=1;;;0 losses_survived=1;;;0\n/,
    );
    expect(await succeeds('what-if', 'duo', '--down', 'duo-1')).toContain('keeps quorum on duo-2');
    expect(await user.run('what-if', 'duo', '--down', 'duo-1,arbiter')).toMatchObject({
      exitCode: 1,
      out: expect.stringContaining('loses quorum'),
    });
    await succeeds('wait', lab.arbiter.address, '--for', 'restart-safe');
    expect(await succeeds('restart-safe', lab.arbiter.address)).toContain('Yes: 2 clusters');
    await expect
      .poll(() => succeeds('certificates', '--ends-within', '3650d'), { timeout: 90_000 })
      .toMatch(/duo +ACME GmbH +by itself/);
  });

  it('verifies, reconciles, rotates and revokes', THOROUGH, async () => {
    expect(await succeeds('verify', 'duo')).toContain('Verified the vote.');
    await lab.host('duo-2').run('systemctl stop corosync-qdevice');
    expect(await succeeds('reconcile', 'duo', '--yes')).toContain('Reconciled.');
    await succeeds('wait', 'duo');
    await succeeds('rotate', 'duo', '--yes');
    await succeeds('revoke', 'duo', '--node', 'duo-2', '--reason', 'superseded', '--now', '--yes');
    // The service replaces a revoked certificate by itself.
    await expect
      .poll(() => succeeds('jobs', 'duo', '--limit', '1'), { timeout: 150_000, interval: 1_000 })
      .toMatch(/^done +rotate .*Umpire/m);
    await succeeds('wait', 'duo');
  });

  it('adds an arbiter, and moves clusters to it by command and by file', THOROUGH, async () => {
    await succeeds('add', 'arbiter', lab.spareArbiter.address, '--name', 'south', '--yes', ...ownKey);
    await succeeds('prepare', 'south', '--customer', 'ACME GmbH', '--yes');
    await succeeds('move', 'duo', '--to', 'south', '--yes');
    const fleet = user.file(
      'fleet.yaml',
      (await succeeds('export')).replace(`arbiter: ${lab.arbiter.address}`, 'arbiter: south'),
    );
    await succeeds('apply', fleet, '--yes');
    expect(await succeeds('clusters', '--arbiter', 'south', '-q')).toBe('ACME GmbH/duo\nBäckerei Hansen/pve\n');
    await succeeds('firewall', 'south', '--customer', 'ACME GmbH', '--yes');
  });

  it('runs a campaign that can be paused, resumed and aborted', THOROUGH, async () => {
    const campaign = ['campaign', 'rotate', '--all', '--reason', 'a test', '--yes'];
    expect(await succeeds(...campaign, '--plan')).toMatch(/^Canaries: /);
    await succeeds(...campaign, '--detach');
    expect(await succeeds('campaign', 'pause')).toContain('is paused');
    expect((await user.run('campaign', 'watch')).exitCode).toBe(4);
    await succeeds('campaign', 'resume', '--yes');
    expect(await succeeds('campaign', 'abort', '--yes')).toContain('is aborted');
    await expect.poll(() => succeeds('jobs', '--state', 'running'), { timeout: 90_000 }).toBe('');
    expect(
      await succeeds(
        'campaign',
        'ca-rollover',
        '--arbiter',
        'south',
        '--customer',
        'ACME GmbH',
        '--reason',
        'a test',
        '--plan',
      ),
    ).toContain('duo');
  });

  it('off-boards a cluster, and onboards it again from a file', THOROUGH, async () => {
    const fleet = user.file('fleet.yaml', await succeeds('export'));
    await succeeds('offboard', 'pve', '--yes');
    expect(await succeeds('add', 'cluster', at('pve-1'), '--customer', 'psa:4711')).toContain('is registered');
    expect(await succeeds('apply', fleet, '--yes')).toContain('has its vote');
  });

  it('removes a cluster that has its vote, erases its customer, and removes the empty arbiter', THOROUGH, async () => {
    expect(await succeeds('remove', 'pve', '--yes', '--offboard')).toContain(
      'Umpire can no longer log in to its nodes.',
    );
    expect(await succeeds('erase', 'Bäckerei Hansen', '--yes')).toMatch(/^Erased /);
    await succeeds('rename', lab.arbiter.address, 'north');
    expect(await succeeds('remove', 'north', '--yes')).toContain('Deleted the arbiter north.');
    expect(await runningQnetds(lab.arbiter)).toBe(0);
  });

  it('says that the arbiter must stay up while a node is off, and backs up the service', THOROUGH, async () => {
    await lab.host('duo-2').powerOff();
    await expect
      .poll(async () => (await user.run('status')).out, { timeout: 90_000 })
      .toMatch(/ACME GmbH\/duo .*\n {2}duo-2 is down\. The cluster is running, but one more failure can stop it\./);
    expect([(await user.run('vote', 'duo')).exitCode, (await user.run('check', 'duo')).exitCode]).toEqual([1, 1]);
    await expect
      .poll(() => user.run('restart-safe', 'south'), { timeout: 60_000 })
      .toMatchObject({ exitCode: 1, out: expect.stringMatching(/^duo +ACME GmbH/m) });
    expect(await user.run('what-if', 'duo', '--down', 'duo-1')).toMatchObject({
      exitCode: 1,
      out: expect.stringContaining('loses quorum.\n  Already down: duo-2.'),
    });
    expect((await user.run('check', 'duo')).out).toMatch(/survives 0 losses.* losses_survived=0;/);
    const [backup = ''] = (await succeeds('backup', 'backups')).split('\n');
    expect(await succeeds('restore', '--drill', backup)).toContain('can be restored');
    const { vkey } = await user.json<{ vkey: string }>('api', 'GET', 'audit/key');
    expect(
      await succeeds(
        'audit',
        'verify',
        user.file('log.ndjson', await succeeds('api', 'GET', 'audit/export')),
        '--key',
        vkey,
      ),
    ).toMatch(/^good/);
  });
});
