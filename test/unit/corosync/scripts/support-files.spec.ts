import { describe, expect, it } from 'vitest';
import { SUPPORT_FILES } from '../../../../src/corosync/node-support.ts';
import { SCRIPTS, UMPIRE_ALONE, UMPIRE_SUPERVISOR } from '../../../../src/corosync/scripts.ts';
import { runCorosync } from './sandbox/corosync.ts';
import { Sandbox, STATE } from './sandbox/sandbox.ts';

const DEVICE = 'corosync-qdevice.service';
const KEYS = ['quorum.device.model (str) = net', 'quorum.device.votes (u32) = 1'];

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
    expect([host.read(`${STATE}/quorum`), host.isActive(DEVICE)]).toEqual(['Nodes: 1\nQuorate: Yes\n', false]);
  });
});

describe('a stopped device', () => {
  /** Stops the device while dpkg has its package in this state, and lets the supervisor make one round afterwards. */
  const runsAgain = async (status: string): Promise<boolean> => {
    using host = node(0);
    await host.shell('umpire-supervisor after-install');
    host.write('/var/lib/dpkg/lock-frontend');
    await host.shell(
      'echo "1: POSIX ADVISORY WRITE 7 fe:00:$(stat -c %i /var/lib/dpkg/lock-frontend) 0 EOF" >/proc/locks',
    );
    host.prints('dpkg-query', '*', status);
    await host.shell('umpire-supervisor after-stop');
    host.prints('dpkg-query', '*', 'installed');
    host.fails('sleep');
    await host.shell('umpire-supervisor supervise');
    return host.isActive(DEVICE);
  };

  it('starts again if an upgrade has stopped it, but not if a person has', async () => {
    expect([await runsAgain('half-configured'), await runsAgain('installed')]).toEqual([true, false]);
  });
});

it('no unit of the vote depends on the tunnel or the agent, which need the service (invariant 30)', () => {
  const texts = [...Object.values(SUPPORT_FILES), ...Object.values(SCRIPTS).map(({ text }) => text)];
  const ties = /(?<=^(?:Requires|Requisite|BindsTo|PartOf|Conflicts|\w*Propagate\w+)=).*/gm;
  const units = texts.flatMap((text) => text.match(ties) ?? []).flatMap((line) => line.split(' '));
  expect(new Set(units)).toEqual(new Set(['corosync.service', 'nftables.service', '$qnetd_unit']));
});
