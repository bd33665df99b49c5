import { expect, it } from 'vitest';
import { untilFormed } from '../lab/formation.ts';
import { inSlice } from '../runner/slice.ts';
import { OPTIONS, predictions, type Story } from './predictions.ts';
import { describeWorld } from './world.ts';

const MORE_STORIES: readonly Story[] = [
  [
    { off: 1, survives: 1 },
    { arbiter: 'cut', survives: 0 },
  ],
  [{ stopDevice: 1 }, { off: 1, survives: 0 }],
  [{ cutFromArbiter: 1 }, { split: [1], survives: 0 }, { off: 2, survives: 0 }],
  [{ stopDevice: 2 }, { arbiter: 'cut', survives: 0 }, { split: [1], survives: 0 }],
  [
    { split: [1], survives: 1 },
    { off: 1, survives: 0 },
  ],
];

/** Like Proxmox VE's HA manager, it stops before corosync and sshd. */
const STUCK_GUEST = `[Unit]
After=corosync.service corosync-qdevice.service ssh.service
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/true
ExecStop=/bin/sleep infinity
TimeoutStopSec=infinity
`;

describeWorld('A prediction and the failure that follows it (invariant 35)', OPTIONS, (world) => {
  const { playAll, loseArbiter, umpire } = predictions(world);

  it('agree when the survivor has no device', () => playAll('duo', [[{ stopDevice: 1 }, { off: 2, survives: 0 }]]));

  it('do not count on a node whose shutdown hangs, although it still votes', async () => {
    const [leaving, peer] = [world().lab.host('duo-1'), world().lab.host('duo-2')];
    const whatIf = () => umpire('what-if', 'duo', '--down', 'duo-2');
    await leaving.writeFile('/run/systemd/system/stuck-guest.service', STUCK_GUEST);
    await leaving.run('systemctl daemon-reload && systemctl start stuck-guest');
    expect(await umpire('wait', 'duo')).toMatchObject({ exitCode: 0 });
    await leaving.run('systemctl poweroff --no-block');
    expect.soft(await whatIf()).toMatchObject({ exitCode: 1, out: expect.stringContaining('counted as down: duo-1') });
    await umpire('verify', 'duo', '--detach');
    const waitInVain = async (goal: string): Promise<string> => {
      const { exitCode, err } = await umpire('wait', 'duo', '--for', goal, '--timeout', '5s');
      expect.soft(exitCode, err).toBe(3);
      return err;
    };
    // On a busy machine, the time can run out before the first answer.
    await expect.poll(() => waitInVain('ok')).toContain('duo-1 is shutting down');
    await expect.poll(() => waitInVain('done')).toContain('The verify job is');
    expect(await umpire('vote', 'duo')).toMatchObject({ exitCode: 0 });
    // Without Proxmox VE, a shutdown ends sshd and its sessions at once.
    await leaving.run('systemctl kill -s KILL ssh');
    await expect
      .poll(whatIf, { timeout: 30_000 })
      .toMatchObject({ exitCode: 3, out: expect.stringContaining('whether a shutdown') });
    await leaving.powerOff();
    await leaving.powerOn();
    await untilFormed([leaving, peer]);
    expect(await umpire('wait', 'duo')).toMatchObject({ exitCode: 0 });
    expect(await whatIf()).toMatchObject({ exitCode: 0 });
  });

  it('agree in more states, healthy and damaged', { tags: ['thorough'], timeout: 1_800_000 }, () =>
    playAll('duo', inSlice(MORE_STORIES)),
  );

  it('agree when the arbiter loses power, and after that', () =>
    loseArbiter([{ name: 'duo', survives: 1, afterwards: [{ off: 2, survives: 0 }] }]));

  it('is unknown for a cluster that Umpire cannot read, unless a healthy one is asked for', async () => {
    await world().lab.partition(['controller'], ['duo-1']);
    await expect
      .poll(() => umpire('what-if', 'duo', '--down', 'duo-2'), { timeout: 90_000, interval: 3_000 })
      .toMatchObject({ exitCode: 3, out: expect.stringContaining('none of its nodes was read recently') });
    expect(await umpire('vote', 'duo')).toMatchObject({ exitCode: 3, out: expect.not.stringContaining('survives') });
    expect(await umpire('restart-safe', 'arbiter')).toMatchObject({
      exitCode: 3,
      out: expect.stringMatching(/^Unknown:/),
    });
    expect(await umpire('what-if', 'duo', '--down', 'duo-2', '--healthy')).toMatchObject({
      exitCode: 0,
      out: expect.stringMatching(/^If it were healthy: duo .* keeps quorum on duo-1\./),
    });
  });
});
