import { afterAll, describe, expect, it } from 'vitest';
import { User } from '../cli/user.ts';
import { Lab, labObstacle } from '../lab/lab.ts';
import { hasVote, printedKeysOf } from './arbiter-life.ts';

describe.skipIf(labObstacle() !== null)('A spreadsheet with a whole fleet', () => {
  const user = new User({ UMPIRE_LISTEN: '127.0.0.1:0', UMPIRE_ARBITER_TESTS_CRON: 'off' });
  const service = user.start('serve');
  afterAll(async () => {
    await service.stop();
    user[Symbol.dispose]();
  });

  it('is onboarded by one command with two questions', async () => {
    const lab = await Lab.attach();
    const rows = lab.clusters.map(({ name, nodes }, at) => `Société ${at % 6};${name};${nodes[0]?.address}`);
    const file = user.file(
      'parc.csv',
      Buffer.from(['Parc 2026', '', 'Client;Nom du cluster;Adresse IP', ...rows].join('\r\n'), 'latin1'),
    );
    await service.says(/listening on/);
    const importing = user.type('import', file, '--arbiter', lab.arbiter.address, '--identity', lab.privateKey);
    await importing.answer(/right host keys\?/, printedKeysOf(lab.allHosts));
    await importing.answer(/Onboard 12 clusters\?/, 'y');
    const { exitCode, out } = await importing.ended();
    expect([exitCode, out.match(/\[y\/N/g)?.length], out).toEqual([0, 2]);
    for (const node of lab.clusters.flatMap(({ nodes }) => nodes)) expect(await hasVote(node), node.name).toBe(true);
  });
});
