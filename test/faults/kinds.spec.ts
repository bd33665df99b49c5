import { describe, expect, it } from 'vitest';
import { JOB_KINDS } from '../../src/changes/engine/records/job-requests.schema.ts';
import { KINDS, wayBetween, type Stage } from './kinds.ts';

const kindsBetween = (from: Stage, to: Stage) => wayBetween(from, to)?.map(({ kind }) => kind) ?? null;

describe('The kinds of the matrix', () => {
  // A lane has no second arbiter. The failover suite makes sync-standby fail. start-device has one step for each node, and no undo.
  // Only a reboot lock starts the last two, and no lane has guests. drain-node.spec.ts repeats and fails each of their steps.
  const WITHOUT_ROW: readonly string[] = ['sync-standby', 'start-device', 'drain-node', 'return-node'];

  it.each(JOB_KINDS.filter((kind) => !WITHOUT_ROW.includes(kind)))('have a row for the job kind %s', (kind) => {
    expect(KINDS.filter((row) => row.kind === kind)).toHaveLength(1);
  });

  it('are all known to the service', () => {
    expect(
      KINDS.map(({ kind, asks }) => asks ?? kind).filter((kind) => !JOB_KINDS.some((known) => known === kind)),
    ).toEqual([]);
  });

  it.each(KINDS)('can reach the starting stage of $kind from fresh hosts', ({ from, on }) => {
    expect(wayBetween(on === 'arbiter' ? 'fresh' : 'plain', from)).not.toBeNull();
  });

  it('request options that fit their target', () => {
    const reportTo = 'http://10.77.0.1:8751';
    const place = { reportTo, nextCaId: 'ca-2', customerId: 'customer-1' };
    const rows = KINDS.filter(({ damage }) => !damage);
    expect(Object.assign({}, ...rows.map(({ options }) => options(place)))).toEqual({
      reportTo,
      removePackages: true,
      nodeId: 1,
      now: true,
      caId: 'ca-2',
      customerId: 'customer-1',
      on: false,
      lift: true,
      sources: ['10.77.0.0/16'],
      to: 'shared',
    });
  });
});

describe('The path between two stages', () => {
  it('lists the jobs in order, and is empty for the same stage', () => {
    expect(kindsBetween('plain', 'reporting')).toEqual(['onboard', 'install-agent']);
    expect(kindsBetween('reporting', 'plain')).toEqual(['remove-agent', 'offboard']);
    expect(kindsBetween('onboarded', 'onboarded')).toEqual([]);
  });

  it('does not exist if no job leads back: an arbiter stays prepared', () => {
    expect(kindsBetween('prepared', 'fresh')).toBeNull();
  });
});
