import { describe, expect, it } from 'vitest';
import { instant } from '../../../../src/kernel/time.ts';
import { correctedHistory } from '../../../../src/votes/rules/events/corrected-history.ts';
import { bootStartOf } from '../../../../src/votes/rules/events/cursor.ts';
import type { EventDraft } from '../../../../src/votes/rules/events/event.ts';
import { linesOf, NODES, reconstructed, seenEvent } from './accounts.ts';
import { ModelSite } from './site-model.ts';

/** What a node has logged at each second. `boot` is the start of corosync after a power cut. */
type Log = Readonly<Record<number, string>>;

const after = (logs: readonly [Log, Log], recorded: readonly EventDraft[] = []) => {
  const site = new ModelSite();
  for (const [index, node] of site.nodes.entries())
    for (const [at, lines] of Object.entries(logs[index] ?? {}).toSorted(([a], [b]) => Number(a) - Number(b)))
      if (lines === 'boot') node.start(Number(at), '1.9');
      else node.log(Number(at), ...lines.split(', '));
  return reconstructed(site.told, [0, 1000], recorded);
};
const eventsAfter = (...args: Parameters<typeof after>): string[] => linesOf(after(...args).events);

const historyAfter = (
  logs: readonly [Log, Log],
  seen: Readonly<Record<number, 'at-risk' | 'unknown'>> = {},
): string[] => {
  const presences = { ok: 'present', 'at-risk': 'degraded', unknown: 'unknown' } as const;
  const changes = Object.entries({ 0: 'ok', ...seen, 900: 'ok' } as const).map(([at, state]) => ({
    from: instant(Number(at) * 1000),
    state,
    presence: presences[state],
    findings: [],
  }));
  const by = { ...after(logs), nodes: NODES, clusterName: 'acme', quorum: 2 };
  return correctedHistory(changes, by)
    .slice(1)
    .map(({ from, state }) => `${from / 1000} ${state}`);
};

const BACK = 'quorate, members 1 2';

describe('one outage counts once', () => {
  it('if the vote seems to be back for less than the error of the times', () => {
    expect(eventsAfter([{ 150: 'unconnected 50000', 200: 'unconnected 43000' }, {}])).toEqual(['100-204 no_vote']);
  });

  it('if another fault follows within that time', () => {
    const stopped = { 157: 'device_stop, stop', 300: `${BACK}, device_start` };
    expect(historyAfter([{ 150: 'unconnected 50000' }, stopped])).toEqual([
      '100 at-risk',
      '154 unknown',
      '157 at-risk',
      '300 ok',
    ]);
  });

  it('with a fault that is too short for an event of its own', () => {
    const first = { 92: 'inquorate, members 1', 200: BACK };
    const second = { 92: 'members 2', 100: 'inquorate', 200: BACK };
    expect(historyAfter([first, second])).toEqual(['92 at-risk', '100 lost', '200 ok']);
  });

  it('if a node starts just before its peer gets quorum without it', () => {
    const first = { 50: 'members 1', 100: 'inquorate', 200.5: 'quorate', 300: 'members 1 2' };
    const second = { 50: 'device_stop, stop', 200: 'members 2, ring 2.9', 300: `${BACK}, device_start` };
    expect(eventsAfter([first, second]).filter((line) => line.includes('pve-2'))).toEqual([
      '50-300 pve-2 corosync_stopped',
    ]);
  });

  it('if a device is stopped again before its first attempt could fail', () => {
    const restarted = { 100: 'device_stop', 200: 'device_start', 207: 'device_stop', 300: 'device_start' };
    expect(eventsAfter([restarted, {}])).toEqual(['100-300 no_vote']);
  });

  it('and does not begin with a brief fault that Umpire saw just before it went blind', () => {
    const logs = [{ 105: 'unconnected 0', 500: 'unconnected 100000' }, {}] as const;
    expect(historyAfter(logs, { 100: 'at-risk', 110: 'unknown' })).toEqual(['400 at-risk', '504 ok']);
  });
});

describe('the vote', () => {
  const crashed = { 300: 'boot', 302: BACK };

  it('is missing from when a check saw that, although the device logged it later', () => {
    expect(eventsAfter([{ 120: 'unconnected 9000' }, {}], [seenEvent('no_vote', 100, 125)])).toEqual([
      '100-124 no_vote',
    ]);
  });

  it('is there while a lone node has quorum, even within a series of failures', () => {
    const lone = {
      50: 'members 1',
      100: 'inquorate',
      150: 'quorate',
      162: 'inquorate',
      200: 'unconnected 100000, quorate',
      300: 'members 1 2',
    };
    const events = eventsAfter([lone, { 50: 'device_stop, stop', 300: `${BACK}, device_start` }]);
    expect(events.filter((line) => line.endsWith('no_vote'))).toEqual(['100-150 no_vote', '162-200 no_vote']);
  });

  it('has saved the cluster if it was back before it was needed', () => {
    const survivor = { 102: 'unconnected 52000', 103: 'silence 3000', 107: 'members 1', 302: 'members 1 2' };
    expect(eventsAfter([survivor, crashed])).toEqual(['50-106 no_vote', '100-302 pve-2 crashed, saved']);
  });

  it('has not saved it if it stopped, however briefly', () => {
    const survivor = { 103: 'silence 3000', 107: 'inquorate, members 1', 108: 'quorate', 302: 'members 1 2' };
    expect(eventsAfter([survivor, crashed])).toEqual(['100-302 pve-2 crashed']);
  });
});

describe('a crash', () => {
  it('is not dated by a peer from which the node had been parted', () => {
    const first = { 103: 'silence 3000', 107: 'inquorate, members 1', 302: BACK };
    const second = { 103: 'silence 3000', 107: 'inquorate, members 2', 300: 'boot', 302: BACK };
    expect(eventsAfter([first, second])).toContain('107~281-300 pve-2 crashed');
  });

  it('of a node that was down already leaves the start of a later stop exact', () => {
    const first = { 50: 'members 1', 100: 'inquorate', 302: BACK };
    const second = { 50: 'device_stop, stop', 300: 'boot', 302: BACK };
    expect(eventsAfter([first, second])).toContain('100-302 no_quorum');
  });

  it('of the quorate node does not hide that the other was cut off', () => {
    const first = { 103: 'silence 3000', 107: 'inquorate, members 1', 302: BACK };
    const second = { 103: 'silence 3000', 108: 'members 2', 300: 'boot', 302: BACK };
    expect(eventsAfter([first, second])).toContain('107-108 pve-1 cut_off, saved');
  });

  it('is not dated too late by one slow reading', () => {
    expect(bootStartOf({ bootId: 'a', uptimeMs: 9_000, from: instant(9_900), to: instant(10_000) }, 2_900)).toBe(1_000);
  });
});

it('a journal that can no longer be read cuts no hole into a stop', () => {
  const site = new ModelSite();
  site.powerCut(100, 300, 1);
  const { events } = reconstructed(site.told, [0, 1000]);
  const later = site.told.map((node, index) => (index === 1 ? { ...node, journal: '' } : node));
  expect(reconstructed(later, [0, 1000], events).events.filter(({ kind }) => kind === 'no_quorum')).toHaveLength(1);
});
