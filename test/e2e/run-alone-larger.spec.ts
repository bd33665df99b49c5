import { beforeAll, expect, it } from 'vitest';
import { untilFormed } from '../lab/formation.ts';
import { until } from '../lab/waiting.ts';
import { UNSAFE } from '../lab/unsafe.ts';
import { untilVoted } from './arbiter-life.ts';
import { addLine, newer, onEach, rewrite, untilItSees } from './hand-edits.ts';
import {
  answering,
  deviceRuns,
  hasHadQuorum,
  isQuorate,
  LastNodeScene,
  quorumLossesDuring,
  runAlone,
  runsAlone,
  shownOn,
  skipWaitForNodes,
  untilConnected,
  untilNotAlone,
  waitsForLoneNode,
} from './last-node.ts';
import { describeWorld } from './world.ts';

describeWorld('The last node of a larger cluster (invariant 39)', {}, (world) => {
  let trio: LastNodeScene;

  beforeAll(async () => {
    await world().inventory.prepareArbiter();
  });

  it('runs alone with lms, also after a reload, and gives the device all its votes back', async () => {
    const { lab } = world();
    const scene = await LastNodeScene.onboard(world(), 'trio', { acceptOddNodeRisk: true });
    trio = scene;
    const { last } = scene;
    await lab.arbiter.run('systemctl stop corosync-qnetd');
    await lab.host('trio-3').powerOff();
    await untilItSees(last, 2);
    expect((await answering(last, 'umpire-alone', 'yes')).stderr).toContain('This node sees another node');

    await lab.host('trio-2').powerOff();
    await untilItSees(last, 1);
    await runAlone(last);
    await last.run('corosync-cfgtool -R');
    await until('it has quorum again', () => isQuorate(last), { withinMs: 15_000 });
    expect(await runsAlone(last)).toBe(true);

    await scene.startArbiter();
    // With the arbiter's vote, the lone node keeps its quorum at the join, and has to notice that it shuts the other out.
    await untilConnected(last);
    await lab.host('trio-2').powerOn();
    await untilNotAlone(last);
    await untilVoted([last, lab.host('trio-2')]);
    expect(await Promise.all([last, lab.host('trio-2')].map(isQuorate))).toEqual([true, true]);
    await until('two nodes count the device', async () => (await shownOn(last, 'Total votes')) === '4');
    expect(await shownOn(last, 'Quorum')).toBe('3');
    await scene.recover();
  });

  it('gives a second node quorum as soon as the arbiter is back, if that has joined without it', async () => {
    const { last } = trio;
    const second = world().lab.host('trio-2');
    await trio.strand();
    await runAlone(last);
    await second.powerOn();
    await untilNotAlone(last);
    expect([await isQuorate(last), await hasHadQuorum(second), await deviceRuns(second)]).toEqual([
      false,
      false,
      false,
    ]);
    await trio.startArbiter();
    await untilVoted([last, second]);
    expect(await Promise.all([last, second].map(isQuorate))).toEqual([true, true]);
    await trio.recover();
  });

  it('keeps the vote from two nodes that start together, and gives up if they reach the arbiter first', async () => {
    const { lab } = world();
    const { last, others } = trio;
    const connection = [[last.name], [lab.arbiter.name]] as const;
    await trio.strand();
    await runAlone(last);
    await lab.partition([last.name], ['trio-2', 'trio-3']);
    await trio.startArbiter();
    await untilConnected(last);
    await onEach(others, (node) => node.powerOn());
    await onEach(others, skipWaitForNodes);
    for (const node of others) await until(`${node.name} waits`, () => waitsForLoneNode(node), { withinMs: 120_000 });
    expect(await Promise.all(others.map(hasHadQuorum)), UNSAFE).toEqual([false, false]);

    await lab.partition(...connection);
    await lab.arbiter.run('systemctl restart corosync-qnetd');
    await onEach(others, (node) => node.run('systemctl restart corosync && sleep 12'));
    expect(await Promise.all(others.map(hasHadQuorum)), UNSAFE).toEqual([false, false]);
    // A person wrongly confirms that the lone node is off.
    expect((await answering(others[0]!, 'umpire-alone', 'yes')).stdout).toMatch(/Other nodes: trio-1\n/);
    for (const node of others) await until(`${node.name} has quorum`, () => isQuorate(node), { withinMs: 60_000 });
    await lab.rejoin(...connection);
    await untilNotAlone(last);
    expect(await Promise.all([last, ...others].map(isQuorate))).toEqual([false, true, true]);
    await lab.heal();
    await trio.recover();
    for (const node of lab.cluster('trio').nodes) await node.powerOff();
  });

  it('runs alone after a boot with wait_for_all, until three of four nodes have quorum by themselves', async () => {
    const { lab } = world();
    const { nodes } = lab.cluster('quad');
    await rewrite(nodes, (text) => newer(addLine('quorum', 'wait_for_all: 1')(text)));
    await onEach(nodes, (node) => node.run('systemctl stop corosync'));
    await onEach(nodes, (node) => node.run('systemctl start corosync'));
    await untilFormed(nodes);
    const scene = await LastNodeScene.onboard(world(), 'quad');
    const { last } = scene;
    await scene.strand();
    await last.powerOff();
    await last.powerOn();
    await untilItSees(last, 1);
    await runAlone(last);

    const startInTurn = async (): Promise<void> => {
      await lab.host('quad-2').powerOn();
      await untilItSees(last, 2);
      await last.run('umpire-alone check');
      expect(await runsAlone(last)).toBe(true);
      await lab.host('quad-3').powerOn();
      await untilNotAlone(last);
      expect(await shownOn(last, 'Quorum')).toBe('3');
      await scene.recover();
    };
    expect(await quorumLossesDuring(last, startInTurn), UNSAFE).toBe(0);
  });
});
