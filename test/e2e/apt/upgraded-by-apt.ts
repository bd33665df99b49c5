import { setTimeout as pause } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { labObstacle } from '../../lab/lab.ts';
import { releasedPackage, type PackagedVersion } from '../../package/released-tree.ts';
import { hasVote } from '../arbiter-life.ts';
import { copyDebianPackageTo } from '../unpacked-package.ts';
import { CONFORMANT, NAMES, QUIET_MS, UpgradedServer } from '../upgraded-server.ts';

const SIGNED = '--key /root/anna --yes';

const tests = (version: PackagedVersion): void => {
  const hasOlderGate = version === '1.1.0';
  const server = new UpgradedServer('/usr/bin/umpire');
  const { run, umpire, messages, untilWatched, keepingEveryVote, conformance } = server;
  const onRestrictedNodes = (command: string): Promise<string[]> =>
    Promise.all(server.lab.cluster('dental').nodes.map(async (node) => (await node.run(command)).stdout));
  const gates = () => onRestrictedNodes('sha256sum /usr/local/sbin/umpire-gate');
  const certificates = () => onRestrictedNodes('certutil -d /etc/corosync/qdevice/net/nssdb -L -n "Cluster Cert" -a');
  let printed: string;

  it('has a restricted cluster behind a tunnel, an ordinary one, and two receivers', async () => {
    const { address } = server.host;
    const file = await copyDebianPackageTo(server.host, releasedPackage(version));
    expect(await run(`apt-get install --yes ${file}`)).toContain('Umpire 1.1.0 is running');
    await umpire(`install --arbiter ${address} --tunnel-address ${address} --yes`);
    await server.addClustersAndReceivers();
    await run("ssh-keygen -q -t ed25519 -N '' -C anna -f /root/anna");
    await umpire(`restrict dental-pve ${SIGNED}`);
    for (const keys of await onRestrictedNodes('cat /root/.ssh/authorized_keys')) expect(keys).toContain('umpire-gate');
  });

  it('is upgraded by apt without a lost vote, a restarted daemon or a message, and prints what is left to do', async () => {
    const [file, before] = [await copyDebianPackageTo(server.host), await gates()];
    await keepingEveryVote(async () => {
      printed = await run(`apt-get install --yes ${file}`);
      await untilWatched();
      await pause(QUIET_MS);
    });
    expect(printed).toMatch(
      /Upgraded from 1\.1\.0[^]*umpire restrict --sign[^]*umpire campaign reconcile[^]*umpire status/,
    );
    expect(/umpire restrict --sign[^]*umpire restrict --update[^]*umpire campaign/.test(printed)).toBe(hasOlderGate);
    expect([messages().slice(2), await gates()]).toEqual([[], before]);
    expect(await umpire('restrict')).toContain('umpire restrict --sign');
  });

  it('renews the certificates through the old gate after one signature, without an access window', async () => {
    const [before, oldGates] = [await certificates(), await gates()];
    await expect(umpire('rotate dental-pve --yes')).rejects.toThrow(/umpire restrict --sign/);
    expect(await certificates()).toEqual(before);
    await umpire(`restrict --sign ${SIGNED}`);
    await umpire('rotate dental-pve --yes');
    for (const [index, certificate] of (await certificates()).entries()) expect(certificate).not.toBe(before[index]);
    expect(await gates()).toEqual(oldGates);
    expect(await umpire('restrict')).not.toContain('umpire restrict --sign');
    expect(await conformance()).toMatchObject([CONFORMANT, CONFORMANT, CONFORMANT]);
  });

  it('has nothing due after the other commands that it has printed, and has still sent no message', async () => {
    const oldGates = await gates();
    const commands = printed.match(/(?<=^  umpire )(restrict(?! --sign)|campaign).*/gm) ?? [];
    // In a terminal, they offer it themselves.
    await umpire(`window --all ${SIGNED}`);
    await keepingEveryVote(async () => {
      for (const command of commands) await umpire(`${command} --yes`);
    });
    expect((await gates()).map((gate) => gate !== oldGates[0])).toEqual([hasOlderGate, hasOlderGate]);
    for (const node of server.nodes) expect(await hasVote(node), node.name).toBe(true);
    expect(await conformance()).toMatchObject([CONFORMANT, ...NAMES.map(() => ({ ...CONFORMANT, due: [] }))]);
    expect(messages().slice(2)).toEqual([]);
  });
};

export const describeUpgradeFrom = (version: PackagedVersion): void =>
  void describe.skipIf(labObstacle() !== null)(`A server with the package of ${version}`, () => tests(version));
