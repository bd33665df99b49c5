import { setTimeout as sleep } from 'node:timers/promises';
import { beforeAll, expect, it } from 'vitest';

import { untilFormed } from './formation.ts';
import { guestsOn, haStateOn, startHa } from './ha.ts';
import { describeInOwnLab } from './own-lab.ts';

/** Longer than the imitation needs to notice a lost node and fence it. */
const FENCING_MS = 35_000;

const eventually = <T>(read: () => Promise<T>) => expect.poll(read, { timeout: 90_000, interval: 500 });

describeInOwnLab('the imitation of HA', { clusters: ['pve:3:pve'] }, (lab) => {
  const nodes = () => lab().cluster('pve').nodes;
  const node = (number: number) => lab().host(`pve-${number}`);

  beforeAll(() => startHa(nodes()));

  it('ends the guest of a node without quorum, and recovers it on another', async () => {
    await node(3).cut();
    await eventually(() => guestsOn(node(1))).toEqual(['vm:100', 'vm:102']);
    expect(await guestsOn(node(3))).toEqual([]);
    await node(3).plug();
    await untilFormed(nodes());
  });

  it('thaws a frozen guest only when its own node returns', async () => {
    await node(1).run('ha-manager crm-command disarm-ha freeze');
    await eventually(() => haStateOn(node(1))).toBe('disarmed');
    await node(2).powerOff();
    await node(1).run('ha-manager crm-command arm-ha');
    await sleep(FENCING_MS);
    expect((await node(1).run('ha-manager status')).stdout).toMatch(
      /vm:100 \(pve-1, started\)\n.*vm:101 \(pve-2, freeze\)/,
    );
    await node(2).powerOn();
    await eventually(() => guestsOn(node(2))).toEqual(['vm:101']);
    expect(await guestsOn(node(1))).toEqual(['vm:100', 'vm:102']);
  });
});
