import { beforeAll, describe, expect, it, vi } from 'vitest';
import { hostCommandIn } from './advice.ts';
import { hold, PATIENCE, startOtherQnetd, twoVoteAlerts, useOtherQnetd } from './two-vote-alerts.ts';
import { describeWorld, stepsOf } from './world.ts';

const PORT = 8750;

describeWorld('Alerts about two votes (invariant 32)', { env: { UMPIRE_LISTEN: `0.0.0.0:${PORT}` } }, (world) => {
  let id = '';
  const { vote, alertsOf, opened, untilWell, type, repair, resolveAtOnce } = twoVoteAlerts(world, () => id);

  beforeAll(async () => {
    const { inventory, client, lab } = world();
    expect((await inventory.prepareArbiter()).state).toBe('done');
    await startOtherQnetd(lab.arbiter);
    id = await inventory.register('duo');
    const job = await inventory.onboard(id);
    expect(job.state, stepsOf(job)).toBe('done');
    await untilWell('duo');
    await resolveAtOnce();
    const to = new Date(Date.now() + 3_600_000).toISOString();
    const window = { customerId: inventory.customerId, from: new Date().toISOString(), to, reason: 'new switches' };
    await client.post('/v1/maintenance-windows', window);
  });

  describe('even during maintenance', () => {
    it('stay silent while the node with the vote is cut off, and both nodes say "Quorate: Yes" for a while', async () => {
      const { lab } = world();
      await lab.partition(['duo-1'], ['duo-2', 'arbiter']);
      const codes = async () => (await vote('duo')).findings.map(({ code }) => code);
      await expect.poll(codes, PATIENCE).toContain('node_inquorate');
      await lab.rejoin(['duo-1'], ['duo-2', 'arbiter']);
      await untilWell('duo');
      expect(await alertsOf('duo')).toEqual([]);
    });

    it('name the side to stop in a split brain, which the printed command does', async () => {
      const { lab } = world();
      await useOtherQnetd(lab.host('duo-1'));
      await opened('duo', 'two_qnetds');
      await lab.partition(['duo-1'], ['duo-2']);
      const { severity, summary, finding } = await opened('duo', 'split_brain');
      expect([severity, summary]).toEqual(['critical', 'Cluster duo has a split brain. Stop duo-1 now.']);
      expect(finding.code).toBe('two_quorate_partitions');
      expect((await type('umpire vote duo')).out).toMatch(
        /^✖ lost[^]*split brain: stop duo-1 now[^]*on duo-1:\n {2}systemctl poweroff/,
      );
      await vi.waitFor(
        async () =>
          expect((await type('umpire status')).out).toMatch(/\/duo +critical .*\n.*split brain: stop duo-1 now/),
        PATIENCE,
      );
      await lab.host('duo-1').run(hostCommandIn(finding) ?? '', { allowFailure: true });
      await vi.waitFor(async () => expect(await lab.host('duo-1').pid()).toBeNull(), PATIENCE);
      await lab.rejoin(['duo-1'], ['duo-2']);
      await lab.host('duo-1').powerOn();
      await untilWell('duo');
    });

    it('keep the incident open afterwards, until a person has checked the guests', async () => {
      const advice = /has had a split brain[^]*Stop one copy of any that runs twice[^]*\n +(umpire resolve .*)/;
      await vi.waitFor(async () => expect((await type('umpire status')).out).toMatch(advice), PATIENCE);
      expect((await type('umpire status')).out).toMatch(/^The votes are ok, but guests may run twice/);
      const [, command = 'false'] = advice.exec((await type('umpire vote duo')).out) ?? [];
      expect(await type(command)).toMatchObject({ exitCode: 0 });
      await vi.waitFor(async () => expect((await type('umpire status')).out).not.toContain('split brain,'), PATIENCE);
    });

    it('report nodes on two qnetds and a held device, which the printed command repairs', async () => {
      const node = world().lab.host('duo-2');
      await useOtherQnetd(node);
      const { severity, finding } = await opened('duo', 'two_qnetds');
      expect(severity).toBe('critical');
      expect(finding).toMatchObject({ code: 'nodes_on_two_qnetds', params: { stop: ['duo-2'], keep: ['duo-1'] } });
      await repair(finding);
      await untilWell('duo');

      await hold(node);
      const held = await opened('duo', 'device_held');
      expect(JSON.stringify(await vote('duo'))).not.toMatch(/start-device|systemctl [\w -]+ corosync-qdevice/);
      await repair(held.finding);
      await untilWell('duo');
    });

    it('come from agents when the service cannot reach the nodes', async () => {
      const { lab, client } = world();
      const options = { reportTo: `http://10.77.0.1:${PORT}` };
      const job = await client.run({ kind: 'install-agent', clusterId: id, options });
      expect(job.state, stepsOf(job)).toBe('done');
      for (const name of ['duo-1', 'duo-2']) await lab.refuse(name, 22);
      await useOtherQnetd(lab.host('duo-2'));
      await lab.partition(['duo-1'], ['duo-2']);
      expect((await opened('duo', 'split_brain')).summary).toContain('Stop duo-2 now');
      await hold(lab.host('duo-2'));
      await opened('duo', 'device_held');
    });
  });
});
