import { beforeAll, expect, it } from 'vitest';
import type { Incident, Vote } from '../../client/umpire.ts';
import { IN_A_SHELL, User } from '../cli/user.ts';
import { withBadLine } from '../lab/bad-line.ts';
import { describeWorld, stepsOf } from './world.ts';

const PATIENCE = { timeout: 180_000, interval: 1_000 };
const env = { UMPIRE_NODES_EVERY_SECONDS: '5', UMPIRE_ARBITER_EVERY_SECONDS: '2' };

describeWorld('The lines to the arbiter', { env, isolation: 'per-customer' }, (world) => {
  let clusterId: string;
  const vote = () => world().client.get<Vote>(`/v1/clusters/${clusterId}/vote`);
  const codes = async () => (await vote()).lines.map(({ findings }) => findings.map(({ code }) => code));
  const incidents = async () => (await world().client.get<{ items: Incident[] }>('/v1/incidents?state=open')).items;

  beforeAll(async () => {
    const { inventory, client } = world();
    expect((await inventory.prepareArbiter()).state).toBe('done');
    clusterId = await inventory.register('duo');
    const job = await inventory.onboard(clusterId);
    expect(job.state, stepsOf(job)).toBe('done');
    const atOnce = { enabled: true, severity: 'warning', afterSeconds: 0, resolveAfterSeconds: 0 };
    await client.ask('PUT', '/v1/alert-rules/bad_line', atOnce);
  });

  it('report the node whose line is slow, while its vote stays ok', async () => {
    const { lab, client } = world();
    await withBadLine(lab, [lab.host('duo-2')], { roundTripMs: 2_000, lossPercent: 0 }, async () => {
      await expect.poll(codes, PATIENCE).toEqual([[], ['line_slow']]);
      await expect
        .poll(incidents, PATIENCE)
        .toMatchObject([{ diagnosis: { cause: 'bad_line', what: 'duo-2 has a bad connection to the arbiter.' } }]);
      using user = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: client.token }, IN_A_SHELL);
      const { exitCode, out } = await user.run('umpire vote duo');
      expect(exitCode, out).toBe(0);
      expect(out).toMatch(/^Connection of duo-1, last hour: \d+ ms round trip, 0 reconnections$/m);
      expect(out).toMatch(/A packet from the arbiter to duo-2 and back takes \d+ ms/);
    });
  });
});
