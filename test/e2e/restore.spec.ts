import { beforeAll, expect, it } from 'vitest';
import type { LabHost } from '../lab/host.ts';
import type { FileTree } from '../lab/tree.ts';
import { until } from '../lab/waiting.ts';
import { inSlice } from '../runner/slice.ts';
import type { JobView } from './client.ts';
import { addLine, CONF, rewrite } from './hand-edits.ts';
import { hasNoTimers, hasTimer, restoreAll, restoreNow } from './left-alone.ts';
import { configsAt, describeWorld, differencesSince, stepsOf, treesAt, watched } from './world.ts';

const DYING_MAIN = new URL('./dying-service.ts', import.meta.url).pathname;
const VERSION = /config_version: *(\d+)/;
/** Long enough that no timer fires before the test lets it. */
const NOT_BY_THE_CLOCK = 900;

/** A cluster in the middle of its onboarding, and how it was before. */
interface Abandoned {
  readonly nodes: readonly LabHost[];
  readonly id: string;
  readonly trees: Readonly<Record<string, FileTree>>;
  readonly configs: readonly string[];
}

describeWorld('Nodes left alone in the middle of a change', { main: DYING_MAIN }, (world) => {
  const ids: Record<string, string> = {};

  beforeAll(async () => {
    const { inventory, lab } = world();
    const job = await inventory.prepareArbiter();
    expect(job.state, stepsOf(job)).toBe('done');
    for (const { name } of lab.clusters) ids[name] = await inventory.register(name);
  });

  /** Onboards a cluster until the service dies after a step, and leaves its nodes alone. */
  const abandoned = async (
    name: string,
    moment: string,
    restoreAfterSeconds = NOT_BY_THE_CLOCK,
  ): Promise<Abandoned> => {
    const { client, lab, service } = world();
    const trees = await treesAt(lab, name);
    const configs = await configsAt(lab, name);
    await service.restart({ DIE_AT: moment });
    const asked = { kind: 'onboard', clusterId: ids[name], options: { restoreAfterSeconds } };
    const { id } = await client.post<JobView>('/v1/jobs', asked);
    await service.died();
    return { nodes: lab.cluster(name).nodes, id, trees, configs };
  };

  /** The service comes back, finds what the nodes did, and undoes the rest. */
  const comeBack = async (id: string): Promise<JobView> => {
    await world().service.restart();
    return world().client.jobEnd(id);
  };

  const ABANDONED = [
    ['pve', 'effected await-config *'],
    ['quad', 'effected reload *'],
    ['duo', 'recorded start-qdevice 10.77.1.1'],
    ['duo', 'effected confirm-vote *'],
  ] as const;

  it.each(inSlice(ABANDONED))(
    'restore %s on their own if the work up to "%s" is not confirmed, with no inquorate moment (invariants 1, 9, 14)',
    async (name, moment) => {
      const { lab } = world();
      const { nodes, id, trees, configs } = await abandoned(name, moment);
      // Run the timers' work without waiting, in timer order: followers first.
      await watched(world(), [name], () => restoreAll(nodes));
      expect(await hasNoTimers(nodes)).toBe(true);
      expect(await configsAt(lab, name)).toEqual(configs);
      for (const node of nodes) {
        const text = await node.readFile(CONF);
        expect((await node.run('corosync-cmapctl -g totem.config_version')).stdout).toContain(
          `= ${VERSION.exec(text)?.[1]}\n`,
        );
        expect(await isActive(node, 'corosync-qdevice')).toBe(false);
      }
      const job = await comeBack(id);
      expect(job.state, stepsOf(job)).toBe('undone');
      expect(await differencesSince(lab, name, trees)).toEqual([]);
    },
  );

  it('keep a manual edit (invariant 12)', async () => {
    const { nodes, id } = await abandoned('quad', 'effected reload *');
    await rewrite(nodes, addLine('totem', '# our own words'));
    await restoreAll(nodes);
    for (const node of nodes) expect(await node.readFile(CONF)).toContain('# our own words');
    expect(await hasNoTimers(nodes)).toBe(true);
    const job = await comeBack(id);
    expect(job.state, stepsOf(job)).toBe('frozen');
    for (const node of nodes) expect(await node.readFile(CONF)).toContain('# our own words');
  });

  it('wait while a node is offline, since a reload would split them, and restore when it is back, even after a reboot (invariants 4, 14)', async () => {
    const { lab } = world();
    // The remaining tests wait for a long time, and idle nodes cost processor time.
    for (const name of ['pve', 'quad']) await lab.removeCluster(name);
    const { nodes, id, trees, configs } = await abandoned('duo', 'effected reload *');
    const [first, second] = nodes as [LabHost, LabHost];
    await second.powerOff();
    await until('the first node is alone', async () => (await members(first)) === 1, {
      withinMs: 30_000,
      everyMs: 500,
    });
    const version = await runningVersion(first);
    await restoreNow(first);
    expect(await runningVersion(first)).toBe(version);
    expect(await hasTimer(first)).toBe(true);
    await second.powerOn();
    await until('both are there', async () => (await members(first)) === 2, { withinMs: 60_000, everyMs: 500 });
    expect(await hasTimer(second)).toBe(true);
    const timers = await second.run("systemctl list-timers --no-legend 'umpire-restore-*'");
    expect(timers.stdout).toContain('umpire-restore-');
    await restoreAll(nodes);
    expect(await hasNoTimers(nodes), await told(nodes)).toBe(true);
    expect(await configsAt(lab, 'duo')).toEqual(configs);
    const job = await comeBack(id);
    expect(job.state, stepsOf(job)).toBe('undone');
    expect(await differencesSince(lab, 'duo', trees)).toEqual([]);
  });

  it('restore themselves when their timers fire (invariant 14)', async () => {
    const { lab } = world();
    const { nodes, id, trees, configs } = await abandoned('duo', 'effected reload *', 60);
    await watched(world(), ['duo'], () =>
      until('no node has a timer any more', () => hasNoTimers(nodes), { withinMs: 220_000, everyMs: 3_000 }),
    );
    expect(await configsAt(lab, 'duo')).toEqual(configs);
    const job = await comeBack(id);
    expect(job.state, stepsOf(job)).toBe('undone');
    expect(await differencesSince(lab, 'duo', trees)).toEqual([]);
  });

  it('restore the exact bytes if the change never took effect, and the job can still continue (invariants 9, 14)', async () => {
    const { client, lab } = world();
    const before = await lab.host('duo-1').readFile(CONF);
    const { nodes, id } = await abandoned('duo', 'effected write-config *');
    await restoreAll(nodes);
    expect(await hasNoTimers(nodes)).toBe(true);
    for (const node of nodes) expect(await node.readFile(CONF)).toBe(before);
    const job = await comeBack(id);
    expect(job.state, stepsOf(job)).toBe('done');
    expect((await client.vote(ids['duo'] ?? '')).state).toBe('ok');
    expect(await hasNoTimers(nodes), 'the confirmation leaves no trace of the timers').toBe(true);
  });
});

/** What the nodes logged while restoring, for failure messages. */
const told = async (nodes: readonly LabHost[]): Promise<string> =>
  (
    await Promise.all(
      nodes.map(
        async (node) =>
          (
            await node.run(
              'journalctl -b -o short-precise "_COMM=sh" + "UNIT=umpire*" --no-pager; journalctl -b -t sh --no-pager; cat /etc/corosync/corosync.conf; corosync-quorumtool -s',
              { allowFailure: true },
            )
          ).stdout,
      ),
    )
  ).join('\n');

const isActive = async (node: LabHost, unit: string): Promise<boolean> =>
  (await node.run(['systemctl', '-q', 'is-active', unit], { allowFailure: true })).exitCode === 0;

const members = async (node: LabHost): Promise<number> => {
  const { stdout } = await node.run('corosync-quorumtool -s', { allowFailure: true });
  return Number(/^Nodes: +(\d+)/m.exec(stdout)?.[1]);
};

const runningVersion = async (node: LabHost): Promise<string> =>
  (await node.run('corosync-cmapctl -g totem.config_version')).stdout;
