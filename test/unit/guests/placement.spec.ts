import { afterEach, describe, expect, it } from 'vitest';
import { protectionOf } from '../../../src/guests/rules/protection.ts';
import { MINUTE_MS, plus } from '../../../src/kernel/time.ts';
import { outcomesIn, Site } from './site.ts';

let site: Site;
afterEach(() => site[Symbol.dispose]());

/** Guests 100, 101, … on the nodes with these numbers. */
const cluster = (nodeCount: number, ...places: readonly number[]): Site => {
  site = new Site(Array.from({ length: nodeCount }, (_, index) => `pve${index + 1}`));
  places.forEach((place, index) => site.guest(100 + index, 'memory: 512', { node: `pve${place}` }));
  return site;
};
const outcome = (): string | undefined => outcomesIn(site.losing('pve1'))[100];

const onNodes = (nodes: string, more = '\tstrict 1', guests = 'vm:100') =>
  `node-affinity: on-${guests.replaceAll(/\D/g, '')}\n\tnodes ${nodes}\n\tresources ${guests}\n${more}\n\n`;
const related = (affinity: string, ...ids: readonly number[]) =>
  `resource-affinity: ${affinity}-${ids.join('-')}\n\taffinity ${affinity}\n\tresources ${ids.map((id) => `vm:${id}`).join()}\n\n`;

describe('the rules of HA, for guest 100 on the first node', () => {
  it.each([
    ['strict', 2, [1], onNodes('pve1'), 'stays_down restricted_to_node'],
    ['strict, with priorities', 2, [1], onNodes('pve1:2,pve2:1'), 'restarts'],
    ['not strict', 2, [1], onNodes('pve1', '\tstrict 0'), 'restarts'],
    ['disabled', 2, [1], onNodes('pve1', '\tstrict 1\n\tdisable'), 'restarts'],
    ['about another guest', 2, [1, 1], onNodes('pve1', '\tstrict 1', 'vm:101'), 'restarts'],
    ['with a key of a later version', 2, [1], onNodes('pve2', '\tavoid 1'), 'unknown ha_unknown'],
    ['reversed', 2, [1], onNodes('pve2', '\tstrict 1\n\taffinity negative'), 'stays_down restricted_to_node'],
    ['apart', 2, [1, 2], related('negative', 100, 101), 'stays_down kept_apart'],
    ['apart, with a free node', 3, [1, 2], related('negative', 100, 101), 'restarts'],
    ['apart from more than fit', 2, [1, 2, 2], related('negative', 100, 101, 102), 'unknown ha_unknown'],
    [
      'contradictory for another guest',
      2,
      [1, 1],
      onNodes('pve1', '\tstrict 1', 'vm:100,vm:101') + onNodes('pve2', '', 'vm:101'),
      'unknown ha_unknown',
    ],
    [
      'apart, but on one node',
      2,
      [1, 2],
      related('negative', 100, 101) + onNodes('pve2', '', 'vm:100,vm:101'),
      'unknown ha_unknown',
    ],
    ['together', 2, [1, 1], related('positive', 100, 101), 'restarts'],
    [
      'together with a bound guest',
      2,
      [1, 1],
      related('positive', 100, 101) + onNodes('pve1', '\tstrict 1', 'vm:101'),
      'stays_down restricted_to_node',
    ],
    [
      'together, in a chain, with a rival',
      2,
      [1, 1, 1, 2],
      related('positive', 100, 101) + related('positive', 101, 102) + related('negative', 102, 103),
      'stays_down kept_apart',
    ],
    [
      'apart, and preferring the rival’s node',
      3,
      [1, 2],
      related('negative', 100, 101) + onNodes('pve1,pve2', ''),
      'stays_down kept_apart',
    ],
  ])('%s', (_, nodeCount, places, rules, expected) => {
    cluster(nodeCount, ...places).write('ha/rules.cfg', rules);
    expect(outcome()).toBe(expected);
  });

  it('ignore a rival that is stopped', () => {
    cluster(2, 1).guest(101, '', { node: 'pve2', ha: '\tstate stopped', haState: 'stopped', startedAt: null });
    site.write('ha/rules.cfg', related('negative', 100, 101));
    expect(outcome()).toBe('restarts');
  });

  it('leave open which of two rivals gets the last node', () => {
    cluster(3, 1, 2).write('ha/rules.cfg', related('negative', 100, 101));
    expect(outcomesIn(site.losing('pve1', 'pve2'))).toEqual({ 100: 'unknown ha_unknown', 101: 'unknown ha_unknown' });
  });

  it.each([
    ['\trestricted 1', 'stays_down restricted_to_node'],
    ['\trestricted 0\n\tnofailback 1', 'restarts'],
  ])('include the groups of version 8: %j', (lines, expected) => {
    cluster(2)
      .guest(100, '', { ha: '\tgroup first\n\tmax_restart 2' })
      .write('ha/groups.cfg', `group: first\n\tnodes pve1\n${lines}\n`);
    expect(outcome()).toBe(expected);
  });

  it('may choose the one of two nodes that has no replica', () => {
    cluster(3)
      .guest(100, 'scsi0: tank:vm-100-disk-0')
      .replicated(100, { last_sync: site.now - 60 });
    expect(outcome()).toBe('unknown target_decides local_disk');
    site.write('ha/rules.cfg', onNodes('pve1,pve2'));
    expect(outcome()).toBe('restarts_from_copy');
  });
});

describe('the state of HA', () => {
  it.each([
    ['error', 'stays_down ha_error'],
    ['recovery', 'stays_down ha_error'],
    ['freeze', 'stays_down ha_frozen'],
    ['migrate', 'restarts'],
    ['hibernating', 'unknown ha_unknown'],
  ])('for the guest is %s: %s', (haState, expected) => {
    cluster(2).guest(100, '', { haState, startedAt: null });
    expect(outcome()).toBe(expected);
  });

  it.each([
    [{ disarm: { mode: 'freeze', state: 'disarmed' } }, 'stays_down ha_disarmed'],
    [{ timestamp: 1_700_000_000 }, 'stays_down ha_not_running'],
    [{ node_status: { pve1: 'online', pve2: 'maintenance' } }, 'stays_down node_in_maintenance'],
  ])('for the cluster is %j: %s', (manager, expected) => {
    cluster(2, 1).manager = manager;
    expect(outcome()).toBe(expected);
  });

  it('needs both managers on the survivor', () => {
    cluster(2, 1).nodes['pve2'] = { lrmAge: 3_600 };
    expect(outcome()).toBe('stays_down ha_not_running');
    site.nodes['pve2'] = {};
    site.writeOn('pve1', '/run/pve-ha-crm.pid', '812\n').writeOn('pve1', '/proc/812');
    expect(outcome()).toBe('stays_down ha_not_running');
  });
});

describe('a guest that would start (invariant 45)', () => {
  const after = (quorate: string[] | null, minutes = 0) =>
    protectionOf(site.read(), [{ down: ['pve1'], quorate }], [], plus(site.at, minutes * MINUTE_MS));

  it('stays down without quorum, and so do those of a survivor that HA resets', () => {
    cluster(2, 1, 2).guest(102, '', { node: 'pve2', ha: null });
    expect(Object.values(outcomesIn(after([])))).toEqual(Array.from({ length: 3 }, () => 'stays_down no_quorum'));
    site.remove(101);
    expect(outcomesIn(after([]))).toEqual({ 100: 'stays_down no_quorum' });
  });

  it('is unknown if the quorum is, or if the evidence is older than 15 minutes', () => {
    cluster(2, 1).guest(101, 'cores: 64');
    expect(outcomesIn(after(null))).toEqual({ 100: 'unknown quorum_unknown', 101: 'stays_down too_few_processors' });
    expect([15, 16].map((minutes) => outcomesIn(after(['pve2'], minutes))[100])).toEqual([
      'restarts',
      'unknown evidence_outdated',
    ]);
  });
});
