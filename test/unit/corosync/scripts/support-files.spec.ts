import { describe, expect, it } from 'vitest';
import { SUPPORT_FILES, UMPIRE_ALONE, UMPIRE_SUPERVISOR } from '../../../../src/corosync/node-support.ts';
import { SCRIPTS } from '../../../../src/corosync/scripts.ts';
import { change } from './refusals/table.ts';
import { runCorosync } from './sandbox/corosync.ts';
import { Sandbox, STATE } from './sandbox/sandbox.ts';

const DEVICE = 'corosync-qdevice.service';
const KEYS = ['quorum.device.model (str) = net', 'quorum.device.votes (u32) = 1'];

const unitsIn = (text: string, key: string) => new RegExp(`^${key}=(.*)`, 'm').exec(text)?.[1]?.split(' ') ?? [];

const node = (away: number): Sandbox => {
  const host = new Sandbox();
  runCorosync(host, { away, keys: KEYS });
  host.install('/usr/local/sbin/umpire-alone', UMPIRE_ALONE);
  host.install('/usr/local/sbin/umpire-supervisor', UMPIRE_SUPERVISOR);
  host.link(`/etc/systemd/system/multi-user.target.wants/${DEVICE}`, `/lib/systemd/system/${DEVICE}`);
  return host;
};

describe('the last node (invariant 39)', () => {
  it('gets quorum from a person, although corosync expects the vote of its device', async () => {
    using host = node(1);
    host.start(DEVICE);
    host.prints('corosync-qdevice-tool', '*', 'State:\t\t\tConnect failed');
    host.write(`${STATE}/quorum`, 'Nodes: 1\nQuorate: No\n');
    // Measured: corosync never expects fewer votes than those of the node and its device.
    const lowerQuorum = `! grep -q 'device.votes (u32) = 0' ${STATE}/cmap || sed -i s/No$/Yes/ ${STATE}/quorum`;
    host.on('corosync-quorumtool', '-e 1', lowerQuorum);
    expect(await host.shell('umpire-alone', 'yes\n')).toMatchObject({ exitCode: 0, stderr: '' });
    expect([host.read(`${STATE}/quorum`), host.isActive(DEVICE)]).toEqual(['Nodes: 1\nQuorate: Yes\n', true]);
    expect(host.read(`${STATE}/cmap`)).toMatch(/tie_breaker \(str\) = 4294967295\n.*algorithm \(str\) = lms\n/);
  });
});

describe('a stopped device', () => {
  /** Stops the device while dpkg has its package in this state, and lets the supervisor make one round afterwards. */
  const runsAgain = async (status: string, firstAnswer = status): Promise<boolean> => {
    using host = node(0);
    await host.shell('umpire-supervisor after-install');
    host.write('/var/lib/dpkg/lock-frontend');
    await host.shell(
      'echo "1: POSIX ADVISORY WRITE 7 fe:00:$(stat -c %i /var/lib/dpkg/lock-frontend) 0 EOF" >/proc/locks',
    );
    host.on(
      'dpkg-query',
      '*',
      `if [ -e ${STATE}/asked ]; then echo ${status}; else echo ${firstAnswer}; : >${STATE}/asked; fi; exit`,
    );
    await host.shell('umpire-supervisor after-stop');
    host.prints('dpkg-query', '*', 'installed');
    host.fails('sleep');
    await host.shell('umpire-supervisor supervise');
    return host.isActive(DEVICE);
  };

  it('starts again if an upgrade has stopped it, but not if a person has', async () => {
    expect([await runsAgain('half-configured'), await runsAgain('installed')]).toEqual([true, false]);
  });

  it('is known to be in an upgrade, although dpkg-query once shows the state from before it', async () => {
    expect(await runsAgain('unpacked', 'installed')).toBe(true);
  });
});

describe('a device that has failed', () => {
  it.each([
    ['has exited by itself', '1\n0', '', false],
    ['has exited, and somebody starts it again', '1\n0', '417', true],
    ['has crashed', '2\n9', '', true],
    ['has failed', '1\n1', '', true],
    ['runs', '0\n0', '', true],
  ])(
    'is restarted, which starts corosync, unless that has exited by itself: corosync %s',
    async (_, exit, job, restarts) => {
      using host = node(0);
      host.prints('systemctl', 'show -p ExecMainCode,*', exit);
      host.prints('systemctl', 'show -p Job *', job);
      await host.shell('SERVICE_RESULT=exit-code umpire-supervisor after-stop');
      expect(host.commands()).toEqual(restarts ? [] : [`systemctl stop --no-block ${DEVICE}`]);
    },
  );
});

describe('the files of a device that dials a name', () => {
  it.each([
    ['its own', '/run/its-own', 2],
    ["the node's", '/run/the-nodes', 0],
  ])('are mounted only in mounts that are its own, never over the node’s: it has %s', async (_, namespace, count) => {
    using host = node(0);
    const pid = host.start(DEVICE);
    for (const path of ['/run/its-own', '/run/the-nodes', '/etc/hosts', '/etc/nsswitch.conf']) host.write(path);
    host.write(`/proc/${pid}/comm`, 'corosync-qdevic\n');
    host.link('/proc/1/ns/mnt', '/run/the-nodes');
    host.link(`/proc/${pid}/ns/mnt`, namespace);
    host.prints('corosync-cmapctl', '-g *.host', 'quorum.device.net.host (str) = votes.example');
    await host.shell('umpire-supervisor after-install');
    expect(host.commands().filter((command) => command.startsWith('nsenter'))).toHaveLength(count);
  });
});

it('a shutdown stops the device after the guests and HA, and a boot does not wait for it (invariant 42)', () => {
  const { PAYLOAD_STOP_ORDER: order, PAYLOAD_DROP_IN: device, PAYLOAD_UNIT: supervisor } = SUPPORT_FILES;
  const users = ['pve-guests', 'pve-ha-lrm', 'pve-ha-crm', 'pacemaker'].map((name) => `${name}.service`);
  expect(unitsIn(order, 'Before')).toEqual(expect.arrayContaining(users));
  expect(unitsIn(order, 'After')).toContain(DEVICE);
  expect(unitsIn(device, 'ExecStartPost')).toContain('umpire-stop-order.service');
  expect([unitsIn(order, 'WantedBy'), unitsIn(device, 'Before')].flat()).toEqual([]);
  expect(unitsIn(supervisor, 'Before')).toEqual([DEVICE]);
});

it('a shutdown stops VPNs after the guests and HA, and a boot does not wait for them (invariant 42)', async () => {
  const { PAYLOAD_VPN_ORDER: order, PAYLOAD_STOP_ORDER: ofDevice, PAYLOAD_DROP_IN: device } = SUPPORT_FILES;
  const vpns = ['tailscaled', 'netbird', 'zerotier-one', 'strongswan', 'strongswan-starter'];
  expect(unitsIn(order, 'After')).toEqual(expect.arrayContaining(vpns.map((name) => `${name}.service`)));
  expect([unitsIn(order, 'Before'), unitsIn(order, 'WantedBy')]).toEqual([unitsIn(ofDevice, 'Before'), []]);
  expect(device).toContain('--job-mode=ignore-dependencies umpire-vpn-order.service');
  using host = node(0);
  await change(SCRIPTS.installSupport, [], SUPPORT_FILES)(host);
  for (const name of ['wg-quick', 'openvpn', 'openvpn-client', 'openvpn-server']) {
    const dropIn = host.read(`/etc/systemd/system/${name}@.service.d/umpire-vpn-order.conf`);
    expect(unitsIn(dropIn ?? '', 'Before')).toEqual(['umpire-vpn-order.service']);
  }
});

it('systemd does not start a device that waits (invariant 47)', () => {
  const { PAYLOAD_DROP_IN: device, PAYLOAD_UNIT: supervisor, PAYLOAD_HA_WAIT: ha } = SUPPORT_FILES;
  expect(device).toMatch(/^ExecCondition=.*! -e \/run\/umpire-alone.booting -a ! -e \/run\/umpire-alone.waiting$/m);
  expect(unitsIn(supervisor, 'ExecStartPre')).toContain('before-supervising');
  expect([unitsIn(ha, 'Before'), unitsIn(ha, 'WantedBy')].flat()).toEqual(['pve-ha-crm.service', 'pve-ha-crm.service']);
});

it('no unit of the vote depends on the tunnel or the agent, which need the service (invariant 30)', () => {
  const texts = [...Object.values(SUPPORT_FILES), ...Object.values(SCRIPTS).map(({ text }) => text)];
  const ties = /(?<=^(?:Requires|Requisite|BindsTo|PartOf|Conflicts|\w*Propagate\w+)=).*/gm;
  const units = texts.flatMap((text) => text.match(ties) ?? []).flatMap((line) => line.split(' '));
  expect(new Set(units)).toEqual(new Set(['corosync.service', 'nftables.service', '$qnetd_unit']));
});
