import { describe, expect, it } from 'vitest';
import { instant, MINUTE_MS, plus } from '../../../../src/kernel/time.ts';
import { watcherOf, type Signs } from '../../../../src/overview/briefing/rules/watcher.ts';

const NOW = instant(1_763_800_000_000);
const NO_SIGNS: Signs = { hasHeartbeatUrl: false, isWorker: true, lastBeat: null, scrapedAt: null };

describe('what watches Umpire', () => {
  it.each<[string, Partial<Signs>]>([
    ['none', {}],
    ['none', { scrapedAt: plus(NOW, -6 * MINUTE_MS) }],
    ['none', { scrapedAt: plus(NOW, 6 * MINUTE_MS) }],
    ['metrics', { scrapedAt: plus(NOW, -MINUTE_MS) }],
    ['unknown', { hasHeartbeatUrl: true }],
    ['unknown', { isWorker: false }],
    ['heartbeat', { hasHeartbeatUrl: true, lastBeat: { isGood: true, problem: null } }],
    ['heartbeat', { hasHeartbeatUrl: true, lastBeat: { isGood: true, problem: 'The clocks are 40 s apart.' } }],
    [
      'failing',
      { hasHeartbeatUrl: true, lastBeat: { isGood: false, problem: 'the watcher answered 404' }, scrapedAt: NOW },
    ],
  ])('is %s with %j', (state, signs) => {
    expect(watcherOf({ ...NO_SIGNS, ...signs }, NOW).state).toBe(state);
  });
});
