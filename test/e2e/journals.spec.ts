import { setTimeout as pause } from 'node:timers/promises';
import { beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import type { ClusterEvent } from '../../client/umpire.ts';
import { answer, readSections } from '../../src/corosync/facts/sections.ts';
import { SCRIPTS } from '../../src/corosync/scripts.ts';
import { journalIn } from '../../src/corosync/tools/journal.ts';
import type { LabHost } from '../lab/host.ts';
import { until } from '../lab/waiting.ts';
import { startOtherQnetd, useOtherQnetd } from './two-vote-alerts.ts';
import { describeWorld, stepsOf } from './world.ts';

const PATIENCE = { timeout: 120_000, interval: 500 };
const THOROUGH = { tags: ['thorough'], timeout: 400_000 };
const NONCE = '0123456789abcdef';
const JOURNALD = '/etc/systemd/journald.conf.d/test.conf';
const DROP_IN = '/run/systemd/system/corosync-qdevice.service.d/test.conf';

const journald = (lines: string): string =>
  `mkdir -p "$(dirname ${JOURNALD})"; printf '[Journal]\\n${lines}\\n' >${JOURNALD}; systemctl restart systemd-journald`;
const ofUnit = (line: string): string =>
  `mkdir -p "$(dirname ${DROP_IN})"; printf '[Service]\\n${line}\\n' >${DROP_IN}; systemctl daemon-reload`;
/** @returns the change, and what undoes it */
const logging = (key: string, value: string, usual: string): [string, string] => [
  `corosync-cmapctl -s logging.${key} str ${value}`,
  `corosync-cmapctl -s logging.${key} str ${usual}`,
];
const USUAL_JOURNALD = `rm -f ${JOURNALD}; systemctl restart systemd-journald`;

describeWorld(
  'The record on nodes with other log settings (invariant 44)',
  { env: { UMPIRE_NODES_EVERY_SECONDS: '5' } },
  (world) => {
    let clusterId = '';
    let since = '';
    const nodes = () => world().lab.cluster('duo').nodes as [LabHost, LabHost];
    const onBoth = (line: string) => Promise.all(nodes().map((node) => node.run(line)));
    const untilState = (state: string) =>
      vi.waitFor(async () => expect(await world().client.vote(clusterId)).toMatchObject({ state }), PATIENCE);
    const events = async (): Promise<ClusterEvent[]> =>
      (await world().client.get<{ items: ClusterEvent[] }>(`/v1/cluster-events?from=${since}`)).items;
    /** What has happened since the test began, once the cluster is whole and nothing lasts. */
    const afterwards = async (): Promise<ClusterEvent[]> => {
      await untilState('ok');
      // Two more readings, which may correct the record.
      await pause(11_000);
      const all = await events();
      expect(all.filter(({ to }) => to === null)).toEqual([]);
      return all;
    };
    /** @returns the kinds of its entries; null if the journal is not believed */
    const journalOf = async (node: LabHost, fromSecond = '0'): Promise<string[] | null> => {
      const boot = (await node.readFile('/proc/sys/kernel/random/boot_id')).trim().replaceAll('-', '');
      const { stdout } = await node.run(['sh', '-s', '--', NONCE, '-', boot, fromSecond], {
        input: SCRIPTS.lookJournal.text,
      });
      return (
        journalIn(answer(readSections(stdout, NONCE), 'journal') ?? '')[0]?.entries?.map(({ kind }) => kind) ?? null
      );
    };
    const reboot = async (node: LabHost): Promise<void> => {
      await node.run('systemctl reboot', { allowFailure: true });
      await until(`${node.name} is off`, async () => (await node.pid()) === null, { withinMs: PATIENCE.timeout });
      // A host of the lab would be back before the next reading.
      await until('Umpire misses it', async () => (await events()).some(({ kind }) => kind === 'node_down'), {
        withinMs: PATIENCE.timeout,
      });
      await node.powerOn();
    };

    beforeAll(async () => {
      const { inventory } = world();
      await inventory.prepareArbiter();
      clusterId = await inventory.register('duo');
      const job = await inventory.onboard(clusterId);
      expect(job.state, stepsOf(job)).toBe('done');
      await untilState('ok');
      await pause(11_000);
    });

    beforeEach(() => void (since = new Date().toISOString()));

    describe('a journal', () => {
      it.each([
        ['MaxLevelStore=notice', journald('MaxLevelStore=notice'), USUAL_JOURNALD],
        ['MaxLevelStore = 4', journald('MaxLevelStore = 4'), USUAL_JOURNALD],
        ['a quiet systemd', 'systemctl log-level notice', 'systemctl log-level info'],
        ['LogLevelMax of a unit', ofUnit('LogLevelMax=warning'), `rm ${DROP_IN}; systemctl daemon-reload`],
        ['LogNamespace of a unit', ofUnit('LogNamespace=other'), `rm ${DROP_IN}; systemctl daemon-reload`],
        ['no syslog', ...logging('to_syslog', 'no', 'yes')],
        ['a higher priority', ...logging('syslog_priority', 'warning', 'info')],
        ['a quiet subsystem', ...logging('logger_subsys.QUORUM.syslog_priority', 'err', 'info')],
      ])('is not believed with %s', async (_, change, undo) => {
        const [node] = nodes();
        await node.run(change);
        const changed = await journalOf(node);
        await node.run(undo);
        expect([changed, await journalOf(node)]).toEqual([
          null,
          expect.arrayContaining(['ring', 'members', 'quorate']),
        ]);
      });

      it('is still understood with file names, times and debugging in its lines, and a quiet KNET', async () => {
        const [node, peer] = nodes();
        const settings = [
          ...['fileline', 'function_name', 'debug'].map((key) => logging(key, 'on', 'off')),
          logging('logger_subsys.KNET.syslog_priority', 'err', 'info'),
        ];
        for (const [change] of settings) await node.run(change);
        const [second = ''] = (await node.readFile('/proc/uptime')).split('.');
        await peer.run('systemctl restart corosync corosync-qdevice');
        await vi.waitFor(async () => {
          expect(await journalOf(node, second)).toEqual(expect.arrayContaining(['ring', 'members']));
        }, PATIENCE);
        for (const [, undo] of settings) await node.run(undo);
        await afterwards();
      });
    });

    it('a clean reboot is no crash, and leaves no vote missing, if systemd’s lines are dropped', async () => {
      await onBoth(journald('MaxLevelStore=notice'));
      await reboot(nodes()[1]);
      const all = await afterwards();
      await onBoth(USUAL_JOURNALD);
      expect(all.filter(({ kind }) => kind === 'node_down').map(({ cause }) => cause)).toEqual([
        expect.not.stringMatching('crashed'),
      ]);
    });

    it('a rate limit hides no loss of quorum', THOROUGH, async () => {
      const { lab } = world();
      await onBoth(journald('RateLimitIntervalSec=30s\\nRateLimitBurst=4'));
      await lab.partition(['duo-1'], ['duo-2', 'arbiter']);
      await lab.partition(['duo-2'], ['arbiter']);
      await untilState('lost');
      await pause(35_000);
      await lab.heal();
      const all = await afterwards();
      await onBoth(USUAL_JOURNALD);
      const stops = all.filter(({ kind }) => kind === 'no_quorum');
      expect(stops.map(({ from, to }) => Date.parse(to ?? '') - Date.parse(from) > 35_000)).toEqual([true]);
    });

    it('a stop has the failure of the arbiter as its reason, also if Umpire did not see it', THOROUGH, async () => {
      const [{ lab, service }, [, peer]] = [world(), nodes()];
      await peer.run('systemctl stop corosync');
      await untilState('at-risk');
      await service.kill();
      await lab.arbiter.powerOff();
      await pause(45_000);
      await lab.arbiter.powerOn();
      await service.restart();
      await peer.run('systemctl start corosync corosync-qdevice');
      expect((await afterwards()).filter(({ kind }) => kind === 'no_quorum')).toMatchObject([
        { reasons: ['arbiter_failed'] },
      ]);
    });

    it(
      'a split brain has its real times, and the side that was reset is not said to have crashed before',
      THOROUGH,
      async () => {
        const [{ lab }, [node]] = [world(), nodes()];
        await startOtherQnetd(lab.arbiter);
        await useOtherQnetd(node);
        await untilState('lost');
        await lab.partition(['duo-1'], ['duo-2']);
        const isAlone = async (one: LabHost) =>
          /^Nodes: +1\n[^]*^Quorate: +Yes/m.test(
            (await one.run('corosync-quorumtool -s', { allowFailure: true })).stdout,
          );
        await until('both sides have quorum', async () => (await Promise.all(nodes().map(isAlone))).every(Boolean), {
          everyMs: 200,
        });
        const from = Date.now();
        await pause(15_000);
        await node.run('systemctl stop corosync-qdevice');
        await until('one side has lost it', async () => !(await isAlone(node)), { everyMs: 200 });
        const to = Date.now();
        await pause(20_000);
        await node.powerOff();
        await lab.heal();
        await node.powerOn();
        await vi.waitFor(async () => {
          const all = (await events()).toReversed();
          const [split, ...others] = all.filter(({ kind }) => kind === 'split_brain');
          const errors = [Date.parse(split?.from ?? '') - from, Date.parse(split?.to ?? '') - to];
          expect([split?.source, others, errors.every((ms) => Math.abs(ms) < 3_000)], String(errors)).toEqual([
            'journal',
            [],
            true,
          ]);
          const absences = all.filter(({ kind, nodeName }) => kind === 'node_down' && nodeName === 'duo-1');
          expect(absences.map(({ cause }) => cause)).toEqual(['cut_off', 'crashed']);
        }, PATIENCE);
      },
    );
  },
);
