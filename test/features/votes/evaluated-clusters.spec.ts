import { beforeEach, describe, expect, it } from 'vitest';
import type { ClusterWithNodes } from '../../../src/inventory/clusters/clusters.store.ts';
import type { ClusterViews } from '../../../src/votes/rules/views.ts';
import type { State, VoteState } from '../../../src/votes/rules/vote-state.ts';
import { error, type Finding } from '../../../src/kernel/finding.ts';
import { MINUTE_MS, SECOND_MS } from '../../../src/kernel/time.ts';
import { EvaluatedClusters } from '../../../src/votes/evaluate/evaluated-clusters.ts';
import { TestClock } from '../app.ts';

const HUNG = error('qdevice_hung', 'node');
const notConnected = (state: string): Finding =>
  error('device_not_connected', 'node', { state, host: 'arbiter', port: 5403 });

const clusterOf = (id: string, instanceId: string): ClusterWithNodes =>
  ({ id, instanceId, name: id, version: 1, device: null, nodes: [], dependencies: [] }) as unknown as ClusterWithNodes;

let clock: TestClock;
let judged: EvaluatedClusters;
/** What the next evaluations find. */
let findings: readonly Finding[];
let arbiter: Pick<VoteState['arbiter'], 'vote'>;
beforeEach(() => {
  findings = [];
  arbiter = { vote: 'ack' };
  clock = new TestClock();
  judged = new EvaluatedClusters(clock);
});

const found = (state: State, id = 'a', instanceId = 'one', sinceMsAgo?: number, readMsAgo = 0): void => {
  const at = clock.now();
  const evaluation = {
    cluster: clusterOf(id, instanceId),
    vote: { state, presence: state === 'at-risk' ? 'absent' : 'unknown', findings, arbiter } as VoteState,
    at,
    sources: [],
  };
  const since = sinceMsAgo === undefined ? undefined : ((at - sinceMsAgo) as typeof at);
  const views = { nodes: [{ at: at - readMsAgo }] } as unknown as ClusterViews;
  judged.note({ ...evaluation, views, freshUntil: null }, since);
};

const troubleOthers = (): void => {
  for (let index = 0; index < 400; index += 1) found('at-risk', `other ${index}`, 'two');
};

/** The seconds at which a check is granted if one is requested every second. */
const askedAt = (seconds: number): number[] =>
  Array.from({ length: seconds }, (_, second) => {
    const isAsked = judged.claimCheck('a');
    clock.advance(SECOND_MS);
    return isAsked ? [second] : [];
  }).flat();

describe('the nodes of an unhealthy cluster', () => {
  it('are checked right after a change, and then at intervals that triple, up to ten seconds', () => {
    found('ok');
    found('at-risk');
    expect(askedAt(60)).toEqual([0, 2, 6, 16, 26, 36, 46, 56]);
  });

  it('are checked at ever longer intervals while over 400 clusters are unhealthy', () => {
    troubleOthers();
    found('ok');
    found('at-risk');
    expect(askedAt(600)).toEqual([0, 2, 6, 18, 54, 162]);
  });

  it('are checked every ten seconds for as long as the arbiter gives no vote', () => {
    arbiter = { vote: 'unknown' };
    found('ok');
    found('lost');
    clock.advance(60 * MINUTE_MS);
    expect(askedAt(30)).toEqual([0, 10, 20]);
  });

  it('get no extra checks after twelve minutes without a change, when every grace period has ended', () => {
    found('ok');
    found('lost');
    clock.advance(11 * MINUTE_MS);
    expect(askedAt(60)).toEqual([0, 10, 20, 30, 40, 50]);
    expect(askedAt(60)).toEqual([]);
  });

  it('are checked again immediately after a later change', () => {
    found('ok');
    found('at-risk');
    askedAt(60);
    findings = [HUNG];
    found('at-risk');
    expect(askedAt(10)).toEqual([0, 2, 6]);
    found('lost');
    expect(askedAt(10)).toEqual([0, 2, 6]);
    found('at-risk');
    expect(askedAt(10)).toEqual([0, 2, 6]);
  });

  it.each([
    ['between two states', [notConnected('connecting'), notConnected('connect-failed')], [0, 2, 6, 18, 54, 162]],
    ['between two findings', [notConnected('connecting'), HUNG], [0, 2, 6, 18, 54, 162]],
  ])('are checked less and less often while a device alternates %s', (_, alternating, expected) => {
    troubleOthers();
    found('ok');
    const asked: number[] = [];
    const read = (): void => {
      findings = alternating.slice(asked.length % 2).slice(0, 1);
      found('at-risk');
    };
    read();
    for (let second = 0; second < 600; second += 1) {
      if (judged.claimCheck('a')) {
        asked.push(second);
        read();
      }
      clock.advance(SECOND_MS);
    }
    expect(asked).toEqual(expected);
  });

  it('take turns, forty clusters a second, when an arbiter outage affects the whole fleet', () => {
    const fleet = Array.from({ length: 100 }, (_, index) => `cluster ${index}`);
    for (const id of fleet) found('ok', id);
    for (const id of fleet) found('at-risk', id);
    const asked = Array.from({ length: 10 }, () => {
      // Neither another arbiter reading nor an agent's report gets more checks in the same second.
      const now = [...judged.claimChecksOf('one'), ...judged.claimChecksOf('one')];
      clock.advance(SECOND_MS);
      return now;
    });
    expect(asked.every((now) => now.length <= 40)).toBe(true);
    expect(new Set(asked.flat())).toEqual(new Set(fleet));
  });

  it('are checked once there is capacity, even if that takes more than twelve minutes', () => {
    const fleet = Array.from({ length: 50 }, (_, index) => `cluster ${index}`);
    for (const id of fleet) found('ok', id);
    for (const id of fleet) found('at-risk', id);
    const first = judged.claimChecksOf('one');
    clock.advance(13 * MINUTE_MS);
    const later = judged.claimChecksOf('one');
    expect([first.length, later.length]).toEqual([40, 10]);
    expect(new Set([...first, ...later])).toEqual(new Set(fleet));
    clock.advance(SECOND_MS);
    expect(judged.claimChecksOf('one')).toEqual([]);
  });

  it('that had to wait need no further arbiter reading: unknown ones go first, then those whose regular check is furthest away', () => {
    const fleet = Array.from({ length: 40 }, (_, index) => `cluster ${index}`);
    for (const id of fleet) found('at-risk', id);
    found('at-risk', 'read long ago', 'one', 0, 50 * SECOND_MS);
    found('at-risk', 'just read', 'one', 0, SECOND_MS);
    found('unknown', 'unknown', 'one', 0, 55 * SECOND_MS);
    found('at-risk', 'recovers');
    expect(judged.claimChecksOf('one')).toEqual(fleet);
    expect(judged.claimOverdueChecks()).toEqual([]);
    found('ok', 'recovers');
    clock.advance(SECOND_MS);
    expect(judged.claimOverdueChecks()).toEqual(['unknown', 'just read', 'read long ago']);
    clock.advance(MINUTE_MS);
    expect(judged.claimOverdueChecks()).toEqual([]);
  });

  it('need no arbiter reading for their checks while the arbiter is silent', () => {
    found('ok');
    found('unknown');
    expect(judged.claimOverdueChecks()).toEqual([]);
    judged.noteArbiterCheck('one', false);
    expect(judged.claimOverdueChecks()).toEqual(['a']);
    expect(judged.claimOverdueChecks()).toEqual([]);
    clock.advance(2 * SECOND_MS);
    expect(judged.claimOverdueChecks()).toEqual(['a']);
    judged.noteArbiterCheck('one', true);
    clock.advance(MINUTE_MS);
    expect(judged.claimOverdueChecks()).toEqual([]);
  });

  it('are checked at most every two seconds, however often the state changes', () => {
    found('ok');
    const asked = Array.from({ length: 100 }, (_, round) => {
      found(round % 2 === 0 ? 'at-risk' : 'lost');
      const isAsked = judged.claimCheck('a');
      clock.advance(100);
      return isAsked;
    });
    expect(asked.filter(Boolean)).toHaveLength(5);
  });

  it('get no extra check at service start if the fault is old', () => {
    found('at-risk', 'a', 'one', 15 * MINUTE_MS);
    expect(askedAt(60)).toEqual([]);
  });

  it('get no extra checks once the cluster is healthy or forgotten', () => {
    found('ok');
    found('at-risk');
    found('ok');
    expect(askedAt(10)).toEqual([]);
    found('at-risk');
    judged.forget('a');
    expect(askedAt(10)).toEqual([]);
    expect(judged.claimChecksOf('one')).toEqual([]);
  });

  it('are returned only for the requested instance', () => {
    for (const [id, instanceId] of [
      ['a', 'one'],
      ['b', 'one'],
      ['c', 'two'],
    ] as const) {
      found('ok', id, instanceId);
      found('at-risk', id, instanceId);
    }
    expect(judged.claimChecksOf('one')).toEqual(['a', 'b']);
    expect(judged.claimChecksOf('one')).toEqual([]);
    expect(judged.claimChecksOf('two')).toEqual(['c']);
  });
});

describe('the nodes of a cluster that has become healthy', () => {
  const recoverFrom = (code: 'nodes_on_two_qnetds' | 'qdevice_hung'): void => {
    findings = [{ ...HUNG, code }];
    found('lost');
    findings = [];
    found('ok');
    found('ok');
  };

  it('are checked once more after two votes, because only the arbiter may have shown the repair', () => {
    recoverFrom('nodes_on_two_qnetds');
    expect(judged.claimOverdueChecks()).toEqual(['a']);
    found('ok');
    expect([judged.claimOverdueChecks(), askedAt(60)]).toEqual([[], []]);
  });

  it('get no extra check after any other fault', () => {
    recoverFrom('qdevice_hung');
    expect([judged.claimOverdueChecks(), askedAt(60)]).toEqual([[], []]);
  });
});
