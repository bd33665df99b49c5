import { setTimeout as wait } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { until } from '../lab/waiting.ts';
import { untilVoted } from './arbiter-life.ts';
import type { Answered } from './refusal.ts';
import { expectQuorumWhileStopping, PACEMAKER_RESULT, shutDown, withSlowPacemaker } from './shutdown.ts';
import type { AlertView } from './watched-alerts.ts';
import { describeWorld, stepsOf, watched } from './world.ts';

const SETTINGS = '/etc/default/sbd';
const setTimeoutTo = (seconds: number): string =>
  `sed -i 's/^SBD_WATCHDOG_TIMEOUT=.*/SBD_WATCHDOG_TIMEOUT=${seconds}/' ${SETTINGS}`;

/** What sbd has logged since it last started. */
const SBD_JOURNAL = 'journalctl "_SYSTEMD_INVOCATION_ID=$(systemctl show --value -p InvocationID sbd)"';

/** sbd resets a node one watchdog timeout of 5 s after it has lost its trust in the quorum. */
const RESET_MS = 8_000;

describeWorld('A Pacemaker cluster with diskless sbd', {}, (world) => {
  let clusterId = '';
  let booted: readonly (number | null)[] = [];

  const nodes = () => world().lab.cluster('duo').nodes;
  /** The init process of each node, which differs or is missing after a reset. */
  const boots = () => Promise.all(nodes().map((node) => node.pid()));
  /** From then on sbd resets a node whose quorum it does not trust. */
  const sbdGuards = () =>
    until('sbd has seen a healthy Pacemaker on each node', async () => {
      const healthy = nodes().map((node) =>
        node.run(`${SBD_JOURNAL} | grep -q 'pcmk is healthy'`, { allowFailure: true }),
      );
      return (await Promise.all(healthy)).every(({ exitCode }) => exitCode === 0);
    });
  /** Without what Pacemaker itself writes all the time. */
  const trees = () => Promise.all(nodes().map((node) => node.treeHash(['/etc', '/usr', '/root', '/var/lib/corosync'])));
  const codesAgainst = (kind: string): Promise<string[]> =>
    world()
      .client.post<Answered>('/v1/jobs', { kind, clusterId, dryRun: true })
      .then(({ findings = [] }) => findings.filter(({ severity }) => severity === 'error').map(({ code }) => code));

  it('is not onboarded with the settings that Debian ships, and nothing on it is touched (invariants 3, 31)', async () => {
    const { inventory } = world();
    const prepared = await inventory.prepareArbiter();
    expect(prepared.state, stepsOf(prepared)).toBe('done');
    clusterId = await inventory.register('duo');
    await sbdGuards();
    booted = await boots();
    const before = await trees();
    expect(await codesAgainst('onboard')).toEqual(['sbd_timeout_too_short', 'sbd_timeout_too_short']);
    const { status, body } = await world().client.ask<Answered>('POST', '/v1/jobs', { kind: 'onboard', clusterId });
    expect(status, JSON.stringify(body)).toBe(409);
    const findings = (body.findings ?? []).filter(({ severity }) => severity === 'error');
    expect(findings.map(({ code, subject }) => [code, subject])).toEqual(
      nodes().map(({ address }) => ['sbd_timeout_too_short', address]),
    );
    expect(findings[0]?.message).toMatch(/is 5 s, .* of 30 s.* SBD_WATCHDOG_TIMEOUT=35 /);
    expect(await trees()).toEqual(before);
  });

  it('is not onboarded while sbd still runs with the settings from before they were corrected', async () => {
    for (const node of nodes()) await node.run(setTimeoutTo(35));
    expect(await codesAgainst('onboard')).toEqual(['sbd_settings_not_applied', 'sbd_settings_not_applied']);
    for (const node of nodes()) {
      await node.run('systemctl restart corosync');
      await sbdGuards();
    }
    expect(await codesAgainst('onboard')).toEqual([]);
  });

  it('is onboarded with a watchdog timeout of 35 s, and no node is reset (invariants 1, 31)', async () => {
    const { result: job } = await watched(world(), ['duo'], async () => {
      const onboarded = await world().inventory.onboard(clusterId);
      await wait(RESET_MS);
      return onboarded;
    });
    expect(job.state, stepsOf(job)).toBe('done');
    expect(await boots()).toEqual(booted);
    expect((await world().client.vote(clusterId)).state).toBe('ok');
  });

  it('keeps its vote in a shutdown of both nodes until Pacemaker has stopped (invariant 42)', async () => {
    const slow = world().lab.host('duo-2');
    await withSlowPacemaker(slow, 10);
    await shutDown(nodes());
    await Promise.all(nodes().map((node) => node.powerOn()));
    await expectQuorumWhileStopping(slow, 10);
    expect(await slow.readFile(PACEMAKER_RESULT)).toBe('success\n');
    await untilVoted(nodes());
    await sbdGuards();
    booted = await boots();
  });

  it('raises an alert once the timeout is lowered; then only removing the device is allowed', async () => {
    const { client } = world();
    const alerts = async (): Promise<readonly string[]> =>
      (await client.get<{ items: AlertView[] }>('/v1/alerts?state=open&rule=sbd_resets_nodes')).items.flatMap(
        ({ findings }) => findings.map(({ code, subject }) => `${code} ${subject}`),
      );
    const [first] = nodes();
    await first?.run(setTimeoutTo(5));
    await client.post(`/v1/clusters/${clusterId}/conformance`);
    await expect.poll(alerts).toEqual([`sbd_outlasts_device ${first?.address ?? ''}`]);
    expect(await codesAgainst('rotate')).toEqual(['sbd_timeout_too_short']);
    expect(await codesAgainst('offboard')).toEqual([]);
    expect(await boots()).toEqual(booted);
  });
});
