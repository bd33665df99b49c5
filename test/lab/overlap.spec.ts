import { beforeAll, expect, it } from 'vitest';

import { UMPIRE_DEVICE } from '../../src/corosync/scripts.ts';
import { ClusterWatch } from '../chaos/cluster-watch.ts';
import { LONGEST_WITHOUT_QUORUM_MS } from '../chaos/node-view.ts';
import { hasVote, untilVoted } from '../e2e/arbiter-life.ts';
import { untilFormed } from './formation.ts';
import type { LabHost } from './host.ts';
import { describeInOwnLab } from './own-lab.ts';
import { Sampler } from './sampler.ts';
import { prepareStockArbiter, setUpByStockFlow } from './stock-flow.ts';
import { until } from './waiting.ts';

const CLUSTERS = ['returns', 'setting', 'handed', 'late'];
/** Longer than one poll of the device. */
const QUIET_MS = 7_000;
const OVERLAP = ['two quorate halves: {1} and {2}'];

/* docs/explanation/safety.md, "What corosync itself allows". Node 2 loses every split. */
describeInOwnLab(
  'a link failure that corosync has not noticed yet',
  { clusters: CLUSTERS.map((name) => `${name}:2`) },
  (lab) => {
    const nodesOf = (name: string) => lab().cluster(name).nodes as [LabHost, LabHost];

    /** @returns what was seen that should never be, if `action` follows the cut at once */
    const splitDuring = async (name: string, action: (loser: LabHost) => Promise<unknown>): Promise<string[]> => {
      const [winner, loser] = nodesOf(name);
      await using watch = new ClusterWatch([winner, loser]);
      await lab().partition([winner.name], [loser.name]);
      await action(loser);
      const views = await watch.untilSplit([winner], QUIET_MS);
      expect(views.map(({ isQuorate }) => isQuorate)).toEqual([true, false]);
      expect(watch.areOverlaps).toBe(true);
      return [...watch.violations];
    };

    beforeAll(async () => {
      await prepareStockArbiter(lab());
      for (const name of CLUSTERS) await setUpByStockFlow(lab(), name);
    });

    it.concurrent('keeps the loser quorate for one poll if its device gets the vote just then', async () => {
      const [, loser] = nodesOf('returns');
      await lab().partition([loser.name], [lab().arbiter.name]);
      await loser.run('systemctl restart corosync-qdevice');
      await until('the loser has no vote', async () => !(await hasVote(loser)));
      const reachArbiter = async (): Promise<void> => {
        await lab().rejoin([loser.name], [lab().arbiter.name]);
        await untilVoted([loser]);
      };
      expect(await splitDuring('returns', reachArbiter)).toEqual(OVERLAP);
    });

    it.concurrent('keeps the loser quorate for one poll if a setting changes just then', async () => {
      const changeSetting = (loser: LabHost) => loser.run('corosync-cmapctl -s quorum.device.net.tls str required');
      expect(await splitDuring('setting', changeSetting)).toEqual(OVERLAP);
    });

    it.concurrent('does not if a hand-over changes that setting (invariant 32)', async () => {
      const [, node] = nodesOf('handed');
      await node.writeFile('/root/umpire-device', UMPIRE_DEVICE.text);
      await node.writeFile('/etc/corosync/qdevice/umpire-side', `${lab().arbiter.address} 5403 required\n`);
      expect(await splitDuring('handed', (loser) => loser.run('sh /root/umpire-device set-address'))).toEqual([]);
      expect((await node.run('corosync-cmapctl -g quorum.device.net.tls')).stdout).toContain('= required');
    });

    it.concurrent('costs the survivor a moment without quorum instead, if the old vote expires first', async () => {
      const [survivor, other] = nodesOf('late');
      await survivor.writeFile('/root/umpire-device', UMPIRE_DEVICE.text);
      await survivor.writeFile('/etc/corosync/qdevice/umpire-side', `${lab().arbiter.address} 5403 required\n`);
      const sampler = new Sampler([{ ...lab().cluster('late'), nodes: [survivor] }]);
      await sampler.start();
      await survivor.run('sh /root/umpire-device hold 1 2');
      await survivor.run('until corosync-quorumtool -s | grep -q NA,NV; do sleep 0.2; done');
      await other.powerOff();
      await survivor.run('sh /root/umpire-device set-address && sh /root/umpire-device release 2 - - -');
      await untilVoted([survivor]);
      await untilFormed([survivor]);
      const gaps = (await sampler.stop()).inquorate().map(({ start, end }) => end - start);
      expect(gaps).toHaveLength(1);
      expect(gaps[0]).toBeLessThan(LONGEST_WITHOUT_QUORUM_MS);
    });
  },
);
