import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { firstState, nextState } from '../../../src/guests/rules/next-state.ts';
import { instant, type Instant } from '../../../src/kernel/time.ts';
import type { ClusterEvent, DownCause } from '../../../src/votes/rules/events/event.ts';
import { Site } from './site.ts';

const SHARED = 'scsi0: nas:100/vm-100-disk-0.raw';
const STOPPED_BY_HA = { ha: '\tstate stopped', haState: 'stopped', startedAt: null };
const BOTH = ['pve1', 'pve2'];

let site: Site;
let known: ReturnType<typeof nextState>;
let drained: string[];

/** Reads the nodes that answer, some seconds later. */
const read = (seconds: number, answering: readonly string[], events = known.events): void => {
  site.now += seconds;
  const results = BOTH.map((name) => (answering.includes(name) ? site.reportOf(name) : 'node_absent'));
  known = nextState(known.state, known.evidence, { at: site.at, results, failures: [], drained }, events);
};
const inSeconds = (seconds: number): Instant => instant(site.at + seconds * 1_000);
/** pve1 leaves after a minute. */
const absence = (cause: DownCause | null, seconds: number | null = null): ClusterEvent => ({
  ...{ id: 'event', clusterId: 'cluster', customerId: 'customer', learnedAt: site.at, source: 'journal' },
  ...{ kind: 'node_down', address: '192.0.2.1', nodeName: 'pve1', cause, savedByVote: true, fromLatest: null },
  from: inSeconds(60),
  to: seconds === null ? null : inSeconds(60 + seconds),
});
const endAbsence = (): ClusterEvent[] => known.events.map((event) => ({ ...event, to: site.at }));
const states = (): string[] => (known.events[0]?.guests ?? []).map(({ id, state }) => `${id} ${state}`);

beforeEach(() => {
  site = new Site().guest(100, SHARED).guest(101, SHARED, { ha: null });
  [known, drained] = [{ state: firstState(site.at), evidence: null, events: [] }, []];
  read(0, BOTH);
});
afterEach(() => site[Symbol.dispose]());

describe('a guest that was migrated live', () => {
  it.each(['shut_down', 'corosync_stopped'] as const)('away and back is not called restarted: %s', (cause) => {
    const event = absence(cause, 20);
    for (const id of [100, 101]) site.move(id, 'pve1', { startedAt: site.now + 120 });
    read(200, BOTH, [event]);
    expect(states()).toEqual([]);
  });

  it('away after its node was back has kept running', () => {
    read(70, BOTH, [absence('corosync_stopped')]);
    const events = endAbsence();
    site.move(100, 'pve2', { startedAt: site.now + 20 });
    read(40, BOTH, events);
    expect(states()).toEqual(['100 kept_running', '101 kept_running']);
  });

  it('to a node that has crashed before is not among its guests', () => {
    const event = absence('crashed', 20);
    site.guest(102, SHARED, { startedAt: site.now + 120 });
    for (const id of [100, 101]) site.move(id, 'pve1', { startedAt: site.now + 100 });
    read(200, BOTH, [event]);
    expect(states()).toEqual(['100 restarted', '101 restarted']);
  });

  it('is not down because the other node has not reported it yet', () => {
    site.move(100, 'pve2');
    site.nodes['pve2'] = { isMeasured: false };
    read(70, ['pve2'], [absence('shut_down')]);
    expect(states()).toEqual(['101 down']);
  });
});

it('a guest that HA has just taken from a crashed node counts, although the crash was noticed late', () => {
  site.move(100, 'pve2');
  site.nodes['pve2'] = { isMeasured: false };
  read(70, ['pve2'], [absence(null)]);
  expect(states()).toEqual(['100 down', '101 down']);
});

describe('a guest that was stopped or deleted before', () => {
  beforeEach(() => {
    site.guest(102, SHARED, { ha: null }).guest(103, SHARED);
    read(0, BOTH);
    site.move(100, 'pve1', STOPPED_BY_HA);
    site.move(101, 'pve1', { startedAt: null });
    site.move(102, 'pve2', { startedAt: null });
    site.remove(103);
  });

  it.each([null, 'corosync_stopped', 'cut_off'] as const)('is not down while its node is away: %s', (cause) => {
    read(70, ['pve2'], [absence(cause)]);
    expect(states()).toEqual([]);
  });

  it.each(['shut_down', 'corosync_stopped'] as const)('is not down after a short absence: %s', (cause) => {
    read(90, BOTH, [absence(cause, 3)]);
    expect(states()).toEqual([]);
  });

  it('is not down while its drained node reboots', () => {
    drained = ['pve1'];
    read(70, ['pve2'], [absence('shut_down')]);
    expect(states()).toEqual([]);
  });

  it('is down if a shutdown without a drain may have stopped it', () => {
    read(70, ['pve2'], [absence('shut_down')]);
    expect(states()).toEqual(['101 down']);
  });
});

describe('the guests of a node that was not read while it was away', () => {
  it('have restarted or are down if the whole cluster had stopped', () => {
    const event = absence('shut_down', 600);
    site.move(100, 'pve1', { startedAt: site.now + 700 });
    site.move(101, 'pve1', { startedAt: null });
    read(720, BOTH, [event, { ...event, kind: 'no_quorum', nodeName: null, cause: null }]);
    expect(states()).toEqual(['100 restarted', '101 down']);
  });

  it('include one that HA has started elsewhere meanwhile, or has failed to', () => {
    site.guest(101, SHARED);
    const event = absence('shut_down', 600);
    site.move(100, 'pve2', { startedAt: site.now + 130 });
    site.move(101, 'pve2', { startedAt: null, haState: 'error' });
    read(720, BOTH, [event]);
    expect(states()).toEqual(['100 restarted', '101 down']);
  });
});
