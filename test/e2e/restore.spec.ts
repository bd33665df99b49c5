import { cp, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { LabHost } from '../lab/host.ts';
import { Lab, labObstacle } from '../lab/lab.ts';
import type { Sampler } from '../lab/sampler.ts';
import type { FileTree } from '../lab/tree.ts';
import { until } from '../lab/waiting.ts';
import type { JobView } from './client.ts';
import { addLine, CONF, rewrite } from './hand-edits.ts';
import { Inventory } from './inventory.ts';
import { hasNoTimers, hasTimer, restoreAll, restoreNow } from './left-alone.ts';
import { Service } from './service.ts';
import { configsAt, differencesSince, STRICTNESS, stepsOf, treesAt } from './world.ts';

const DYING_MAIN = new URL('./dying-service.ts', import.meta.url).pathname;
const VERSION = /config_version: *(\d+)/;
const obstacle = labObstacle();

/** A cluster in the middle of its onboarding, and how it was before. */
interface Abandoned {
  readonly nodes: readonly LabHost[];
  readonly id: string;
  readonly trees: Readonly<Record<string, FileTree>>;
  readonly configs: readonly string[];
}

describe.skipIf(obstacle !== null)(
  `nodes left alone in the middle of a change${obstacle === null ? '' : ` (skipped: ${obstacle})`}`,
  () => {
    let lab: Lab;
    let service: Service;
    let inventory: Inventory;
    /** A copy of the service, which stays down from the start while its nodes wait for their timers. */
    let other: Service;
    let otherData: string;
    let byTheClock: Abandoned;
    let sampler: Sampler;

    beforeAll(async () => {
      lab = await Lab.attach();
      // Two copies of one database would otherwise freeze each other.
      const env = { UMPIRE_START_FROZEN: 'no' };
      service = await Service.start({ main: DYING_MAIN, env });
      inventory = await Inventory.begin(service.client, lab);
      const job = await inventory.prepareArbiter();
      expect(job.state, stepsOf(job)).toBe('done');
      await service.kill();
      otherData = await mkdtemp(join(tmpdir(), 'umpire-restore-'));
      await cp(service.dataDirectory, otherData, { recursive: true });
      await service.restart();
      other = await Service.start({ main: DYING_MAIN, dataDirectory: otherData, env });
      byTheClock = await abandoned('r8', 'effected reload *', other, inventory.through(other.client));
      sampler = lab.sampler(['r8']);
      await sampler.start();
    });
    afterAll(async () => {
      await service.stop();
      await other.stop();
      await rm(otherData, { recursive: true, force: true });
    });

    /** Onboards a cluster until the service dies after a step, and leaves its nodes alone. */
    const abandoned = async (
      name: string,
      moment: string,
      by = service,
      known = inventory,
      registered?: string,
    ): Promise<Abandoned> => {
      const clusterId = registered ?? (await known.register(name));
      const trees = await treesAt(lab, name);
      const configs = await configsAt(lab, name);
      await by.restart({ DIE_AT: moment });
      const options = { restoreAfterSeconds: 60 };
      const { id } = await by.client.post<JobView>('/v1/jobs', { kind: 'onboard', clusterId, options });
      await by.died();
      return { nodes: lab.cluster(name).nodes, id, trees, configs };
    };

    /** The service comes back, finds what the nodes did, and undoes the rest. */
    const comeBack = async (id: string, to = service): Promise<JobView> => {
      await to.restart({ DIE_AT: '' });
      return to.client.jobEnd(id, { timeoutMs: 90_000 });
    };

    const ABANDONED = [
      ['r1', 'effected reload *'],
      ['r2', 'recorded start-qdevice 10.77.2.1'],
      ['r3', 'effected confirm-vote *'],
      ['pve', 'effected await-config *'],
      ['quad', 'effected reload *'],
    ] as const;

    it.each(ABANDONED)(
      'restore %s on their own if the work up to "%s" is not confirmed, with no inquorate moment (invariants 1, 9, 14)',
      async (name, moment) => {
        const { nodes, id, trees, configs } = await abandoned(name, moment);
        const sampler = lab.sampler([name]);
        await sampler.start();
        // Run the timers' work without waiting, in timer order: followers first.
        await restoreAll(nodes);
        expect(await hasNoTimers(nodes)).toBe(true);
        (await sampler.stop()).assertNeverInquorate(STRICTNESS);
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

    it('restore the exact bytes if the change never took effect, and the job can still continue (invariants 9, 14)', async () => {
      const clusterId = await inventory.register('r4');
      const [first] = lab.cluster('r4').nodes as [LabHost];
      const before = await first.readFile(CONF);
      const { nodes, id } = await abandoned('r4', 'effected write-config *', service, inventory, clusterId);
      await restoreAll(nodes);
      expect(await hasNoTimers(nodes)).toBe(true);
      for (const node of nodes) expect(await node.readFile(CONF)).toBe(before);
      const job = await comeBack(id);
      expect(job.state, stepsOf(job)).toBe('done');
      expect((await service.client.vote(clusterId)).state).toBe('ok');
    });

    it('wait while a node is offline, since a reload would split them, and restore when it is back, even after a reboot (invariants 4, 14)', async () => {
      const { nodes, id, trees, configs } = await abandoned('r5', 'effected reload *');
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
      expect(await configsAt(lab, 'r5')).toEqual(configs);
      const job = await comeBack(id);
      expect(job.state, stepsOf(job)).toBe('undone');
      expect(await differencesSince(lab, 'r5', trees)).toEqual([]);
    });

    it('keep a manual edit (invariant 12)', async () => {
      const { nodes, id } = await abandoned('r6', 'effected reload *');
      await rewrite(nodes, addLine('totem', '# our own words'));
      await restoreAll(nodes);
      for (const node of nodes) expect(await node.readFile(CONF)).toContain('# our own words');
      expect(await hasNoTimers(nodes)).toBe(true);
      const job = await comeBack(id);
      expect(job.state, stepsOf(job)).toBe('frozen');
      for (const node of nodes) expect(await node.readFile(CONF)).toContain('# our own words');
    });

    it('are left without a trace of their timers once the change is confirmed (invariant 14)', async () => {
      const id = await inventory.register('r7');
      await service.restart({ DIE_AT: '' });
      const job = await inventory.onboard(id);
      expect(job.state, stepsOf(job)).toBe('done');
      expect(await hasNoTimers(lab.cluster('r7').nodes)).toBe(true);
    });

    it('restore themselves when their timers fire (invariant 14)', async () => {
      const { nodes, id, trees, configs } = byTheClock;
      await until('no node has a timer any more', () => hasNoTimers(nodes), { withinMs: 220_000, everyMs: 2_000 });
      (await sampler.stop()).assertNeverInquorate(STRICTNESS);
      expect(await configsAt(lab, 'r8')).toEqual(configs);
      const job = await comeBack(id, other);
      expect(job.state, stepsOf(job)).toBe('undone');
      expect(await differencesSince(lab, 'r8', trees)).toEqual([]);
    });
  },
);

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
