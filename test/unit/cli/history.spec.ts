import { describe, expect, it } from 'vitest';
import { historyOf } from '../../../client/history.ts';
import type { ClusterEvent, Incident } from '../../../client/umpire.ts';

const minute = (number: number): string => new Date(number * 60_000).toISOString();

const event = (kind: ClusterEvent['kind'], from: number, to: number): ClusterEvent =>
  ({ kind, clusterId: 'c', customerId: 'k', from: minute(from), to: minute(to) }) as ClusterEvent;

const incident = (key: string, since: number, until: number, more: Partial<Incident> = {}): Incident =>
  ({
    key,
    clusterId: 'c',
    severity: 'error',
    since: minute(since),
    causeSince: minute(since),
    clearedAt: minute(until),
    ...more,
  }) as Incident;

const ofArbiter = (clusterId: string): Incident =>
  incident('arbiter:a', 10, 20, {
    clusterId: null,
    customerId: null,
    affected: { customers: 1, clusters: 1, first: [{ clusterId }] } as Incident['affected'],
  });

describe('the history', () => {
  it.each<[string, ClusterEvent[], Incident[], string[]]>([
    ['tells a crash once', [event('node_down', 10, 20)], [incident('cluster:c', 11, 20)], ['node_down cluster:c']],
    [
      'keeps an incident that no event is about',
      [event('node_down', 10, 20)],
      [incident('certificate:c', 11, 20), incident('access:c', 12, 20)],
      ['node_down -', '- certificate:c', '- access:c'],
    ],
    [
      'does not take the message about a dead node for one about the quorum',
      [event('node_down', 10, 20), event('no_quorum', 15, 16)],
      [incident('cluster:c', 10, 20)],
      ['node_down cluster:c', 'no_quorum -'],
    ],
    [
      'does not put a reboot into a warning that has been open for long',
      [event('node_down', 500, 503)],
      [incident('cluster:c', 10, 900, { severity: 'warning' })],
      ['- cluster:c', 'node_down -'],
    ],
    [
      'does not put a reboot into the crash that followed it',
      [event('node_down', 10, 12), event('node_down', 13, 16)],
      [incident('cluster:c', 13, 16)],
      ['node_down -', 'node_down cluster:c'],
    ],
    [
      'does not put an event into the incident of another cluster or arbiter',
      [event('no_vote', 9, 20)],
      [ofArbiter('other'), incident('cluster:other', 11, 20, { clusterId: 'other' })],
      ['no_vote -', '- arbiter:a', '- cluster:other'],
    ],
    [
      'has one row for a switch that restarts, although the vote was missing too',
      [event('no_quorum', 10, 12), event('no_vote', 10, 12.1)],
      [],
      ['no_quorum -'],
    ],
    [
      'keeps a missing vote that came before the stop',
      [event('no_vote', 5, 12), event('no_quorum', 10, 12)],
      [],
      ['no_vote -', 'no_quorum -'],
    ],
    ['knows the incident of its arbiter', [event('no_vote', 9, 20)], [ofArbiter('c')], ['no_vote arbiter:a']],
    [
      'has unchecked time only where no incident gives the reason',
      [event('unchecked', 10, 20), event('unchecked', 50, 60)],
      [incident('access:c', 10, 25)],
      ['- access:c', 'unchecked -'],
    ],
  ])('%s', (_, events, incidents, rows) => {
    const told = historyOf(events, incidents).map((row) => `${row.event?.kind ?? '-'} ${row.incident?.key ?? '-'}`);
    expect(told).toEqual(rows);
  });
});
