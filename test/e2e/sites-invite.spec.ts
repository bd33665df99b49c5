import { copyFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { User, type Ran, type Running } from '../cli/user.ts';
import { Lab, labObstacle } from '../lab/lab.ts';
import { packetsSentDirectly } from '../lab/site.ts';
import { untilVoted } from './arbiter-life.ts';
import { TUNNELS_ON } from './site-access.ts';
import { STRICTNESS } from './world.ts';

/** Both customers call in, with equal addresses and equal cluster names. The shop may only go out on port 443. */
describe.skipIf(labObstacle() !== null)('umpire invite', () => {
  const user = new User({ ...TUNNELS_ON, UMPIRE_LISTEN: '127.0.0.1:0', UMPIRE_ARBITER_TESTS_CRON: 'off' });
  let lab: Lab;
  let service: Running;

  const passed = ({ exitCode, out, err }: Ran): string => {
    expect(exitCode, out + err).toBe(0);
    return out;
  };
  const succeeds = async (...args: string[]): Promise<string> => passed(await user.run(...args));
  const treesOf = (site: string): Promise<string[]> =>
    Promise.all(lab.cluster(site).nodes.map((node) => node.treeHash()));

  /** Pastes the printed lines into the nodes' shells, and waits until the command has given them their vote. */
  const invite = async (site: string, otherSite: string): Promise<void> => {
    const { nodes } = lab.cluster(site);
    const others = await treesOf(otherSite);
    const sampler = lab.sampler();
    await sampler.start();
    const command = user.start('invite', '--customer', site, '--yes');
    await command.says(/Waiting for 2 nodes/);
    const lines = command.out.split('\n').filter((line) => line.includes('ssh '));
    expect(lines).toHaveLength(nodes.length);
    for (const [index, node] of nodes.entries()) await node.run(['bash', '-c', lines[index] ?? '']);
    passed(await command.ended());
    await untilVoted(nodes);
    (await sampler.stop()).assertNeverInquorate(STRICTNESS);
    expect(await treesOf(otherSite)).toEqual(others);
    expect(await packetsSentDirectly(lab.network)).toBe(0);
  };

  beforeAll(async () => {
    lab = await Lab.attach();
    mkdirSync(join(user.home, '.ssh'));
    copyFileSync(lab.paths.knownHosts, join(user.home, '.ssh/known_hosts'));
    service = user.start('serve');
    await service.says(/listening on/);
    await succeeds('add', 'arbiter', lab.arbiter.address, '--name', 'north', '--identity', lab.privateKey, '--yes');
  });
  afterAll(async () => {
    await service.stop('SIGINT');
    user[Symbol.dispose]();
  });

  it('gives a cluster behind a closed router its vote, with one pasted line for each node (invariants 1, 33)', async () => {
    await invite('acme', 'shop');
  });

  it('does the same for a site that may only go out on port 443 (invariants 1, 33)', async () => {
    await succeeds('add', 'customer', 'shop');
    await succeeds('prepare', 'north', '--customer', 'shop', '--yes');
    await succeeds(
      'redirect',
      'north',
      '--customer',
      'shop',
      '--from',
      await lab.site('shop').outsideAddress(),
      '--yes',
    );
    await invite('shop', 'acme');
  });

  it('shows both votes as ok', async () => {
    const status = async (): Promise<number | null> => (await user.run('status')).exitCode;
    await expect.poll(status, { timeout: 120_000, interval: 1_000 }).toBe(0);
    expect(await succeeds('status')).toMatch(/acme[^]*shop|2 clusters/);
  });
});
