import { setTimeout as pause } from 'node:timers/promises';
import { expect, it } from 'vitest';

import { describeInOwnLab } from './own-lab.ts';
import { prepareStockArbiter, setUpByStockFlow } from './stock-flow.ts';

describeInOwnLab("the vendor's own procedure", { clusters: ['duo:2', 'trio:3', 'pve:2:pve'] }, (lab) => {
  it.each([
    ['duo', 1],
    ['trio', 2],
    ['pve', 1],
  ])('gives %s the vote of the device on every node with no inquorate moment', async (name, votes) => {
    await prepareStockArbiter(lab());
    const sampler = lab().sampler([name]);
    await sampler.start();
    const flow = await setUpByStockFlow(lab(), name);
    // Samples are about 50 ms apart, and the last one must come after the vote.
    await pause(300);
    const record = await sampler.stop();
    record.assertNeverInquorate();
    for (const node of record.nodes) expect(record.samples(node).at(-1)?.quorum?.deviceVotes).toBe(votes);
    expect(flow.calls.map(({ exitCode }) => exitCode)).not.toContain(1);
    expect(JSON.stringify(flow.calls)).not.toMatch(/PRIVATE KEY|MIACAQMw/); // every p12 file from NSS starts with the latter
  });
});
