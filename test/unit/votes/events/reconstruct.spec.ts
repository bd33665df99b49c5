import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { instant } from '../../../../src/kernel/time.ts';
import { linesOf, reconstructed, seenEvent, type Told } from './accounts.ts';
import { ModelSite } from './site-model.ts';

const ACTS = ['lineAway', 'switchRestarts', 'crash', 'reboot', 'powerCut', 'upsShutdown', 'diesWhileOffline'] as const;
const PERIOD = [0, 1000] as const;
const BLIND = [seenEvent('unchecked', ...PERIOD)];

const after = (act: (typeof ACTS)[number]): [Told, Told] => {
  const site = new ModelSite();
  site[act](100, 300, 0);
  return site.told as [Told, Told];
};
const told = (...args: Parameters<typeof reconstructed>): string[] => linesOf(reconstructed(...args).events);

describe('the record agrees with the nodes (invariant 44)', () => {
  it('after any series of events that Umpire did not see, with any clocks', async () => {
    const episode = fc.record({
      act: fc.constantFrom(...ACTS),
      pause: fc.integer({ min: 40, max: 100_000 }),
      seconds: fc.integer({ min: 70, max: 100_000 }),
      index: fc.integer({ min: 0, max: 1 }),
    });
    const clockError = fc.integer({ min: -1e8, max: 1e8 });
    await fc.assert(
      fc.property(fc.array(episode, { maxLength: 8 }), fc.tuple(clockError, clockError), (episodes, clocks) => {
        const site = new ModelSite(clocks);
        let now = 0;
        for (const { act, pause, seconds, index } of episodes) {
          site[act](now + pause, now + pause + seconds, index);
          now += pause + seconds;
        }
        const period = [0, now + 30] as const;
        const { events } = reconstructed(site.told, period, [seenEvent('unchecked', ...period)]);
        const matches = site.truth.map(({ what, from, to }) =>
          events.filter(
            (event) =>
              linesOf([event])[0]?.endsWith(` ${what}`) &&
              event.from / 1000 <= from + 10 &&
              from - 10 <= (event.fromLatest ?? event.from) / 1000 &&
              Math.abs((event.to ?? Infinity) / 1000 - to) <= 10,
          ),
        );
        expect({ found: matches.map(({ length }) => length), all: events.length }, linesOf(events).join('\n')).toEqual({
          found: site.truth.map(() => 1),
          all: site.truth.length,
        });
        expect(reconstructed(site.told, period, events).events).toEqual(events);
      }),
    );
  });

  it('moves an event that Umpire saw late, and keeps its id', () => {
    const { events } = reconstructed(after('crash'), PERIOD, [seenEvent('node_down', 118, 345, 1)]);
    expect(events).toMatchObject([{ id: 'node_down-118', from: 100_000, to: 300_000, source: 'journal' }]);
  });

  it('begins a power cut at the last reading at the earliest', () => {
    const nodes = after('powerCut').map((node) => ({ ...node, readAt: [20, 80, 400] }));
    expect(told(nodes, PERIOD, BLIND)).toEqual([
      '80~275-275 no_quorum',
      '80~256-275 pve-1 crashed',
      '80~275-300 pve-2 crashed',
    ]);
  });

  it('narrows a long power cut down to a minute after the arbiter had lost the nodes, in whichever order they return', () => {
    const site = new ModelSite();
    site.powerCut(100, 900, 0);
    const [first, second] = site.told.map((node): Told => ({ ...node, readAt: [80] })) as [Told, Told];
    const seen = [
      seenEvent('no_vote', 116, 876),
      seenEvent('unchecked', 120, 880),
      seenEvent('node_down', 880, null, 2),
    ];
    const alone = {
      ...first,
      journal: first.journal.replace(/^.* members 1 2\n.* quorate\n.* ring .*\n/m, ''),
      ring: '1.d',
      members: [1],
    };
    const { events } = reconstructed([alone, null], [0, 890], seen);
    expect(linesOf(events)).toContain('80~180-875 no_quorum');
    const closed = events.map((event) => ({ ...event, to: event.to ?? instant(905_000) }));
    expect(told([first, second], PERIOD, closed)).toEqual([
      '80~180-875 no_quorum',
      '80~180-875 pve-1 crashed',
      '80~180-900 pve-2 crashed',
    ]);
  });

  it('does not narrow it by a vote that only some node had lacked', () => {
    const nodes = after('powerCut').map((node) => ({ ...node, readAt: [20] }));
    const seen = [seenEvent('no_vote', 30, 110), seenEvent('unchecked', 110, 280)];
    expect(told(nodes, PERIOD, seen)).toContain('20~275-275 no_quorum');
  });

  it('ends an event before the reading that shows it to be over, even if the start of the boot is a little off', () => {
    const late = after('switchRestarts').map((node) => ({ ...node, lateMs: 2000 }));
    expect(told(late, [0, 300.5], BLIND.slice(1))).toEqual(['102-300 no_quorum', '102-300 no_vote']);
  });

  it('keeps an absence of the vote that no journal can show', () => {
    const seen = [seenEvent('no_vote', 700, 760)];
    expect(told(after('crash'), PERIOD, seen)).toEqual(['100-300 pve-1 crashed, saved', '700-760 no_vote']);
  });

  it('counts a corosync that hung as down', () => {
    const site = new ModelSite();
    site.nodes[0].log(300, 'hang 200000');
    expect(told(site.told, PERIOD)).toEqual(['100-300 pve-1 corosync_stopped, saved']);
  });
});

describe('while a node does not answer', () => {
  /** The journal of the second node before the first has returned. */
  const alone = (act: (typeof ACTS)[number]): Told => {
    const { journal, ...rest } = after(act)[1];
    const earlier = journal.replace(/^.* members 1 2\n.* quorate\n.* ring .*\n/m, '');
    return { ...rest, journal: earlier, members: [2], ring: /ring (\S+)/.exec(earlier)?.[1] ?? '' };
  };

  it('the other dates its absence, which lasts', () => {
    expect(told([null, alone('crash')], PERIOD, [seenEvent('node_down', 118, null, 1)])).toEqual([
      '100- pve-1 down, saved',
    ]);
  });

  it('the cluster had stopped if the other got the vote only later', () => {
    expect(told([null, alone('diesWhileOffline')], PERIOD, BLIND)).toEqual([
      '100-275 no_vote',
      '115- pve-1 down',
      '122-275 no_quorum',
    ]);
  });

  it('the cluster had not stopped if Umpire saw it run', () => {
    expect(told([null, alone('diesWhileOffline')], PERIOD).join()).not.toContain('no_quorum');
  });

  it('the quorum stays unknown if the other was merely cut off from it', () => {
    const lines = told([null, after('switchRestarts')[1]], PERIOD, BLIND);
    expect(lines).toContain('100-300 unchecked');
    expect(lines.join()).not.toContain('no_quorum');
  });
});

describe('what cannot be reconstructed stays unknown (invariant 44)', () => {
  const each = (act: (typeof ACTS)[number], change: (journal: string) => string): Told[] =>
    after(act).map((node) => ({ ...node, journal: change(node.journal) }));

  it.each([
    ['there is no journal', () => ''],
    ['it lacks the lines of corosync', (text: string) => text.replace(/^\d.*\n/gm, '')],
    ['it was cut short', (text: string) => text.replace('complete', '')],
    ['a line is not understood', (text: string) => text.replace('inquorate', 'inquorate?')],
    ['it was rotated in that time', (text: string) => text.replace(/^(boot \w+) \S+/, '$1 1000200.000')],
  ])('if %s', (_, change) => {
    expect(told(each('switchRestarts', change), PERIOD, BLIND)).toEqual(['0-1000 unchecked']);
  });

  it('and hides nothing that Umpire saw', () => {
    const seen = [seenEvent('no_quorum', 110, 310)];
    expect(
      reconstructed(
        each('switchRestarts', () => ''),
        PERIOD,
        seen,
      ).events,
    ).toEqual(seen);
  });

  it('but a new boot id proves that the node was down', () => {
    expect(
      told(
        each('crash', () => ''),
        PERIOD,
        BLIND,
      ),
    ).toEqual(['0~277-278 pve-1 down', '0-1000 unchecked']);
  });

  it('but a volatile journal tells of the present boot', () => {
    const volatile = each('powerCut', (text) => text.slice(text.lastIndexOf('boot ')));
    expect(told(volatile, PERIOD, BLIND)).toEqual(['0~256-275 pve-1 down', '0~275-300 pve-2 down', '0-275 unchecked']);
  });

  it('from the last reading on, although Umpire noticed later that it saw nothing', () => {
    const volatile = each('powerCut', (text) => text.slice(text.lastIndexOf('boot ')));
    const nodes = volatile.map((node) => ({ ...node, readAt: [80, 400] }));
    expect(told(nodes, PERIOD, [seenEvent('unchecked', 130, 400)])).toContain('80~256-275 pve-1 down');
  });

  it('if the clock of a boot that Umpire never saw was far off', () => {
    const site = new ModelSite();
    for (const from of [100, 400]) site.powerCut(from, from + 200, 0);
    const nodes = site.told.map((node) => ({
      ...node,
      journal: node.journal.replace(/^(boot .1a+ \S+ \S+ \S+) \S+/m, '$1 5.000'),
    }));
    expect(told(nodes, PERIOD, BLIND)).toContain('0-575 unchecked');
  });
});
