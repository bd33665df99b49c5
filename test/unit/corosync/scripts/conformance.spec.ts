import { spawn, type ChildProcess } from 'node:child_process';
import { copyFile, mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { arbiterProbe } from '../../../../src/conformance/rules/arbiter-probe.ts';
import { instanceProbe, qnetdOptions } from '../../../../src/conformance/rules/instance-probe.ts';
import { nodeProbe } from '../../../../src/conformance/rules/node-probe.ts';
import { readSections } from '../../../../src/corosync/facts/sections.ts';
import { instant } from '../../../../src/kernel/time.ts';
import { SCRIPTS } from '../../../../src/corosync/scripts.ts';
import type { Script } from '../../../../src/platform/ssh/script.ts';
import { forEachTest } from '../../../runner/set-up.ts';
import { CONFIG, GUARDED } from '../../conformance/rules/seen.ts';
import { ScriptHost } from './change-script.ts';

const NONCE = '0123456789abcdef';
const KEY = `ssh-ed25519 AAAAC3NzaC1lZDI1NTE5${'A'.repeat(48)} root@pve1`;

let children: ChildProcess[] = [];

const host = forEachTest(() => ScriptHost.make());
beforeEach(async () => {
  children = [];
  await host.program('sshd', 'echo port 22');
});
afterEach(() => {
  for (const child of children) child.kill();
});

const sections = async ({ text }: Script, args: readonly string[], places: Readonly<Record<string, string>> = {}) => {
  const own = Object.entries({ '/run/umpire-look': join(host.directory, 'look'), ...places }).reduce(
    (script, [from, to]) => script.replaceAll(from, to),
    text,
  );
  const { exitCode, stdout, stderr } = await host.runAlone(own, NONCE, '-', ...args);
  expect({ exitCode, stderr }).toEqual({ exitCode: 0, stderr: '' });
  return readSections(stdout, NONCE);
};

/** A fake process named corosync-qnetd. */
const pretender = async (...args: readonly string[]): Promise<number> => {
  const path = join(host.directory, 'corosync-qnetd');
  await copyFile('/bin/sleep', path);
  const child = spawn(path, ['1000', ...args], { stdio: 'ignore' });
  children.push(child);
  await new Promise((resolve) => setTimeout(resolve, 100));
  return child.pid ?? 0;
};

const atArbiter = async (units: readonly string[] = []) =>
  arbiterProbe(
    await sections(SCRIPTS.lookConformanceArbiter, units, {
      '/usr/sbin/sshd': join(host.directory, 'sshd'),
      '/run/sshd': join(host.directory, 'run-sshd'),
      '/etc/ssh': join(host.directory, 'ssh'),
    }),
    instant(0),
  );

/** A host with these accounts. */
const accounts = (...lines: readonly string[]): Promise<void> =>
  host.program('getent', `cat <<'END'\n${lines.join('\n')}\nEND`);

describe('inspecting an arbiter', () => {
  it('finds every process of that name, with the unit that it belongs to, and the main processes of units', async () => {
    const pid = await pretender();
    await host.program('systemctl', `echo Id=a.service; echo MainPID=${pid}; echo; echo Id=b.service; echo MainPID=0`);
    const { qnetds, mainPids } = await atArbiter(['a.service', 'b.service']);
    expect(qnetds?.map((process) => process.pid)).toContain(pid);
    expect([...(mainPids ?? [])]).toEqual([pid, 0]);
  });

  it('reads the keys of every user who can log in, from the paths that sshd uses', async () => {
    const home = join(host.directory, 'home');
    await mkdir(join(home, '.ssh'), { recursive: true });
    await mkdir(join(host.directory, 'keys'));
    await writeFile(join(home, '.ssh/authorized_keys'), `# a remark\n\n${KEY}\r\nno key at all\n`);
    await writeFile(join(host.directory, 'keys/jane'), KEY);
    const root = `root:x:0:0:root:${home}:/bin/bash`;
    await accounts(root, `daemon:x:1:1::${home}:/usr/sbin/nologin`);
    const blob = KEY.split(' ')[1];
    expect((await atArbiter()).keys).toEqual({
      keys: [{ user: 'root', file: `${home}/.ssh/authorized_keys`, blob, comment: 'root@pve1' }],
      unread: [],
      unnamed: [],
    });
    await host.program(
      'sshd',
      `echo 'authorizedkeysfile ${host.directory}/keys/%u none'; echo 'authorizedkeyscommand /bin/x --token secret'`,
    );
    await accounts(root, `jane:x:1000:1000::${home}:/bin/zsh`);
    expect((await atArbiter()).keys).toEqual({
      keys: [{ user: 'jane', file: `${host.directory}/keys/jane`, blob, comment: 'root@pve1' }],
      unread: [],
      unnamed: ['authorizedkeyscommand /bin/x'],
    });
  });

  it('finds other sources of keys: a CA, and Match blocks in any sshd file', async () => {
    await accounts();
    const ssh = join(host.directory, 'ssh');
    await mkdir(join(ssh, 'sshd_config.d'), { recursive: true });
    await host.program('sshd', "echo 'trustedusercakeys /ca.pub'; echo 'authorizedkeyscommand none'");
    const main =
      'Include sshd_config.d/*.conf\n#Match User x\nAuthorizedKeysFile a\nmatch user bob\n  ForceCommand /x\n';
    await writeFile(join(ssh, 'sshd_config'), main);
    await writeFile(join(ssh, 'sshd_config.d/a.conf'), `Include ${ssh}/b\nMatch all\nAuthorizedKeysCommand none\n`);
    expect((await atArbiter()).keys?.unnamed).toEqual(['trustedusercakeys /ca.pub']);
    await writeFile(join(ssh, 'b'), 'Include sshd_config\nMatch Group ops\n\tAuthorizedKeysFile="/srv/%u" x\n');
    expect((await atArbiter()).keys?.unnamed).toEqual([
      'trustedusercakeys /ca.pub',
      `authorizedkeysfile /srv/%u behind a Match in ${ssh}/b`,
    ]);
    await host.program('sshd', 'exit 255');
    expect((await atArbiter()).keys?.unnamed).toContain('none is known: sshd -T fails');
  });

  it('reads an sshd that prints mixed case, and lacks its directory', async () => {
    await accounts();
    await host.program('sshd', `[ -d ${host.directory}/run-sshd ] && echo 'TrustedUserCAKeys /CA.pub'`);
    expect((await atArbiter()).keys?.unnamed).toEqual(['trustedusercakeys /CA.pub']);
  });

  it('reads the nft rules completely or not at all, and none if nft is missing', async () => {
    await host.program('nft', `cat <<'END'\n${GUARDED}\nEND`);
    expect((await atArbiter()).ruleset?.baseChains).toHaveLength(1);
    await host.program('nft', `printf '{"nftables": [{"metainfo": {}}'; yes | head -c 400000`);
    expect((await atArbiter()).ruleset).toBeNull();
    await host.program('nft', 'echo no >&2; exit 1');
    expect((await atArbiter()).ruleset).toBeNull();
  });

  it('reports the caller’s address, which only the session’s first process knows', async () => {
    const own = SCRIPTS.lookConformanceArbiter.text.replaceAll('/run/umpire-look', join(host.directory, 'look'));
    await writeFile(join(host.directory, 'look.sh'), own);
    const { stdout } = await host.runAlone(
      `SSH_CONNECTION='10.9.8.7 1 10.0.0.1 22' sh -c 'env -u SSH_CONNECTION sh ${host.directory}/look.sh "$@"; :' - "$@"`,
      NONCE,
      '-',
    );
    expect(arbiterProbe(readSections(stdout, NONCE), instant(0)).service).toBe('10.9.8.7');
  });
});

describe('inspecting an instance', () => {
  it('reads the arguments, user and capabilities of the running process', async () => {
    const pid = await pretender('1');
    await host.program('systemctl', `echo ${pid}`);
    await host.program('corosync-qnetd-tool', 'exit 3');
    const look = instanceProbe(await sections(SCRIPTS.lookConformanceInstance, ['stock']), 'north');
    expect(look.pid).toBe(pid);
    expect(look.words).toEqual([join(host.directory, 'corosync-qnetd'), '1000', '1']);
    expect(look.userIds).toHaveLength(4);
    expect(look.capabilities).toMatch(/^[0-9a-f]{16}$/);
    // A command line that is not qnetd's yields no options.
    expect(qnetdOptions(look.words ?? [])).toBeNull();
  });

  it('reports nothing for a unit that is not running', async () => {
    await host.program('systemctl', 'echo 0');
    await host.program('corosync-qnetd-tool', 'exit 3');
    const look = instanceProbe(await sections(SCRIPTS.lookConformanceInstance, ['5410']), 'north');
    expect(look).toMatchObject({ pid: null, words: null, userIds: null, capabilities: null });
  });
});

describe('inspecting a node', () => {
  it('lists the current MAC addresses and UUIDs of the guests on all nodes, and nothing else from their files', async () => {
    const uuid = '5b1c7a52-93e4-4f0a-8d21-0c6f3e9ab7d4';
    const files = {
      'a/qemu-server/100.conf': `#net0: secret BC:24:11:00:00:09\ncipassword: secret\nnet0: virtio=BC:24:11:00:00:01,bridge=secret\nnet12: model=e1000,macaddr=bc:24:11:00:00:02\nsmbios1: serial=secret,uuid=${uuid.toUpperCase()}\n\n[before]\nnet0: virtio=BC:24:11:00:00:03\n`,
      'a/qemu-server/900.conf': 'net0: virtio=BC:24:11:00:00:04\ntemplate: 1\n',
      'b/lxc/101.conf':
        'net0: name=eth0,hwaddr=BC:24:11:00:00:05,ip6=fd:11:22:33:44:55::1/64\nlxc.net.1.hwaddr: BC:24:11:00:00:06',
    };
    const nodes = join(host.directory, 'nodes');
    for (const [path, text] of Object.entries(files)) {
      await mkdir(dirname(join(nodes, path)), { recursive: true });
      await writeFile(join(nodes, path), text);
    }
    await host.program('corosync-cmapctl', 'true');
    await host.program('ip', 'true');
    await host.program('getent', 'true');
    const printed = await sections(SCRIPTS.lookConformanceNode, [], { '/etc/pve/nodes': nodes });
    expect(nodeProbe(printed, instant(0)).guests).toEqual([
      { name: 'VM 100 on a', node: 'a', hardwareIds: ['bc:24:11:00:00:01', 'bc:24:11:00:00:02', uuid] },
      { name: 'container 101 on b', node: 'b', hardwareIds: ['bc:24:11:00:00:05', 'bc:24:11:00:00:06'] },
    ]);
    expect(JSON.stringify([...printed])).not.toContain('secret');
  });

  it.each<[way: string, address: string, route: string, routers: string[] | null]>([
    ['through a guest', '192.0.2.7', '192.0.2.7 via 10.0.0.1 dev vmbr0 src 10.0.0.11', ['VM 100 on a']],
    ['through a guest, with IPv6', '2001:db8::7', '2001:db8::7 from :: via fe80::1 dev vmbr0', ['VM 100 on a']],
    ['without a name server, by the default route', '', '', ['VM 100 on a']],
    ['through another router than the default one', '192.0.2.7', '192.0.2.7 via 10.0.0.2 dev vmbr0', []],
    ['in its own network', '10.0.0.7', '10.0.0.7 dev vmbr0 src 10.0.0.11', []],
    ['through a gateway that does not answer', '192.0.2.7', '192.0.2.7 via 10.0.0.3 dev vmbr0', null],
    ['without a route', '192.0.2.7', '', null],
  ])('finds the guests on the way to an arbiter %s (invariant 38)', async (_way, address, route, routers) => {
    const nodes = join(host.directory, 'nodes');
    await mkdir(join(nodes, 'a/qemu-server'), { recursive: true });
    await writeFile(join(nodes, 'a/qemu-server/100.conf'), 'net0: virtio=Bc:24:11:00:00:0A\n');
    await writeFile(join(nodes, 'a/qemu-server/101.conf'), '[before]\nnet0: virtio=BC:24:11:00:00:02\n');
    await host.program('corosync-cmapctl', 'true');
    await host.program('getent', `echo ${address}`);
    await host.program(
      'ip',
      `case $* in
      'route get '*) printf '%s' '${route && `${route}\n`}' ;;
      'route show default') echo default via 10.0.0.1 dev vmbr0 onlink ;;
      *' to 10.0.0.1 dev vmbr0' | *' to fe80::1 dev vmbr0') echo "$4 lladdr bc:24:11:00:00:0a STALE" ;;
      *' to 10.0.0.2 dev vmbr0') echo "$4 lladdr bc:24:11:00:00:02 REACHABLE" ;;
      esac`,
    );
    const printed = await sections(SCRIPTS.lookConformanceNode, [], { '/etc/pve/nodes': nodes });
    expect(nodeProbe(printed, instant(0)).routers?.map(({ name }) => name) ?? null).toEqual(routers);
  });

  it('reads the file, what corosync runs, and the mode of the key behind the link', async () => {
    const database = join(host.directory, 'nssdb');
    await mkdir(database);
    await writeFile(join(database, 'key4.db'), '', { mode: 0o660 });
    await writeFile(join(host.directory, 'corosync.conf'), CONFIG);
    await host.program('corosync-cmapctl', "echo 'quorum.device.net.tls (str) = required'");
    const look = nodeProbe(
      await sections(SCRIPTS.lookConformanceNode, [], {
        '/etc/corosync/qdevice/net/nssdb': database,
        '/etc/corosync/corosync.conf': join(host.directory, 'corosync.conf'),
      }),
      instant(0),
    );
    expect(look.config?.quorum.device?.net?.tls).toBe('required');
    expect(look.running?.get('quorum.device.net.tls')).toBe('required');
    expect(look.keyMode).toMatch(/^6[0-6]0$/);
  });

  it.each([SCRIPTS.lookConformanceNode, SCRIPTS.gatherNode])(
    '$name says that corosync runs with totem.key, but not its value (invariant 16)',
    async (script) => {
      await host.program('corosync-quorumtool', 'true');
      await host.program('corosync-cmapctl', `case "$* " in *'totem. '*) echo 'totem.key (str) = c2VjcmV0' ;; esac`);
      const printed = JSON.stringify([...(await sections(script, []))]);
      expect(printed).toContain('totem.key (str) = ');
      expect(printed).not.toContain('c2VjcmV0');
    },
  );
});
