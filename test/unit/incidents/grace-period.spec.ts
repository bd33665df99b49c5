import { expect, it } from 'vitest';
import { KEYS, type Assessment, type CauseCode } from '../../../src/diagnosis/rules/cause.ts';
import { timersFor, type Moment } from '../../../src/incidents/rules/grace-period.ts';
import { isRenamed, type Timer } from '../../../src/incidents/rules/sighting.ts';
import { instant, SECOND_MS } from '../../../src/kernel/time.ts';

const key = KEYS.cluster('duo');
const at = (second: number) => instant(1e6 + second * SECOND_MS);

const after = (code: CauseCode, second: number, stored: readonly Timer[], others: readonly Timer[] = []) => {
  const shown = { key, causes: [{ code, key, culprits: ['one'] }] } as unknown as Assessment;
  return timersFor(key, shown, stored, { view: {}, start: at(second), now: at(second), others } as Moment);
};

it('a cause that keeps changing is named after a minute', () => {
  let timers = after('port_blocked', 0, []);
  const named: number[] = [];
  for (let second = 2; second < 70; second += 2) {
    timers = after(second % 4 === 0 ? 'port_blocked' : 'device_stopped', second, timers);
    if (!isRenamed(timers[0]!, at(second))) named.push(second);
  }
  expect(named[0]).toBe(62);
});

it('the time in which a host could not be read does not count for what is wrong with it afterwards', () => {
  const silent: Timer = { kind: 'unseen', host: 'one', code: 'node_unreachable', since: at(0) };
  const dark = after('site_dark', 50, [], [silent]);
  expect(dark).toMatchObject([{ since: at(0) }]);
  expect(after('device_disconnected', 70, dark)).toMatchObject([{ since: at(50) }]);
});

it('the wait after a boot does not continue a fault that was hidden while the node was down', () => {
  const hidden: Timer = { kind: 'interruption', host: 'one', code: 'tunnel_absent', since: at(0), pausedAt: at(90) };
  expect(after('waits_for_nodes', 300, [hidden])).toMatchObject([{ since: at(300) }]);
});
