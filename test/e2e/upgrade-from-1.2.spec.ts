import { setTimeout as pause } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { labObstacle } from '../lab/lab.ts';
import { releasedPackage } from '../package/released-tree.ts';
import { printedKeysOf, runningQnetds } from './arbiter-life.ts';
import { copyDebianPackageTo, deleteLoginAccount } from './unpacked-package.ts';
import { QUIET_MS, SOON, UpgradedServer } from './upgraded-server.ts';

const SIGNED = '--key /root/anna --yes';
const SLOW = { timeoutMs: 400_000 };

describe.skipIf(labObstacle() !== null)('A server with the package of 1.2.0, and a standby', () => {
  const server = new UpgradedServer('/usr/bin/umpire');
  const { run, umpire, messages, untilWatched, keepingEveryVote } = server;
  const second = () => server.lab.host('second');
  const installOnSecond = async (file?: Promise<string>) =>
    second().run(`apt-get install --yes ${await copyDebianPackageTo(second(), file)}`, SLOW);
  const stateOfCopy = async () => JSON.parse(await umpire('api GET fleet/summary')).standbyCopy.state;
  const quietly = (work: () => Promise<unknown>): Promise<void> =>
    keepingEveryVote(async () => {
      await work();
      await untilWatched();
      await pause(QUIET_MS);
      expect(messages().slice(2)).toEqual([]);
      expect(await runningQnetds(second())).toBe(0);
    });
  let printed: string;

  it('has a restricted cluster behind a tunnel, an ordinary one, a shared key, and a local scraper', async () => {
    const { address } = server.host;
    const file = await copyDebianPackageTo(server.host, releasedPackage('1.2.0'));
    expect(await run(`apt-get install --yes ${file}`)).toContain('Umpire 1.2.0 is running');
    await umpire(`install --arbiter ${address} --tunnel-address ${address} --yes`);
    await server.addClustersAndReceivers();
    await run("ssh-keygen -q -t ed25519 -N '' -C anna -f /root/anna");
    await umpire(`restrict dental-pve ${SIGNED}`);
    const firstOf = async (list: string) => JSON.parse(await umpire(`api GET ${list}`)).items[0];
    const [{ credentialId }, { id }] = [await firstOf('arbiters'), await firstOf('customers')];
    const jumpHost = `name=router address=192.0.2.1 hostKeyFingerprint=SHA256:${'A'.repeat(43)}`;
    await umpire(`api POST jump-hosts ${jumpHost} customerId=${id} credentialId=${credentialId}`);
    await deleteLoginAccount(second());
    await installOnSecond(releasedPackage('1.2.0'));
    await server.host.writeFile('/root/keys', printedKeysOf([second()]));
    await umpire(`add standby root@${second().address} --host-keys /root/keys --yes`);
    expect(await stateOfCopy()).toBe('ready');
    const scrape = 'fetch("http://127.0.0.1:8750/metrics").then((answer) => answer.text()).then(console.log)';
    expect(await run(`/opt/umpire/current/node --eval '${scrape}'`)).toContain('acme-pve');
  });

  it('is upgraded by apt, the standby first, without a lost vote, a restarted daemon or a message', async () => {
    await quietly(async () => {
      await installOnSecond();
      printed = await run(`apt-get install --yes ${await copyDebianPackageTo(server.host)}`);
    });
    expect(printed).toContain('Upgraded from 1.2.0');
    await expect.poll(stateOfCopy, SOON).toBe('ready');
  });

  it('has printed what is left to do for this installation, and nothing else', () => {
    for (const step of ['UMPIRE_METRICS_ALLOW', 'umpire keys separate', 'umpire restrict --sign', 'umpire conformance'])
      expect(printed).toContain(step);
    expect(printed).not.toMatch(/single sign-on|Microsoft|Teams|--whole-cluster|could not check/);
  });

  it('goes back in the same way', async () => {
    await quietly(async () => expect(await umpire('install --rollback')).toContain('Umpire 1.2.0 is running again.'));
  });
});
