import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { User, type Ran } from '../cli/user.ts';
import { Lab, labObstacle } from '../lab/lab.ts';
import { BASTION_PORT } from '../lab/site.ts';
import { hasVote, printedKeysOf } from './arbiter-life.ts';
import { Service, TOKEN } from './service.ts';

/** The user of a service that knows no host yet. */
const newcomer = async (): Promise<User> => {
  const service = await Service.start();
  const user = new User({ UMPIRE_URL: service.client.url, UMPIRE_TOKEN: TOKEN });
  onTestFinished(async () => {
    user[Symbol.dispose]();
    await service.stop();
  });
  return user;
};

describe.skipIf(labObstacle() !== null)('The first steps', () => {
  let lab: Lab;

  beforeAll(async () => {
    lab = await Lab.attach();
  });

  it('import onboards a spreadsheet with a whole fleet, and asks two questions', async () => {
    const user = await newcomer();
    const fleet = lab.clusters.filter(({ name }) => name !== 'bank');
    const rows = fleet.map(({ name, nodes }, at) => `Société ${at % 2};${name};${nodes[0]?.address}`);
    const file = user.file(
      'parc.csv',
      Buffer.from(['Parc 2026', '', 'Client;Nom du cluster;Adresse IP', ...rows].join('\r\n'), 'latin1'),
    );
    const importing = user.type('import', file, '--arbiter', lab.spareArbiter.address, '--identity', lab.privateKey);
    await importing.answer(/right host keys\?/, printedKeysOf(lab.allHosts));
    await importing.answer(/Onboard 3 clusters\?/, 'y');
    const { exitCode, out } = await importing.ended();
    expect([exitCode, out.match(/\[y\/N/g)?.length], out).toEqual([0, 2]);
    for (const node of fleet.flatMap(({ nodes }) => nodes)) expect(await hasVote(node), node.name).toBe(true);
  });

  it('onboard goes through a new jump host, and a further run adds the keys that earlier ones could not', async () => {
    const user = await newcomer();
    const first = lab.host('bank-1');
    const second = lab.host('bank-2');
    const hostKeys = user.file('host-keys', printedKeysOf([lab.arbiter, lab.bastion('bank'), first, second]));
    const run = (identity: string, ...args: string[]): Promise<Ran> =>
      user.run(...args, '--yes', '--host-keys', hostKeys, '--identity', identity);
    const jumpHost = `root@${await lab.site('bank').outsideAddress()}:${BASTION_PORT}`;
    const cluster = [`root@${first.address}`, '--customer', 'Bank', '--via', jumpHost];
    const lacksKey = expect.stringContaining('Add this line to ~/.ssh/authorized_keys');

    expect(await run('/no/such/key', 'add', 'arbiter', lab.arbiter.address)).toMatchObject({ err: lacksKey });
    expect(await run('/no/such/key', 'onboard', ...cluster)).toMatchObject({ exitCode: 1, err: lacksKey });
    const added = await run(lab.privateKey, 'add', 'cluster', ...cluster);
    expect(added.exitCode, added.err).toBe(0);
    await second.run("sed -i '/ umpire-/d' /root/.ssh/authorized_keys");
    const { exitCode, out, err } = await run(lab.privateKey, 'onboard', ...cluster);
    expect([exitCode, out], err).toEqual([0, expect.stringContaining('office (Bank) has its vote')]);
    expect(err.match(/^\S+(?= does not have Umpire's key)/gm)).toEqual([
      `root@${lab.arbiter.address}`,
      `root@${second.address}`,
    ]);
    for (const node of [first, second])
      expect((await node.run('corosync-quorumtool -s')).stdout).toMatch(/Total votes: +3/);
  });
});
