import { beforeAll, describe, expect, it } from 'vitest';
import type { LabHost } from '../lab/host.ts';
import { until } from '../lab/waiting.ts';
import { UNSAFE } from '../lab/unsafe.ts';
import { expectAdvice, untilAdvised } from './advice.ts';
import { hasVote, untilVoted } from './arbiter-life.ts';
import type { Finding } from './client.ts';
import { eventually } from './eventually.ts';
import { untilItSees } from './hand-edits.ts';
import {
  answering,
  deviceRuns,
  hasHadQuorum,
  isQuorate,
  LastNodeScene,
  quorumLossesDuring,
  runAlone,
  runsAlone,
  secondsWithoutQuorum,
  shownOn,
  skipWaitForNodes,
  untilConnected,
  untilNotAlone,
  waitsForLoneNode,
} from './last-node.ts';
import { commandsIn, pathOfPage } from './manual/pages.ts';
import { hold, twoVoteAlerts } from './two-vote-alerts.ts';
import { codesOf, describeWorld, stepsOf } from './world.ts';

const [RUN_ALONE = '', END = '', ...WITHOUT_THE_COMMAND] = commandsIn(pathOfPage('run-alone'));
const BEGIN_BY_HAND = WITHOUT_THE_COMMAND.slice(0, 3).join(' && ');
const END_BY_HAND = WITHOUT_THE_COMMAND.slice(3).join(' && ');
const HOLD = '/etc/corosync/qdevice/umpire-hold';

describeWorld('The last node of two', {}, (world) => {
  let scene: LastNodeScene;
  let last: LabHost;
  let peer: LabHost;
  const { type, opened } = twoVoteAlerts(world, () => scene.id);

  const refusalOf = async (kind: string): Promise<Finding[]> => {
    const { status, body } = await world().client.ask<{ findings: Finding[] }>('POST', '/v1/jobs', {
      kind,
      clusterId: scene.id,
    });
    expect(status).toBe(409);
    return body.findings;
  };
  const expectRefusal = async (node: LabHost, words: string): Promise<void> => {
    expect((await answering(node, RUN_ALONE, 'yes')).stderr).toContain(words);
    expect([await runsAlone(node), await deviceRuns(node)]).toEqual([false, true]);
  };
  const untilWritable = () =>
    until('/etc/pve is writable', async () =>
      (await last.run('touch /etc/pve/probe && echo yes', { allowFailure: true })).stdout.includes('yes'),
    );
  const keepingQuorum = async (work: () => Promise<unknown>): Promise<void> => {
    const losses = await quorumLossesDuring(last, work);
    const journal = 'journalctl -b -n 60 -o short-precise -t umpire-alone -t corosync -t corosync-qdevice';
    expect(losses, `${UNSAFE}\n${(await last.run(journal)).stdout}`).toBe(0);
  };

  beforeAll(async () => {
    await world().inventory.prepareArbiter();
    scene = await LastNodeScene.onboard(world(), 'pve');
    last = scene.last;
    peer = world().lab.host('pve-2');
  });

  it('does not run alone while it has quorum, or while the other node has the vote', async () => {
    await expectRefusal(last, 'This node has quorum');
    await world().lab.partition([last.name], [peer.name]);
    await untilItSees(peer, 1);
    await expectRefusal(peer, 'The arbiter gives its vote to another node');
    expect(await isQuorate(peer), UNSAFE).toBe(false);
  });

  it('gets quorum from a person, without Umpire and the arbiter (invariant 39)', async () => {
    await scene.strand();
    await world().lab.heal();
    await last.run('corosync-quorumtool -e 1');
    await scene.untilIncident({ next: expect.stringMatching(/switched off and stay off, run "umpire-alone"/) });
    await world().service.kill();

    for (const answer of ['no', 'y', '']) {
      const { stdout } = await answering(last, RUN_ALONE, answer);
      expect(stdout).toMatch(/DANGER[^]*Other nodes: pve-2\n/);
      expect([await isQuorate(last), await runsAlone(last)]).toEqual([false, false]);
    }
    await runAlone(last);
    await untilWritable();
    await keepingQuorum(() => last.run('systemctl restart corosync-qdevice && sleep 2'));
    expect(await shownOn(last, 'Total votes')).toBe('1');
  });

  it('is shown as running alone, and no job touches it', async () => {
    await world().service.restart();
    const { findings } = await scene.untilVote({ state: 'at-risk', diagnosis: { cause: 'runs_alone', action: null } });
    expectAdvice(findings, { node_runs_alone: /ends by itself when they have joined/ });
    expect(codesOf(findings).filter((code) => /^(quorum_differs|qdevice_down|device_not_)/.test(code))).toEqual([]);
    await scene.untilIncident({ cause: 'runs_alone' });
    expectAdvice(findings, { node_runs_alone: /not connected to the arbiter/ });
    expect((await type('umpire status')).out).toContain('pve-1 runs alone');
    expect(codesOf(await refusalOf('reconcile'))).toContain('node_absent');
    expect(codesOf(await refusalOf('offboard'))).toContain('node_runs_alone');
  });

  it('gets its device back when the other node has joined, and never loses quorum (invariant 39)', async () => {
    await world().service.kill();
    await scene.startArbiter();
    await keepingQuorum(async () => {
      await scene.startOthers();
      // Until then, its device shows the reservation as a vote.
      await untilNotAlone(last);
      await untilVoted([last, peer]);
      await peer.powerOff();
      await untilItSees(last, 1);
    });
    expect([await runsAlone(last), await shownOn(last, 'Total votes')]).toEqual([false, '2']);
  });

  describe('in other situations', { tags: 'thorough' }, () => {
    beforeAll(async () => {
      await world().service.restart();
      await scene.recover();
    });

    it('runs alone after a boot with a held device, and leaves the hold', async () => {
      // The first hand-over installs what makes systemd obey a hold.
      await hold(last);
      const job = await eventually(() => world().client.run({ kind: 'reconcile', clusterId: scene.id }));
      expect(job.state, stepsOf(job)).toBe('done');
      await hold(last);
      await scene.strand();
      await last.powerOff();
      await last.powerOn();
      await untilItSees(last, 1);
      await runAlone(last);
      await untilWritable();
      await scene.startOthers();
      await untilNotAlone(last);
      await last.run(`sleep 2 && test -e ${HOLD}`);
      expect(await deviceRuns(last)).toBe(false);
      await last.run(`rm ${HOLD} && systemctl start corosync-qdevice`);
      await scene.recover();
    });

    it('does not start a disabled device, and stops running alone when corosync restarts', async () => {
      await scene.strand();
      await runAlone(last);
      await last.run('systemctl disable --now corosync-qdevice && systemctl restart corosync');
      await untilNotAlone(last);
      await last.run('sleep 2');
      expect([await isQuorate(last), await deviceRuns(last)]).toEqual([false, false]);
      await last.run('systemctl enable --now corosync-qdevice');
    });

    it('does not take quorum again after the other node has joined and left unnoticed', async () => {
      await runAlone(last);
      // The lock keeps `umpire-alone check` from looking.
      await last.run('systemd-run -q --unit blind flock /run/umpire-alone.lock sleep 300');
      await scene.startOthers();
      await world().lab.partition([last.name], [peer.name]);
      await untilItSees(last, 1);
      await last.run('systemctl stop blind');
      await untilNotAlone(last);
      expect(await isQuorate(last)).toBe(false);
      await world().lab.heal();
    });

    it('reserves the arbiter’s vote, so that the other node neither gets it nor may run alone', async () => {
      await scene.strand();
      await runAlone(last);
      await world().lab.partition([last.name], [peer.name]);
      await keepingQuorum(async () => {
        await scene.startArbiter();
        await untilConnected(last);
        await peer.powerOn();
        await skipWaitForNodes(peer);
        await until('the other node waits', () => waitsForLoneNode(peer), { withinMs: 120_000 });
        expect((await answering(peer, RUN_ALONE, 'yes')).stderr).toContain(
          'The arbiter gives its vote to another node',
        );
        const { findings } = await scene.untilVote({ diagnosis: { cause: 'runs_alone', action: null } });
        expect(codesOf(findings).filter((code) => /differs|qdevice_down|peer_got_vote/.test(code))).toEqual([]);
      });
      expect([await hasHadQuorum(peer), await runsAlone(peer)], UNSAFE).toEqual([false, false]);
      await peer.powerOff();
    });

    it('is the side to keep if the other node reaches the arbiter first, and takes the vote back', async () => {
      const { lab } = world();
      const connection = [[last.name], [lab.arbiter.name]] as const;
      await lab.partition(...connection);
      await lab.arbiter.run('systemctl restart corosync-qnetd');
      await peer.powerOn();
      await untilItSees(peer, 1);
      // A person wrongly confirms that the lone node is off.
      await answering(peer, RUN_ALONE, 'yes');
      expect((await opened('pve', 'split_brain')).summary).toContain('Stop pve-2 now');
      await lab.rejoin(...connection);
      await until('the other node has lost quorum', async () => !(await isQuorate(peer)), { withinMs: 30_000 });
      await until('this one has the vote', () => hasVote(last));
      await untilAdvised(async () => (await world().client.vote(scene.id)).findings, {
        peer_got_vote: /Switch that node off/,
      });
      await scene.untilIncident({ cause: 'split_brain_unchecked' });
      expect((await type('umpire resolve pve')).err).toContain('The split brain is not over');

      await peer.powerOff();
      await lab.partition(...connection);
      await until('it has forced quorum again', async () => (await shownOn(last, 'Quorum')) === '1', {
        withinMs: 45_000,
      });
      expect(await secondsWithoutQuorum(last)).toBeLessThan(15);
      await lab.heal();
      await untilConnected(last);
      await eventually(async () => expect(await type('umpire resolve pve')).toMatchObject({ exitCode: 0 }));
    });

    it('is asked to end that while its device is off, as with older support files', async () => {
      await last.run('systemctl stop corosync-qdevice');
      const { findings } = await scene.untilVote({
        diagnosis: { cause: 'runs_alone', action: { command: END, hosts: [last.name] } },
      });
      expectAdvice(findings, { node_runs_alone: /device is off/ });
    });

    it('returns to the arbiter’s vote on request, after a question', async () => {
      expect((await answering(last, END, 'no')).stdout).toContain('will lose quorum');
      expect([await runsAlone(last), await isQuorate(last)]).toEqual([true, true]);
      expect((await answering(last, END, 'yes')).stdout).toContain('no longer runs alone, and has quorum');
      expect(await hasVote(last)).toBe(true);
      await scene.recover();
    });

    it('gets quorum and returns by the steps for a node without the command', async () => {
      await scene.strand();
      await last.run(BEGIN_BY_HAND);
      await untilWritable();
      await keepingQuorum(async () => {
        const { findings } = await scene.untilVote({ diagnosis: { cause: 'votes_set_by_hand', action: null } });
        expectAdvice(findings, { votes_set_by_hand: /votes of the device: 0, expected votes: 1/ });
        await scene.startOthers();
        await last.run(END_BY_HAND);
        await scene.recover();
      });
    });

    it.each([
      ['corosync-quorumtool -e 4', /expected votes: 4/],
      ['corosync-quorumtool -v 2', /votes of the node: 2/],
      ['corosync-cmapctl -s quorum.device.votes u32 2', /votes of the device: 2/],
    ])('has "%s" named, refused by jobs, and ended by the printed command', async (command, words) => {
      await last.run(command);
      const advice = { votes_set_by_hand: words };
      const { diagnosis, findings } = await scene.untilVote({
        diagnosis: { cause: 'votes_set_by_hand', action: { hosts: [last.name] } },
      });
      expectAdvice(findings, advice);
      expectAdvice(await refusalOf('reconcile'), advice);
      await last.run(diagnosis.action?.command ?? 'false');
      // systemd refuses for some seconds to start a device that has failed repeatedly.
      for (const node of [last, peer]) await eventually(() => node.run('systemctl start corosync-qdevice'));
      await scene.recover();
    });

    it('goes on alone after its dead peer is revoked and removed, until a node joins', async () => {
      const { client, lab } = world();
      await scene.strand();
      await runAlone(last);
      await scene.startArbiter();
      const options = { deadNodes: [peer.address] };
      const allowed = async () =>
        client.post('/v1/jobs', { kind: 'reconcile', clusterId: scene.id, options, dryRun: true });
      await expect.poll(allowed, { timeout: 60_000, interval: 2_000 }).toMatchObject({ allowed: true });
      await keepingQuorum(async () => {
        const job = await client.run({ kind: 'reconcile', clusterId: scene.id, options });
        expect(job.state, stepsOf(job)).toBe('done');
      });

      await lab.arbiter.run('systemctl stop corosync-qnetd');
      for (const change of ['delnode pve-2', `addnode pve-2 --nodeid 2 --link0 ${peer.address}`]) {
        const reload = () => last.run(`echo 121 >/etc/pve/.age-locks && pvecm ${change}`);
        expect(await quorumLossesDuring(last, reload)).toBe(1);
        await until('it has quorum again', () => isQuorate(last), { withinMs: 15_000 });
        await untilWritable();
      }
      expect(await runsAlone(last)).toBe(true);

      await keepingQuorum(async () => {
        await peer.powerOn();
        await peer.run('systemctl stop corosync');
        await peer.writeFile('/etc/corosync/corosync.conf', await last.readFile('/etc/corosync/corosync.conf'));
        await peer.run('systemctl reset-failed; systemctl start corosync');
        await scene.startOthers();
        await untilNotAlone(last);
      });
      await until('its device runs', () => deviceRuns(last));
    });
  });
});
