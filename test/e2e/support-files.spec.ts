import { setTimeout as pause } from 'node:timers/promises';
import { beforeAll, expect, it } from 'vitest';
import { untilFormed } from '../lab/formation.ts';
import type { LabHost } from '../lab/host.ts';
import { NameServer } from '../lab/name-server.ts';
import { nextVersionOf, upgrade } from '../lab/upgrade.ts';
import { campaignDone, hasVote, untilVoted, type Replacement } from './arbiter-life.ts';
import { shutDown, withoutProxmoxUnits, withProxmoxUnits, withVpn } from './shutdown.ts';
import { describeWorld, differencesSince, stepsOf, treesAt, watched } from './world.ts';
import { refusedBy } from './wrong-host.ts';

/** `old` runs Debian 12, and `new` Debian 13. */
const CLUSTERS = ['old', 'new'];
const NAME = 'votes.msp.example';
const DEVICE = 'corosync-qdevice';
const CHECKS = ['device_restarts', 'vote_without_dns', 'can_run_alone', 'support_files_current'];
const PATIENTLY = { timeout: 180_000, interval: 500 };

/** What version 1.0 left on a node: a running device, and none of the files. */
const REMOVE_SUPPORT = `systemctl stop umpire-supervisor
  rm -r /usr/local/sbin/umpire-* /etc/systemd/system/umpire-supervisor.service /etc/systemd/system/corosync*.service.[dw]*
  find /etc/systemd/system -name 'umpire-*-order.*' -delete -o -name 'umpire-ha-wait.*' -delete
  rm -r /var/lib/umpire-supervisor /run/umpire-supervisor
  systemctl daemon-reload; systemctl restart ${DEVICE}`;

interface Conformance {
  readonly checks: readonly { code: string; result: string; due: boolean; mend: string | null }[];
}

const pidOn = async (node: LabHost): Promise<number> =>
  Number((await node.run(`systemctl show -p MainPID --value ${DEVICE}`)).stdout);

const expectVoteWithin30s = (node: LabHost) =>
  expect.poll(() => hasVote(node), { timeout: 30_000, message: `the vote of ${node.name}` }).toBe(true);

/** Waits for two rounds of the supervisor, which starts a device before its first. */
const expectToStayOff = async (node: LabHost): Promise<void> => {
  await pause(11_000);
  expect((await node.run('systemctl is-active umpire-supervisor')).stdout).toBe('active\n');
  expect(await pidOn(node), `the device of ${node.name}`).toBe(0);
};

const expectNothingToStartIt = async (node: LabHost): Promise<void> => {
  await upgrade(node, DEVICE);
  await expectToStayOff(node);
  await node.run('systemctl restart corosync');
  await expectToStayOff(node);
};

describeWorld('The support files, on Debian 12 and 13', {}, (world) => {
  const ids: string[] = [];
  const before = new Map<string, Awaited<ReturnType<typeof treesAt>>>();
  let dns: NameServer;

  const nodes = () => CLUSTERS.flatMap((name) => world().lab.cluster(name).nodes);
  const onSecondNodes = (work: (node: LabHost) => Promise<unknown>) =>
    Promise.all(CLUSTERS.map((name) => work(world().lab.host(`${name}-2`))));
  const untilWhole = async (): Promise<void> => {
    for (const name of CLUSTERS) await untilFormed(world().lab.cluster(name).nodes);
    await untilVoted(nodes());
  };
  const runOnBoth = async (kind: string): Promise<void> => {
    for (const job of await Promise.all(ids.map((clusterId) => world().client.run({ kind, clusterId }))))
      expect(job.state, stepsOf(job)).toBe('done');
  };
  const failedChecks = async () => {
    const results = await Promise.all(ids.map((id) => world().client.checked<Conformance>('clusters', id)));
    return results.flatMap(({ checks }) => checks.filter(({ result }) => result !== 'met'));
  };
  const expectToReconnect = async (): Promise<void> => {
    const { arbiter } = world().lab;
    await arbiter.run('systemctl stop corosync-qnetd');
    await expect.poll(() => Promise.all(nodes().map(hasVote))).not.toContain(true);
    await arbiter.run('systemctl reset-failed; systemctl start corosync-qnetd');
    await Promise.all(nodes().map(expectVoteWithin30s));
  };

  beforeAll(async () => {
    const { lab, client, inventory } = world();
    dns = new NameServer(lab.host('dns'));
    await dns.publish(NAME, lab.arbiter.address);
    await dns.serve([...nodes(), lab.arbiter, lab.spareArbiter]);
    await client.ask('PATCH', `/v1/arbiters/${inventory.arbiterId}`, { voteAddress: NAME }, { 'if-match': '*' });
    await inventory.prepareArbiter();
    for (const name of CLUSTERS) {
      before.set(name, await treesAt(lab, name));
      ids.push(await inventory.register(name));
    }
    await runOnBoth('onboard');
  });

  it('come with the onboarding, and go with the off-boarding', async () => {
    expect(await failedChecks()).toEqual([]);
    await runOnBoth('offboard');
    for (const [name, trees] of before) expect(await differencesSince(world().lab, name, trees)).toEqual([]);
    for (const node of nodes())
      expect((await node.run('pgrep -f umpire-superviso[r]; ls /run | grep umpire-superviso[r]; :')).stdout).toBe('');
    await runOnBoth('onboard');
  });

  it('are missed by conformance, and installed by a campaign while the devices keep running', async () => {
    const { client } = world();
    expect(await failedChecks()).toEqual([]);
    for (const node of nodes()) {
      await node.run(REMOVE_SUPPORT);
      await untilVoted([node]);
    }
    const failed = await failedChecks();
    expect(failed.map(({ code }) => code)).toEqual(nodes().flatMap(() => CHECKS));
    // They were there, so they are not merely due.
    expect(failed.filter(({ due }) => due)).toEqual([]);
    for (const { mend } of failed) expect(mend).toContain('Run "umpire reconcile');

    const pids = await Promise.all(nodes().map(pidOn));
    const { record } = await watched(world(), CLUSTERS, async () => {
      const campaign = { kind: 'move', selector: { everything: true }, reason: 'support files' };
      await campaignDone(client, (await client.post<{ id: string }>('/v1/campaigns', campaign)).id);
    });
    expect(record.withoutDeviceVote()).toEqual([]);
    expect(await Promise.all(nodes().map(pidOn))).toEqual(pids);
    expect(await failedChecks()).toEqual([]);
    const again = await client.post('/v1/jobs', { kind: 'reconcile', clusterId: ids[0], dryRun: true });
    expect(again).toMatchObject({ steps: [], findings: [{ code: 'nothing_to_do' }] });
  });

  it('let the same devices reconnect while no name server answers (invariant 38)', async () => {
    const pids = await Promise.all(nodes().map(pidOn));
    await dns.host.powerOff();
    await expectToReconnect();
    expect(await Promise.all(nodes().map(pidOn))).toEqual(pids);
  });

  it('do so after /etc/hosts was replaced, and with nscd (invariant 38)', async () => {
    const first = world().lab.host('old-1');
    await first.run('mkdir -p /run/nscd /var/cache/nscd && systemctl start nscd');
    await expect.poll(async () => (await first.run('ls /run/nscd')).stdout).toContain('socket');
    for (const node of nodes()) await node.run('sed -i "$ a # edited" /etc/hosts /etc/nsswitch.conf');
    await expectToReconnect();
    await first.run(`systemctl restart ${DEVICE}`);
    await expectVoteWithin30s(first);
    await first.run('systemctl stop nscd');
    await dns.powerOn();
  });

  it('keep the address when the name server blocks or forgets the name', async () => {
    for (const [name, address] of [[NAME, '0.0.0.0'] as const, ['other.example', '192.0.2.1'] as const]) {
      await dns.publish(name, address);
      await onSecondNodes((node) => node.run(`systemctl reset-failed; systemctl restart ${DEVICE}`));
      await onSecondNodes(expectVoteWithin30s);
    }
    await dns.publish(NAME, world().lab.arbiter.address);
  });

  it('look the name up once a minute, and within seconds when the device loses the arbiter', async () => {
    const { arbiter, spareArbiter } = world().lab;
    const expectStored = ({ address }: LabHost, timeout: number) =>
      expect
        .poll(() => onSecondNodes((node) => node.readFile('/var/lib/umpire-supervisor/addresses')), { timeout })
        .toEqual(CLUSTERS.map(() => `${address} ${NAME}\n`));
    await dns.publish(NAME, spareArbiter.address);
    await expectStored(spareArbiter, 90_000);
    // The next lookup of a connected device is now about a minute away.
    await dns.publish(NAME, arbiter.address);
    await arbiter.run('systemctl stop corosync-qnetd');
    await expectStored(arbiter, 20_000);
    await arbiter.run('systemctl reset-failed; systemctl start corosync-qnetd');
    await untilVoted(nodes());
  });

  it.each([[[DEVICE]], [['corosync']], [[DEVICE, 'corosync']]])(
    'start the device after an upgrade of %s',
    async (packages) => {
      await onSecondNodes(async (node) => {
        const pid = await pidOn(node);
        await upgrade(node, ...packages);
        await expectVoteWithin30s(node);
        expect(await pidOn(node)).not.toBe(pid);
      });
      await untilWhole();
    },
  );

  it('start it after dpkg has unpacked the package and gone no further', async () => {
    await onSecondNodes(async (node) => {
      await node.run(['dpkg', '--unpack', await nextVersionOf(node, DEVICE)]);
      await expectVoteWithin30s(node);
      await node.run('dpkg --configure -a');
    });
  });

  it.each(['systemctl stop corosync', 'systemctl kill -s KILL corosync; sleep 1'])(
    'start it with corosync, after "%s"',
    async (end) => {
      await onSecondNodes(async (node) => {
        await node.run(`systemctl stop ${DEVICE}; ${end}`);
        await pause(6_000);
        expect((await node.run('pgrep -x corosync', { allowFailure: true })).stdout).toBe('');
        await node.run('systemctl reset-failed; systemctl start corosync');
        await expectVoteWithin30s(node);
      });
      await untilWhole();
    },
  );

  it('stop a VPN after the guests, unless it starts after them, which would be a cycle (invariant 42)', async () => {
    const reboot = async (node: LabHost): Promise<string> => {
      await shutDown([node]);
      await node.powerOn();
      await expectVoteWithin30s(node);
      await node.run('systemctl is-system-running --wait', { allowFailure: true });
      return (await node.run('journalctl -b -1 -o cat _PID=1')).stdout;
    };
    await onSecondNodes(async (node) => {
      await withProxmoxUnits(node, 1);
      await withVpn(node, 'tailscaled', world().lab.arbiter);
      expect(await reboot(node)).toMatch(/Stopped pve-ha-crm[^]*Stopping tailscaled/);
      await node.run("sed -i '/^After=/s/$/ multi-user.target/' /etc/systemd/system/tailscaled.service");
      await reboot(node);
      const journal = await reboot(node);
      expect(journal).toMatch(/Stopped pve-guests[^]*Stopped pve-ha-crm[^]*Stopping corosync-qdevice/);
      expect(journal).not.toContain('ordering cycle');
      await node.run('systemctl -q disable tailscaled');
      await withoutProxmoxUnits(node);
    });
    await untilWhole();
  });

  it('leave a device alone that a person has stopped', async () => {
    await onSecondNodes(async (node) => {
      await node.run(`systemctl stop ${DEVICE}; systemctl restart umpire-supervisor`);
      await expectToStayOff(node);
      await node.run(`systemctl start ${DEVICE}`);
    });
  });

  it('start no device that is disabled', async () => {
    await onSecondNodes(async (node) => {
      await node.run(`systemctl disable ${DEVICE}`);
      await expectNothingToStartIt(node);
    });
    // This takes a hand-over, which installs umpire-device for the next test.
    for (const name of CLUSTERS) await untilFormed(world().lab.cluster(name).nodes);
    await runOnBoth('reconcile');
  });

  it('start no device that is held (invariant 32)', async () => {
    await onSecondNodes(async (node) => {
      await node.run('umpire-device hold 5000 2');
      await expectNothingToStartIt(node);
      await node.run('umpire-device release 5001 - - -');
    });
    await untilWhole();
  });

  it('follow a name that moves, and a node with the old address gets no vote there (invariants 26, 32)', async () => {
    const { lab, client, inventory } = world();
    const stale = lab.host('old-2');
    const following = nodes().filter((node) => node.name !== stale.name);
    await stale.writeFile('/etc/resolv.conf', '');
    await lab.arbiter.powerOff();
    await dns.publish(NAME, lab.spareArbiter.address);
    const path = `/v1/arbiters/${inventory.arbiterId}/rebuild`;
    const { address, fingerprint: hostKeyFingerprint } = lab.spareArbiter;
    const body = { address, hostKeyFingerprint, voteAddress: NAME, oldHostIsOff: true };
    await expect.poll(() => client.post(path, { ...body, dryRun: true }), PATIENTLY).toMatchObject({ allowed: true });
    await client.post<Replacement>(path, body);
    await untilVoted(following);
    await expect.poll(() => refusedBy(stale), PATIENTLY).toBe(1);

    // Against the person's word, and past its guard. A start during that of the boot would only join it.
    await lab.arbiter.powerOn();
    const logOfOldHost = async () => (await lab.arbiter.run('journalctl -b -u corosync-qnetd')).stdout;
    await expect.poll(logOfOldHost, PATIENTLY).toContain('being skipped');
    await lab.arbiter.run('mkdir -p /run/umpire; touch /run/umpire/unrivalled; systemctl start corosync-qnetd');
    await expect.poll(logOfOldHost, PATIENTLY).toMatch(/SSL peer|Unhandled error when reading/);
    expect(await hasVote(stale)).toBe(false);
    expect((await lab.arbiter.run('corosync-qnetd-tool -l')).stdout).toBe('');

    await dns.serve([stale]);
    await expectVoteWithin30s(stale);
  });
});
