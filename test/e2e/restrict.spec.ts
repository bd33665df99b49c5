import { readFile } from 'node:fs/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Conformance, Restrictions } from '../../client/umpire.ts';
import { User, type Ran, type Running } from '../cli/user.ts';
import type { LabHost } from '../lab/host.ts';
import { Lab, labObstacle } from '../lab/lab.ts';
import { GATE_OF_1_1 } from '../unit/corosync/gate/gated-host.ts';
import { Signer } from '../unit/corosync/gate/signer.ts';
import { printedKeysOf } from './arbiter-life.ts';
import { TUNNELS_ON } from './site-access.ts';

const GATED = 'restrict,command="/usr/local/sbin/umpire-gate"';
const CHECKS = ['key_opens_no_shell', 'gate_as_recorded', 'sshd_respects_gate'];
const PAGE = await readFile(new URL('../../docs/for-customers.md', import.meta.url), 'utf8');
const SSHD_CONFIG = '/etc/ssh/sshd_config';
/** In a window, the gate runs the whole command, so root calls sudo once more. */
const SUDO_BY_THE_LOGIN = /umpire-gate|session opened .* by \S*\(uid=[1-9]/;
const PATIENCE = { timeout: 120_000, interval: 1_000 };
const THOROUGH = { tags: 'thorough' };

const printed = async (nodes: readonly LabHost[], line: string): Promise<string[]> =>
  Promise.all(nodes.map(async (node) => (await node.run(line, { allowFailure: true })).stdout.trim()));
const keyLines = (nodes: readonly LabHost[]) =>
  printed(nodes, "grep -h ' umpire-' /root/.ssh/authorized_keys ~umpire/.ssh/authorized_keys");
const gateFiles = async (nodes: readonly LabHost[]) =>
  (
    await printed(
      nodes,
      'ls -d /usr/local/sbin/umpire-gate* /etc/umpire-gate /var/lib/umpire-gate /run/umpire-gate /run/umpire/gate-test',
    )
  ).filter(Boolean);

/* duo is plain corosync with a login that needs sudo; acme is Proxmox VE behind a router. */
describe.skipIf(labObstacle() !== null)('Restricting clusters', { timeout: 600_000 }, () => {
  const settings = {
    UMPIRE_LISTEN: '127.0.0.1:8750',
    UMPIRE_ARBITER_TESTS_CRON: 'off',
    UMPIRE_NODES_EVERY_SECONDS: '10',
  };
  const user = new User({ ...TUNNELS_ON, ...settings });
  const [anna, ben] = [new Signer(user.home, 'anna'), new Signer(user.home, 'ben')];
  let service: Running, duo: LabHost[], acme: LabHost[];

  const passed = ({ exitCode, out, err }: Ran): string => (expect(exitCode, out + err).toBe(0), out);
  const umpire = async (...args: string[]): Promise<string> => passed(await user.run(...args));
  const refusal = async (...args: string[]): Promise<string> => {
    const { exitCode, out, err } = await user.run(...args);
    expect(exitCode, out + err).toBe(1);
    return out + err;
  };
  const serve = (): Promise<void> => (service = user.start('serve')).says(/listening on/);
  const results = async (cluster: string): Promise<string[]> => {
    const { checks } = await user.json<Conformance>('conformance', cluster, '--now');
    return [...new Set(checks.filter(({ code }) => CHECKS.includes(code)).map(({ result }) => result))];
  };
  const readingsOf = async (node: LabHost): Promise<number> =>
    Number(await printed([node], 'cat /run/umpire-gate/look-node.sh'));
  const expectWatchedThroughGate = (nodes: readonly LabHost[], readings = 1) =>
    Promise.all(
      nodes.map(async (node) => {
        const before = await readingsOf(node);
        await expect.poll(() => readingsOf(node), PATIENCE).toBeGreaterThanOrEqual(before + readings);
      }),
    );

  beforeAll(async () => {
    const lab = await Lab.attach();
    [duo, acme] = [lab.cluster('duo').nodes, lab.cluster('acme').nodes];
    await serve();
    const hostKeys = user.file('host-keys', printedKeysOf(lab.allHosts));
    const trusting = ['--yes', '--identity', lab.privateKey, '--host-keys', hostKeys];
    await umpire('add', 'arbiter', `root@${lab.arbiter.address}`, '--name', 'north', ...trusting);
    await umpire('onboard', '--customer', 'Bakery', `umpire@${lab.host('duo-1').address}`, ...trusting);
  }, 600_000);
  afterAll(async () => {
    await service?.stop('SIGINT');
    user[Symbol.dispose]();
  });

  it('an invitation ends restricted, with one line for both nodes of Proxmox VE', async () => {
    const invitation = user.start('invite', '--customer', 'ACME', '--restricted', '--key', anna.keyFile, '--yes');
    await invitation.says(/Waiting for 2 nodes/);
    const lines = invitation.out.split('\n').filter((line) => line.includes('ssh '));
    for (const [index, node] of acme.entries()) await node.run(['bash', '-c', lines[index] ?? 'false']);
    expect(passed(await invitation.ended())).toContain('is restricted');
    const line = new RegExp(`^restrict,from="127.0.0.1",${GATED} ssh-ed25519 \\S+ \\S+$`);
    expect(await keyLines(acme)).toEqual(acme.map(() => expect.stringMatching(line)));
    await expectWatchedThroughGate(acme);
    expect(await results('ACME/office')).toEqual(['met']);
  });

  it('changes nothing if sshd allows tunnels, or if the user may not run the gate', async () => {
    const node = duo[1]!;
    await node.run(
      `cp ${SSHD_CONFIG} /run/sshd_config && printf 'Match User umpire\\nPermitTunnel yes\\n' >>${SSHD_CONFIG}`,
    );
    expect(await refusal('restrict', 'duo', '--yes')).toContain('permittunnel yes');
    await node.run(`cp /run/sshd_config ${SSHD_CONFIG}`);
    await node.run("echo 'umpire ALL=(ALL) !/usr/local/sbin/umpire-gate' >/etc/sudoers.d/zz-no-gate");
    expect(await refusal('restrict', 'duo', '--yes')).toContain('the gate runs no script of the allow-list here');
    await node.run('rm /etc/sudoers.d/zz-no-gate');
    expect(await gateFiles(duo)).toEqual([]);
    expect(await keyLines(duo)).toEqual(duo.map(() => expect.stringMatching(/^ssh-ed25519 /)));
  });

  it('restricts a login that needs sudo, and drops the one that was open', async () => {
    const before = await keyLines(duo);
    await umpire('restrict', 'duo', '--yes');
    expect(await keyLines(duo)).toEqual(before.map((line) => `${GATED} ${line}`));
    await expectWatchedThroughGate(duo);
    expect(await results('duo')).toEqual(['met']);
  });

  it('gives the nodes another signer', async () => {
    await umpire('window', '--all', '--key', anna.keyFile, '--yes');
    await umpire('restrict', '--add-signer', `${ben.keyFile}.pub`, '--yes');
    const signers = `umpire ${anna.publicKey}\numpire ${ben.publicKey}`;
    expect(await printed([...duo, ...acme], 'cat /etc/umpire-gate/signers')).toEqual([1, 2, 3, 4].map(() => signers));
  });

  it('shows the administrator of a node what has run, as the page for customers says', async () => {
    const section = /^## See what it does$[^]*?^## /m.exec(PAGE)?.[0] ?? '';
    const commands = [...section.matchAll(/`([^`]+)` \|$/gm)].map(([, command = '']) => command);
    for (const node of [duo[0]!, acme[0]!]) {
      const seen: string[] = [];
      for (const command of commands) seen.push((await node.run(command)).stdout);
      const [journal = '', counts, signers, permit, scripts, calls = '', records] = seen;
      expect(counts).toMatch(/look-node\.sh:\d+$/m);
      expect(journal).toMatch(/: readings since this node started: .*look-\w+\.sh:\d+$/m);
      expect([signers, permit, scripts]).toEqual(
        [ben.publicKey, ' look-node.sh', '/look-node.sh'].map((text) => expect.stringContaining(text)),
      );
      const inWindow = [...journal.matchAll(/ran (\S+) in a window/g)].map(([, name]) => `Z-${name}\n`);
      expect(inWindow).toContain('Z-install-gate.sh\n');
      for (const name of inWindow) expect(calls).toContain(name);
      expect(records).toContain(`umpire ${ben.publicKey}`);
      expect(records).toContain('install_file gate_not_installed /etc/umpire-gate/signers');
    }
  });

  it('logs the refusals and each change, but of the readings only the first and their count', async () => {
    const nodes = [duo[0]!, acme[0]!];
    const [quiet, usual] = duo as [LabHost, LabHost];
    await quiet.writeFile('/etc/sudoers.d/quiet-gate', `${/`(Defaults!.*?)`/.exec(PAGE)?.[1]}\n`, 0o440);
    await expectWatchedThroughGate(duo);
    const bySudo = 'journalctl --sync && journalctl -q -o cat -t sudo --cursor-file /run/sudo-log';
    await printed(duo, bySudo);
    await results('duo');
    await expectWatchedThroughGate([...nodes, usual]);
    const [ofQuiet, ofUsual] = await printed(duo, bySudo);
    expect(ofQuiet).not.toMatch(SUDO_BY_THE_LOGIN);
    expect(ofUsual).toMatch(SUDO_BY_THE_LOGIN);
    for (const journal of await printed(nodes, 'journalctl -q -o cat -t umpire-gate')) {
      expect(journal.match(/^ran look-node\.sh /gm)).toHaveLength(1);
      // A new hour may have begun.
      expect(journal.match(/^readings since /gm)?.length).toBeOneOf([1, 2]);
      expect(journal).toMatch(/^refused look-login\.sh: /m);
      expect(journal).toMatch(/^ran install-gate\.sh in a window /m);
    }
  });

  it('keeps the restriction when the SSH key is replaced', async () => {
    const before = await keyLines(acme);
    const id = /umpire-(\S+)$/.exec(before[0] ?? '')?.[1];
    await umpire('api', 'POST', `ssh-credentials/${id}/rotation`);
    await expect
      .poll(() => user.json('api', 'GET', `ssh-credentials/${id}`), PATIENCE)
      .toMatchObject({ rotation: null });
    const after = await keyLines(acme);
    expect(after).not.toEqual(before);
    expect(after.map((line) => line.replace(/AAAA\S+/, ''))).toEqual(before.map((line) => line.replace(/AAAA\S+/, '')));
  });

  it('lifts it, and leaves no file of the gate', async () => {
    const before = await keyLines(duo);
    await umpire('restrict', 'duo', '--lift', '--yes');
    expect(await keyLines(duo)).toEqual(before.map((line) => line.replace(`${GATED} `, '')));
    expect(await gateFiles(duo)).toEqual([]);
    expect(await results('duo')).toEqual([]);
    await expect.poll(async () => (await user.run('vote', 'duo')).exitCode, PATIENCE).toBe(0);
  });

  it('a backup from before finds out, and its signer can open a window', async () => {
    const backup = (await umpire('backup', user.home)).split('\n')[0] ?? '';
    await umpire('restrict', 'duo', '--yes');
    await service.stop('SIGINT');
    await umpire('restore', backup);
    await serve();
    const restore = () =>
      user.json<{ comparedAt: string | null; adopted: { message: string }[] }>('api', 'GET', 'restore');
    await expect.poll(async () => (await restore()).comparedAt, PATIENCE).toBeTruthy();
    expect((await restore()).adopted).toContainEqual(
      expect.objectContaining({ subject: 'duo', message: expect.stringContaining('It is restricted') }),
    );
    await umpire('unfreeze', '--yes');
    await expect.poll(() => results('ACME/office'), PATIENCE).toEqual(['met']);
    await umpire('window', '--customer', 'Bakery', '--key', ben.keyFile, '--yes');
  });

  it('nodes with the gate of 1.1.0 and a huge fencing number are renewed, and get the new gate', THOROUGH, async () => {
    const { clusters } = await user.json<Restrictions>('restrict');
    const fence = `/run/umpire/cluster-${clusters.find(({ clusterName }) => clusterName === 'duo')?.clusterId}.fence`;
    const gates = () => printed(duo, 'sha256sum </usr/local/sbin/umpire-gate');
    const present = await gates();
    for (const node of duo) {
      await node.run(`echo ${Buffer.from(GATE_OF_1_1).toString('base64')} | base64 -d >/root/gate`);
      await node.run(`install /root/gate /usr/local/sbin/umpire-gate && echo 999999999999999 >${fence}`);
    }
    // A restore reads both from the nodes.
    const backup = (await umpire('backup', user.home)).split('\n')[0] ?? '';
    await service.stop('SIGINT');
    await umpire('restore', backup);
    await serve();
    await expect
      .poll(() => user.json('api', 'GET', 'restore'), PATIENCE)
      .toMatchObject({ comparedAt: expect.any(String) });
    await umpire('unfreeze', '--yes');
    expect(await umpire('window', '--all', '--close', '--yes')).toContain('Confirmed by 4 nodes.');
    await umpire('rotate', 'duo', '--yes');
    expect(await printed(duo, `cat ${fence}`)).toEqual(duo.map(() => expect.stringMatching(/^\d{13}$/)));
    expect(await results('duo')).toEqual(['met']);
    const logged = "journalctl -q -t umpire-gate --since -30s | grep -c 'ran look-node.sh'";
    await expect.poll(async () => Math.min(...(await printed(duo, logged)).map(Number)), PATIENCE).toBeGreaterThan(1);
    expect(await umpire('restrict')).toContain('outdated on 1 cluster. Run: umpire restrict --update');
    await umpire('window', '--all', '--key', ben.keyFile, '--yes');
    await umpire('restrict', '--update', '--yes');
    expect(await gates()).toEqual(present);
    await expectWatchedThroughGate(duo);
  });

  it('asks for a signature if the nodes have the permit of a later version', THOROUGH, async () => {
    const [signed = ''] = await printed(duo, 'tail -n +2 /var/lib/umpire-gate/routine');
    const { signature, text } = anna.sign(
      `${signed}\n`
        .replace(/issued \d+/, `issued ${Math.floor(Date.now() / 1000)}`)
        .replace(/\w{64}(?= request-key)/, '0'.repeat(64)),
    );
    await umpire('window', '--all', '--close', '--yes');
    for (const node of duo) await node.run(`printf '%s\\n%s' '${signature}' '${text}' >/var/lib/umpire-gate/routine`);
    await expect.poll(() => umpire('restrict'), PATIENCE).toContain('Run: umpire restrict --sign');
    await umpire('restrict', '--sign', '--key', anna.keyFile, '--yes');
    await umpire('rotate', 'duo', '--yes');
    await umpire('window', '--all', '--key', anna.keyFile, '--yes');
  });

  it('a cluster that leaves keeps neither key nor gate nor tunnel', async () => {
    for (const cluster of ['duo', 'ACME/office'])
      expect(await umpire('remove', cluster, '--offboard', '--yes')).toContain('can no longer log in');
    expect((await keyLines([...duo, ...acme])).filter(Boolean)).toEqual([]);
    expect(await gateFiles([...duo, ...acme])).toEqual([]);
    await expect
      .poll(() => printed(acme, 'systemctl is-active umpire-tunnel'), PATIENCE)
      .toEqual(['inactive', 'inactive']);
  });
});
