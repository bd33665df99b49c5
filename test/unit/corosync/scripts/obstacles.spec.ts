import { describe, expect, it } from 'vitest';
import { obstacleIn } from '../../../../src/corosync/facts/obstacle.ts';
import { readSections, type Sections } from '../../../../src/corosync/facts/sections.ts';
import { SCRIPTS } from '../../../../src/corosync/scripts.ts';
import { ScriptHost } from './change-script.ts';

const NONCE = '0123456789abcdef';
const TIMEOUT = 'Connect timeout';
const UNRESOLVED = [
  "Can't initialize non blocking client connection (-5973): A directory lookup on a network address has failed",
  "Can't connect to qnetd host. (-5986): Network address not available (in use?)",
  TIMEOUT,
];
const SOCKET = '0 1448 192.0.2.11:41000 192.0.2.2:5410 users:(("corosync-qdevic",pid=7,fd=11))';

interface Node {
  readonly device: 'Connected' | 'Connecting' | 'stopped';
  readonly log?: readonly string[];
  readonly socket?: string;
  readonly hasCertificate?: boolean;
}

const read = async ({ device, log = [], socket = '', hasCertificate = true }: Node): Promise<Sections> => {
  await using host = await ScriptHost.make();
  const printing = (...lines: readonly string[]): string => `cat <<'TEXT'\n${lines.join('\n')}\nTEXT`;
  await host.program('corosync-qdevice-tool', device === 'stopped' ? 'exit 3' : printing(`State:\t\t\t${device}`));
  await host.program('journalctl', printing(...log));
  await host.program('ss', printing(socket));
  await host.program('sleep', ':');
  const text = SCRIPTS.lookNode.text
    .replaceAll('/run/umpire-look', `${host.directory}/look`)
    .replaceAll('/var/lib/dpkg/lock-frontend', `${host.directory}/lock-frontend`)
    .replaceAll('/etc/corosync/qdevice/net/nssdb', hasCertificate ? host.directory : `${host.directory}/none`);
  return readSections((await host.runAlone(text, NONCE)).stdout, NONCE);
};

describe('the reading of a node', () => {
  it.each<[string, Node]>([
    ['device_not_installed', { device: 'stopped', hasCertificate: false }],
    ['name_not_resolved', { device: 'Connecting', log: UNRESOLVED }],
    ['handshake_stalls', { device: 'Connecting', log: [TIMEOUT], socket: SOCKET }],
  ])('finds %s', async (obstacle, node) => expect(obstacleIn(await read(node))).toBe(obstacle));

  it.each<[string, Node]>([
    ['a device that is installed', { device: 'stopped' }],
    ['a name that resolves again', { device: 'Connecting', log: [...UNRESOLVED, TIMEOUT] }],
    ['a blocked port', { device: 'Connecting', log: [TIMEOUT], socket: SOCKET.replace('corosync-qdevic', 'ssh') }],
    ['a first attempt that is under way', { device: 'Connecting', socket: SOCKET }],
  ])('finds no obstacle in %s', async (_, node) => expect(obstacleIn(await read(node))).toBeUndefined());

  it('looks for none while the device is connected', async () => {
    expect((await read({ device: 'Connected', log: UNRESOLVED })).has('obstacle')).toBe(false);
  });
});
