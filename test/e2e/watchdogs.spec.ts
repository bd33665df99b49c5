import { setTimeout as wait } from 'node:timers/promises';
import { afterEach, beforeAll, expect, it } from 'vitest';
import { until } from '../lab/waiting.ts';
import type { JobView } from './client.ts';
import { cancelledAt, PAUSABLE } from './job-moments.ts';
import { codesOf, describeWorld, stepsOf, watched } from './world.ts';

const PROPERTIES = ['stonith-watchdog-timeout', 'stonith-timeout', 'maintenance-mode'];
const RESOURCE = '<primitive id="work" class="ocf" provider="pacemaker" type="Dummy"/>';
/** The resource creates this file when it starts, and deletes it when it stops. */
const RESOURCE_STARTED = "find /run -maxdepth 2 -name 'Dummy-work.state' -printf %T@";
const SETTINGS = 'cat /etc/default/sbd';
const RUNNING_TIMEOUT = "tr '\\0' '\\n' </proc/$(pidof pacemakerd)/environ | sed -n 's/^SBD_WATCHDOG_TIMEOUT=//p'";
/** What sbd logs when it starts to count down to a reset. This shows a danger without waiting for the timeout. */
const ALARMS = "journalctl -t sbd | grep -E 'requires both nodes|distrusted|No liveness' || true";
const PATIENTLY = { withinMs: 120_000, everyMs: 1_000 };

describeWorld('No change resets a node that runs Pacemaker and diskless sbd (invariant 31)', PAUSABLE, (world) => {
  let clusterId = '';
  let undisturbed: unknown;
  let original: unknown;

  const nodes = () => world().lab.cluster('duo').nodes;
  const onAll = (line: string) => Promise.all(nodes().map(async (node) => (await node.run(line)).stdout.trim()));
  const on = async (at: number, line: string) => (await nodes()[at]?.run(line))?.stdout.trim() ?? '';
  const properties = () => Promise.all(PROPERTIES.map((name) => on(0, `crm_attribute -n ${name} -Gq -d unset`)));
  const life = async () => ({
    boots: await Promise.all(nodes().map((node) => node.pid())),
    daemons: await onAll('pidof corosync && systemctl is-active sbd pacemaker'),
    resource: await onAll(RESOURCE_STARTED),
    alarms: await onAll(ALARMS),
  });
  const setup = async () => ({
    files: await onAll(`${SETTINGS}; ls /etc/default; ls /var/lib/umpire || true`),
    running: await onAll(`${RUNNING_TIMEOUT}; corosync-cmapctl quorum.`),
    properties: await properties(),
  });
  const ends = async (state: JobView['state'], work: () => Promise<JobView>): Promise<JobView> => {
    const { result: job } = await watched(world(), ['duo'], work);
    expect(job.state, stepsOf(job)).toBe(state);
    expect(job.steps).not.toEqual([]);
    return job;
  };
  /** Restarting Pacemaker on one node after the other takes longer than most jobs. */
  const request = async (body: object): Promise<JobView> => {
    const { client } = world();
    return client.jobEnd((await client.post<JobView>('/v1/jobs', body)).id, { timeoutMs: 400_000 });
  };
  const run = (kind: string, options = {}) => ends('done', () => request({ kind, clusterId, options }));
  const adjusting = () => ({ kind: 'onboard', clusterId, options: { adjustSbd: true } });

  beforeAll(async () => {
    const { inventory } = world();
    await inventory.prepareArbiter();
    clusterId = await inventory.register('duo');
    await inventory.prepareArbiter('per-customer');
    const members = `cibadmin -Q | grep -c 'join="member"' || true`;
    await until('both nodes have joined', async () => (await on(0, members)) === '2', PATIENTLY);
    await on(0, `crm_attribute -n stonith-watchdog-timeout -v 10s && cibadmin -C -o resources -X '${RESOURCE}'`);
    await until('the resource runs', async () => (await on(0, RESOURCE_STARTED)) !== '', PATIENTLY);
    undisturbed = await life();
    original = await setup();
  });

  afterEach(async () => {
    if (undisturbed) expect(await life()).toEqual(undisturbed);
  });

  it('a job is undone exactly if sbd does not start with the new timeout', async () => {
    const dropIn = '/etc/systemd/system/sbd.service.d/limited.conf';
    // It fails only after the other node's timeout of 5 s has passed.
    const check = "/bin/sh -c '! grep -q TIMEOUT=35 /etc/default/sbd || ! sleep 7'";
    await nodes()[0]?.writeFile(dropIn, `[Service]\nExecStartPre=${check}\n`);
    await on(0, 'systemctl daemon-reload');
    const job = await ends('undone', () => request(adjusting()));
    await on(0, `rm ${dropIn}; systemctl daemon-reload`);
    expect(job.finding?.code, stepsOf(job)).toBe('sbd_not_restarted');
    expect(await setup()).toEqual(original);
  });

  it('an onboarding that is cancelled with the device in place is undone exactly', async () => {
    await ends('cancelled', () => cancelledAt(world(), adjusting(), 'start-qdevice'));
    expect(await setup()).toEqual(original);
  });

  it('onboarding with adjustSbd raises the timeouts while the resource keeps running', async () => {
    expect(codesOf((await run('onboard', { adjustSbd: true })).findings)).toContain('sbd_timeout_raised');
    expect(await onAll(RUNNING_TIMEOUT)).toEqual(['35', '35']);
    expect(await properties()).toEqual(['70', '84', 'unset']);
  });

  it('sbd then no longer needs the other node’s sbd', async () => {
    // sbd replaces a watcher that has ended. With two_node, the other sbd would raise an alarm at once.
    const watcher = "pgrep -f '^sbd: watcher: Cluster'";
    const before = await on(1, watcher);
    await on(1, `kill -KILL ${before}`);
    await until('the watcher is replaced', async () => ![before, ''].includes(await on(1, `${watcher} || true`)));
    expect(await on(0, ALARMS)).not.toContain('requires both nodes');
  });

  it.each([
    ['rotate', { proof: 'restart' }],
    ['move', { to: 'own' }],
  ])('%s with %o', async (kind, options) => {
    await run(kind, options);
    expect((await world().client.vote(clusterId)).state).toBe('ok');
  });

  it('reconcile repairs a node that has lost its certificate', async () => {
    await on(1, 'systemctl stop corosync-qdevice; rm -r /etc/corosync/qdevice/net/nssdb*');
    await run('reconcile');
    expect((await world().client.vote(clusterId)).state).toBe('ok');
  });

  it('reconcile with adjustSbd corrects a timeout that was lowered while the device votes', async () => {
    await on(0, "sed -i 's/^SBD_WATCHDOG_TIMEOUT=.*/SBD_WATCHDOG_TIMEOUT=5/' /etc/default/sbd");
    const planned = async () =>
      codesOf((await world().client.post('/v1/jobs', { kind: 'reconcile', clusterId, dryRun: true }))['findings']);
    expect(await planned()).toContain('sbd_timeout_too_short');
    await run('reconcile', { adjustSbd: true });
    expect(await planned()).toContain('nothing_to_do');
    expect(await onAll(RUNNING_TIMEOUT)).toEqual(['35', '35']);
  });

  it('revoke ends the connection of a node, and rotate brings it back', async () => {
    await run('revoke', { nodeId: 1, now: true });
    await run('rotate', { proof: 'handshake' });
    expect((await world().client.vote(clusterId)).state).toBe('ok');
  });

  it('off-boarding restores the timeouts, and leaves an administrator’s maintenance mode on', async () => {
    await on(0, 'crm_attribute -n maintenance-mode -v on');
    expect(codesOf((await run('offboard')).findings)).toContain('sbd_timeout_restored');
    expect(await properties()).toEqual(['10s', 'unset', 'on']);
    await on(0, 'crm_attribute -n maintenance-mode -D');
    expect(await setup()).toEqual(original);
  });

  it('with the device, a node outlives the other, also after a cancelled off-boarding', async () => {
    await run('onboard', { adjustSbd: true });
    await ends('cancelled', () => cancelledAt(world(), { kind: 'offboard', clusterId }, 'await-config'));
    const before = await life();
    expect(before).toEqual(undisturbed);
    undisturbed = null;
    await nodes()[1]?.powerOff();
    // Long enough for the new membership and a whole watchdog timeout.
    await wait(60_000);
    expect(await nodes()[0]?.pid()).toBe(before.boots[0]);
    expect(await on(0, ALARMS)).not.toContain('requires both nodes');
    expect(await on(0, RESOURCE_STARTED)).toBe(before.resource[0]);
  });
});
