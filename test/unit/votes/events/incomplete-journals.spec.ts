import { describe, expect, it } from 'vitest';
import { linesOf, reconstructed, seenEvent } from './accounts.ts';
import { ModelSite } from './site-model.ts';

const afterSwitchRestart = (dropped: RegExp) => {
  const site = new ModelSite();
  site.switchRestarts(100, 160);
  const told = site.told.map((one) => ({ ...one, journal: one.journal.replaceAll(dropped, '') }));
  return linesOf(reconstructed(told, [0, 1000], [seenEvent('no_quorum', 105, 165)]).events);
};

describe('a journal', () => {
  it('corrects what Umpire saw if it is complete', () => {
    expect(afterSwitchRestart(/^$/g)).toContain('100-160 no_quorum');
  });

  it.each([
    ['the return of the quorum', /^.* quorate\n/gm],
    ['the members', /^.* members 1 2\n/gm],
    ['everything', /^[\d.]+ .*\n/gm],
  ])('changes nothing if it lacks %s', (_, dropped) => {
    expect(afterSwitchRestart(dropped)).toEqual(['105-165 no_quorum']);
  });
});

describe('two sides with quorum', () => {
  const eventsIfBothHaveQuorumUntil = (to: number): string[] => {
    const site = new ModelSite();
    const [first, second] = site.nodes;
    for (const node of site.nodes) node.log(100, `ring ${node.id}.d`, `members ${node.id}`);
    second.log(to, 'inquorate');
    for (const node of [first, second]) node.log(300, 'ring 1.9', 'quorate', 'members 1 2');
    return linesOf(reconstructed(site.told, [0, 1000]).events);
  };

  it('are a split brain, with its times', () => {
    expect(eventsIfBothHaveQuorumUntil(140)).toEqual(['100-140 split_brain', '140-300 pve-2 cut_off, saved']);
  });

  it('are none while the arbiter only chooses', () => {
    expect(eventsIfBothHaveQuorumUntil(101).join()).not.toContain('split_brain');
  });
});
