import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { SCRIPTS } from '../../../../src/corosync/scripts.ts';
import type { Script } from '../../../../src/platform/ssh/script.ts';
import { forEachTest } from '../../../runner/set-up.ts';
import { ScriptHost } from './change-script.ts';

const host = forEachTest(() => ScriptHost.make());
beforeEach(async () => {
  cameFrom = null;
  await host.program('nft', 'exit 0');
  await host.program('systemctl', `echo "$*" >>${host.directory}/told`);
  await host.runAlone(`mkdir -p ${host.directory}/etc/systemd/system/multi-user.target.wants`);
  await connected();
});

/** qnetd lists one client from each of these. */
const connected = (...addresses: readonly string[]): Promise<void> =>
  host.program(
    'corosync-qnetd-tool',
    `case "$*" in *' -l') printf '${addresses.map((address) => String.raw`        Client address:\t\t${address}:4711\n`).join('')}' ;; *) printf 'Connected clients:\\t\\t${addresses.length}\\n' ;; esac`,
  );

/** The source address of the session, as sshd passes it to the shell. */
let cameFrom: string | null = null;
const ofSession = (text: string): string =>
  cameFrom === null
    ? text
    : `SSH_CONNECTION='${cameFrom} 40000 10.77.0.2 22' sh -s -- "$@" <<'SESSION'\n${text}\nSESSION`;

const run = (script: Script, args: readonly string[], admitted: readonly string[] = []) => {
  const text = script.text
    // The search for the session's address must not go on into the processes of whoever runs the tests.
    .replace('[ "$pid" -gt 1 ]', () => '[ "$pid" -eq $$ ]')
    .replaceAll('/etc/', join(host.directory, 'etc/'))
    .replaceAll('/run/umpire', join(host.directory, 'umpire'));
  return host.runAlone(
    ofSession(`PAYLOAD_ADMITTED='${admitted.join('\n')}'\n${text}`),
    'instance-1',
    '1',
    'ours',
    ...args,
  );
};
const put = (...admitted: readonly string[]) => run(SCRIPTS.putFirewall, ['5410', '5410'], admitted);
const putKeeping = (...admitted: readonly string[]) => run(SCRIPTS.putFirewall, ['5410', '5410', 'keep'], admitted);
const remove = (...addresses: readonly string[]) => run(SCRIPTS.putFirewall, ['5410', '5410', 'remove'], addresses);
const admit = (...admitted: readonly string[]) => run(SCRIPTS.admitNodes, ['5410'], admitted);
const file = (path: string) => readFile(join(host.directory, 'etc', path), 'utf8').catch(() => null);
const rules = () => file('umpire-firewall/5410.nft');
const told = () => readFile(join(host.directory, 'told'), 'utf8');

describe('the firewall of a port', () => {
  it('admits only the given addresses, atomically, now and at each boot', async () => {
    expect(await put('10.77.1.2', '10.77.1.1', '2001:db8::1')).toMatchObject({ exitCode: 0, stderr: '' });
    const text = (await rules()) ?? '';
    expect(text).toContain('iif != "lo" tcp dport 5410 ip saddr != { 10.77.1.1,10.77.1.2 } drop');
    expect(text).toContain('iif != "lo" tcp dport 5410 ip6 saddr != { 2001:db8::1 } drop');
    expect(text).toMatch(
      /\ntable inet umpire_qnetd_5410\ndelete table inet umpire_qnetd_5410\ntable inet umpire_qnetd_5410 \{\n/,
    );
    expect(await told()).toMatch(/daemon-reload\nreload-or-restart umpire-firewall@5410\.service\n$/);
    expect(await file('systemd/system/multi-user.target.wants/umpire-firewall@5410.service')).toContain('ExecReload=');
  });

  it('is closed for an IP version that no client uses', async () => {
    await put('10.77.1.1');
    expect(await rules()).toContain('iif != "lo" meta nfproto ipv6 tcp dport 5410 drop');
  });

  it('loses only the given addresses, and none from which a client is connected', async () => {
    await put('10.77.1.1', '10.77.1.10', '10.77.1.2');
    await connected('::ffff:10.77.1.2');
    for (const addresses of [[], ['10.77.1.1', '10.77.1.2'], ['10.77.1.1']])
      expect(await remove(...addresses)).toMatchObject({ exitCode: 0, stderr: '' });
    expect(await rules()).toContain('ip saddr != { 10.77.1.10,10.77.1.2 } drop');
  });

  it('is not installed by the removal of an address', async () => {
    expect(await remove('10.77.1.1')).toMatchObject({ exitCode: 0 });
    expect(await rules()).toBeNull();
  });

  it('keeps admitted addresses that are still connected even if they are no longer listed, and drops the others', async () => {
    await put('10.77.1.1', '10.77.1.2', '10.77.1.3');
    await connected('::ffff:10.77.1.2');
    await put('10.77.1.1');
    expect(await rules()).toContain('ip saddr != { 10.77.1.1,10.77.1.2 } drop');
  });

  it('counts a connected address as admitted if a range contains it', async () => {
    await connected('::ffff:198.51.100.200', '2001:db8::7');
    expect((await put('198.51.100.0/25', '2001:db8::/32')).stderr).toContain('firewall_shuts_out: 198.51.100.200 ');
    expect(await put('198.51.100.128/25', '2001:db8::/32')).toMatchObject({ exitCode: 0, stderr: '' });
    expect(await rules()).toContain('ip saddr != { 198.51.100.128/25 } drop');
  });

  it('keeps all addresses on request', async () => {
    await put('10.77.1.1', '10.77.1.2');
    await putKeeping('10.77.1.3');
    expect(await rules()).toContain('ip saddr != { 10.77.1.1,10.77.1.2,10.77.1.3 } drop');
  });

  it('admits the caller’s address and reports it', async () => {
    cameFrom = '10.77.0.9';
    expect((await admit()).stdout).toBe('');
    expect((await put('10.77.1.1')).stdout).toBe('service 10.77.0.9\n');
    cameFrom = '10.77.0.8';
    expect((await admit()).stdout).toBe('service 10.77.0.8\n');
    expect(await rules()).toContain('ip saddr != { 10.77.0.8,10.77.0.9,10.77.1.1 } drop');
  });

  it('admits more addresses without dropping any, and is not created if it does not exist', async () => {
    expect(await admit('10.77.2.1')).toMatchObject({ exitCode: 0 });
    expect(await rules()).toBeNull();
    await put('10.77.1.1');
    await admit('10.77.2.1', '10.77.1.1');
    expect(await rules()).toContain('ip saddr != { 10.77.1.1,10.77.2.1 } drop');
  });

  it('is removed without a trace, and the unit is removed with the last firewall', async () => {
    await put('10.77.1.1');
    await run(SCRIPTS.putFirewall, ['5411', '5411'], ['10.77.1.1']);
    await run(SCRIPTS.dropFirewall, ['5410']);
    expect([await rules(), await file('systemd/system/umpire-firewall@.service')]).toEqual([null, expect.any(String)]);
    expect(await file('systemd/system/umpire-rules.timer')).not.toBeNull();
    await writeFile(join(host.directory, 'told'), '');
    expect(await run(SCRIPTS.dropFirewall, ['5411'])).toMatchObject({ exitCode: 0, stderr: '' });
    expect(await run(SCRIPTS.dropFirewall, ['5411'])).toMatchObject({ exitCode: 0, stderr: '' });
    expect(await file('systemd/system/umpire-firewall@.service')).toBeNull();
    expect([await file('systemd/system/umpire-rules.timer'), await file('umpire-rules/restore')]).toEqual([null, null]);
    expect((await told())?.trimEnd().split('\n')).toEqual([
      'stop umpire-firewall@5411.service',
      '-q disable --now umpire-rules.timer umpire-rules.service',
      'daemon-reload',
      'daemon-reload',
    ]);
  });
});
