import { setTimeout as pause } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { User } from '../cli/user.ts';
import { untilFormed } from '../lab/formation.ts';
import type { LabHost } from '../lab/host.ts';
import { UNSAFE } from '../lab/unsafe.ts';
import { until } from '../lab/waiting.ts';
import { Signer } from '../unit/corosync/gate/signer.ts';
import { campaignDone, hasVote, untilVoted } from './arbiter-life.ts';
import { eventually } from './eventually.ts';
import { untilItSees } from './hand-edits.ts';
import { holdEndOfHold } from './held-command.ts';
import {
  answering,
  deviceRuns,
  hasHadQuorum,
  isQuorate,
  LastNodeScene,
  RECONNECT_MS,
  runAlone,
  skipWaitForNodes,
  waitsForLoneNode,
} from './last-node.ts';
import { installSupportOf1_1 } from './released-support.ts';
import { TOKEN } from './service.ts';
import { shutDown, withoutProxmoxUnits, withProxmoxUnits } from './shutdown.ts';
import { describeWorld, stepsOf, watched } from './world.ts';

const PATIENTLY = { withinMs: 120_000, everyMs: 1_000 };
/** Longer than a node needs to get the vote if it waits only for the arbiter. */
const HEAD_START_MS = 30_000 + RECONNECT_MS;
const END_WAIT = ['start-device', 'pve', '--other-nodes-are-off', '--yes'];

/** The console of a lab's host discards everything. This makes it a file at each boot. */
const RECORD_CONSOLE = `[Service]\nExecStartPre=/bin/sh -c '[ -f /dev/console ] || { rm /dev/console && touch /dev/console; }'\n`;

/** When the journal of this boot first had such a line, in seconds. */
const timeOf = async (node: LabHost, words: string): Promise<number> =>
  parseFloat((await node.run(`journalctl --sync; journalctl -b -o short-unix | grep -m 1 '${words}'`)).stdout);

const QUORATE = 'within the primary component';
const HA_STARTS = 'Starting pve-ha-crm';

describeWorld('A node that boots without its peer', {}, (world) => {
  let scene: LastNodeScene, last: LabHost, peer: LabHost, user: User;

  const umpire = async (...args: string[]) => {
    const { exitCode, out, err } = await user.run(...args);
    return { exitCode, text: out + err };
  };
  const endWait = async () => {
    const { exitCode, text } = await umpire(...END_WAIT);
    expect(exitCode, text).toBe(0);
  };
  const untilQuorate = (node: LabHost) => until(`${node.name} has quorum`, () => isQuorate(node), PATIENTLY);
  const stateOf = async (node: LabHost, unit: string) =>
    (await node.run(`systemctl is-active ${unit}`, { allowFailure: true })).stdout.trim();
  const expectNoVote = async (node: LabHost) =>
    expect([await hasHadQuorum(node), await deviceRuns(node)], UNSAFE).toEqual([false, false]);
  const cutPower = () => Promise.all([last, peer].map((node) => node.powerOff()));

  beforeAll(async () => {
    const { client, inventory, lab } = world();
    await inventory.prepareArbiter();
    scene = await LastNodeScene.onboard(world(), 'pve', {}, await inventory.registerWithOwnKey('pve'));
    [last, peer] = [scene.last, lab.host('pve-2')];
    user = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: TOKEN });
    await peer.run('mkdir -p /etc/systemd/system/corosync.service.d');
    await peer.writeFile('/etc/systemd/system/corosync.service.d/console.conf', RECORD_CONSOLE);
  });
  afterAll(() => user?.[Symbol.dispose]());

  it('gets no vote if it stopped first, says why, and starts HA only after the join (invariant 47)', async () => {
    await Promise.all([withProxmoxUnits(peer, 0), withProxmoxUnits(last, 8)]);
    await shutDown([last, peer]);
    await peer.powerOn();
    await pause(HEAD_START_MS);
    await expectNoVote(peer);
    expect(await stateOf(peer, 'pve-ha-crm')).toBe('inactive');
    expect(await peer.readFile('/dev/console')).toMatch(/may have newer data. In 5 min at most.* run umpire-alone/);
    await scene.untilIncident({
      what: expect.stringMatching(/pve-2 has booted, and waits up to [345] min more .* may have newer data/),
      next: expect.stringMatching(/"umpire-alone" on pve-2, or add --other-nodes-are-off/),
      action: null,
    });
    await peer.run('systemctl start corosync-qdevice');
    await expectNoVote(peer);

    await last.powerOn();
    await untilVoted([last, peer]);
    await until('HA runs', async () => (await stateOf(peer, 'pve-guests')) === 'active', PATIENTLY);
    expect((await timeOf(peer, HA_STARTS)) - (await timeOf(peer, QUORATE))).toBeGreaterThan(9);
    expect(await last.run('journalctl -b -o cat -t umpire-alone')).toMatchObject({ stdout: '' });
    await Promise.all([last, peer].map(withoutProxmoxUnits));
  });

  it('lets a lone node reserve the vote first, when the internet returns for both (invariant 47)', async () => {
    const { lab } = world();
    const connection = [[last.name], [lab.arbiter.name]] as const;
    await scene.strand();
    await last.run("runuser -u nosudo -- logger -t corosync-qdevice 'Configured tie-breaker differs in cluster.'");
    await runAlone(last);
    await lab.partition([last.name], [peer.name]);
    await peer.powerOn();
    await skipWaitForNodes(peer);
    await lab.partition(...connection);
    await scene.startArbiter();
    await pause(RECONNECT_MS);
    await lab.rejoin(...connection);
    const hasDecided = async () => (await waitsForLoneNode(peer)) || (await hasHadQuorum(peer));
    await until('the peer has met the reservation', hasDecided, PATIENTLY);
    await expectNoVote(peer);
  });

  it('keeps its device off when the lone node goes silent, whatever Umpire advises (invariants 40, 47)', async () => {
    const { lab } = world();
    await lab.partition([last.name], [lab.arbiter.name, 'controller']);
    await scene.untilIncident({
      what: expect.stringMatching(/^pve-1 does not answer. It was running alone, and may still be./),
      meaning: expect.stringContaining('may still be running'),
      action: null,
    });
    const refusal = await umpire('start-device', 'pve', '--yes');
    expect(refusal).toMatchObject({ exitCode: 1, text: expect.stringContaining('add --other-nodes-are-off') });
    const { body } = await world().client.ask('POST', '/v1/jobs', { kind: 'start-device', clusterId: scene.id });
    expect(body).toMatchObject({ findings: [{ code: 'device_waits' }] });
    expect((await answering(peer, 'umpire-alone', 'no')).stdout).toMatch(/running alone[^]*Other nodes: pve-1/);
    await peer.run('systemctl start corosync-qdevice; systemctl restart corosync');
    await pause(2 * RECONNECT_MS);
    await expectNoVote(peer);
    expect(await isQuorate(last)).toBe(true);
  });

  it('does so after a reboot too', { tags: 'thorough' }, async () => {
    await shutDown([peer]);
    await peer.powerOn();
    await skipWaitForNodes(peer);
    await pause(HEAD_START_MS + RECONNECT_MS);
    await expectNoVote(peer);
  });

  it('takes the vote once a person states that the other node is off, and may be outdated (invariant 47)', async () => {
    await last.powerOff();
    await endWait();
    expect(await hasVote(peer)).toBe(true);
    await scene.untilIncident({ what: expect.stringMatching(/pve-1 is down.* data on pve-2 may be outdated/) });
    await world().lab.heal();
    await scene.recover();
    await eventually(() => peer.run('[ -z "$(ls /var/lib/umpire-supervisor)" ]'));
  });

  describe('in other situations', { tags: 'thorough' }, () => {
    it('takes the vote after five minutes if the peer never returns, and after 30 s at its next boot', async () => {
      const secondsWaited = async () => {
        await until('it has quorum', () => isQuorate(peer), { ...PATIENTLY, withinMs: 420_000 });
        const seconds = (await timeOf(peer, QUORATE)) - (await timeOf(peer, 'Started corosync.service'));
        console.log(`${peer.name} had quorum after ${seconds.toFixed(1)} s`);
        await scene.untilIncident({ what: expect.stringContaining('data on pve-2 may be outdated') });
        return seconds;
      };
      await cutPower();
      await peer.powerOn();
      expect(await secondsWaited()).toBeGreaterThanOrEqual(299);
      await eventually(() => peer.run('test -s /var/lib/umpire-supervisor/last-members'));
      await peer.powerOff();
      await peer.powerOn();
      expect(await secondsWaited()).toSatisfy((seconds: number) => seconds >= 29 && seconds < 270);
      await scene.recover();
    }, 900_000);

    it('is not told that a node is off which Umpire can reach, and stops waiting at its console', async () => {
      await cutPower();
      await world().lab.partition([last.name], [peer.name]);
      await Promise.all([last, peer].map((node) => node.powerOn()));
      await untilItSees(peer, 1);
      await untilItSees(last, 1);
      expect(await umpire(...END_WAIT)).toMatchObject({ exitCode: 1, text: expect.stringContaining('is not off') });
      await last.powerOff();
      expect((await answering(peer, 'umpire-alone', 'yes')).stdout).toContain('quorum, with the vote of the arbiter');
      await world().lab.heal();
      await scene.recover();
    });

    it('keeps the hold of a hand-over, and then waits for the new qnetd (invariant 32)', async () => {
      const { client, inventory } = world();
      expect((await inventory.prepareArbiter('per-customer')).state).toBe('done');
      const holds = await Promise.all([last, peer].map(holdEndOfHold));
      const move = { kind: 'move', clusterId: scene.id, options: { to: 'own' } };
      const { id } = await eventually(() => client.post<{ id: string }>('/v1/jobs', move));
      await Promise.all(holds.map((hold) => hold.reached()));
      await world().service.kill();
      await Promise.all(holds.map((hold) => hold.fail()));
      await cutPower();
      await peer.powerOn();
      await skipWaitForNodes(peer);
      await pause(HEAD_START_MS + RECONNECT_MS);
      await expectNoVote(peer);

      await last.powerOn();
      await untilFormed([last, peer]);
      await world().service.restart();
      const job = await client.jobEnd(id);
      expect(job.state, stepsOf(job)).toMatch(/done$/);
      await scene.recover();
      await last.powerOff();
      await eventually(() => peer.run('test -s /var/lib/umpire-supervisor/last-members'));
      await peer.powerOff();
      await peer.powerOn();
      await untilQuorate(peer);
      await scene.recover();
    }, 900_000);

    it('waits although its peer has the files of 1.1.0, which one command updates while both keep the vote', async () => {
      const { client } = world();
      await installSupportOf1_1(last);
      await cutPower();
      await peer.powerOn();
      await pause(RECONNECT_MS);
      await expectNoVote(peer);
      await last.powerOn();
      await scene.recover();

      const { record } = await watched(world(), ['pve'], async () => {
        const campaign = { kind: 'move', selector: { everything: true }, reason: 'support files' };
        await campaignDone(client, (await client.post<{ id: string }>('/v1/campaigns', campaign)).id);
      });
      expect(record.withoutDeviceVote()).toEqual([]);
      await cutPower();
      await last.powerOn();
      await pause(RECONNECT_MS);
      await expectNoVote(last);
      await scene.recover();
    }, 900_000);

    it('is shown, and stops waiting without an access window, if it is restricted', async () => {
      const signer = new Signer(user.home, 'anna');
      expect(await umpire('restrict', 'pve', '--key', signer.keyFile, '--yes')).toMatchObject({ exitCode: 0 });
      await cutPower();
      await peer.powerOn();
      await scene.untilIncident({ what: expect.stringContaining('pve-2 has booted, and waits') });
      expect(await umpire('start-device', 'pve', '--yes')).toMatchObject({ exitCode: 1 });
      await expectNoVote(peer);
      await endWait();
      expect(await hasVote(peer)).toBe(true);
    });
  });
});
