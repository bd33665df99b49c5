import { describe, expect, it } from 'vitest';
import type { InstanceSight } from '../../../src/votes/rules/instance-state.ts';
import { instant } from '../../../src/kernel/time.ts';
import { NewestView } from '../../../src/votes/store/newest-view.ts';
import { instanceSight } from '../../../src/votes/store/raw-reading.ts';
import { arbiterTools, type Condition } from '../../bench/readings/fleet.ts';
import { anyError } from '../../unit/any-finding.ts';

const ON_RECORD = { readingId: 'r1', digest: 'd1', firstAt: instant(1), lastAt: instant(1) };

/** A reading of an arbiter with three clusters. */
const said = (...conditions: readonly Condition[]): InstanceSight =>
  instanceSight({ tools: arbiterTools(conditions.map((condition, cluster) => ({ cluster, condition }))) });

const clustersOf = ({ reading }: InstanceSight) => (reading.kind === 'known' ? reading.value : expect.fail());

describe('the newest view of an arbiter', () => {
  it('matches the reading', () => {
    const sight = said('well', 'without-arbiter', 'well');
    expect(NewestView.ofArbiter(ON_RECORD, sight).sight).toEqual(sight);
  });

  it('reuses unchanged clusters and replaces changed ones', () => {
    const before = NewestView.ofArbiter(ON_RECORD, said('well', 'well', 'well')).sight;
    const now = said('well', 'without-arbiter', 'well');
    const { sight } = NewestView.ofArbiter(ON_RECORD, now, before);
    expect(sight).toEqual(now);
    const same = clustersOf(before).map((cluster) => clustersOf(sight).includes(cluster));
    expect(same).toEqual([true, false, true]);
  });

  it('drops the clusters as soon as the output is unreadable', () => {
    const before = NewestView.ofArbiter(ON_RECORD, said('well')).sight;
    const finding = anyError('ssh_unreachable', 'north', 'No.');
    const sight: InstanceSight = { reading: { kind: 'unknown', finding }, unreachable: finding };
    expect(NewestView.ofArbiter(ON_RECORD, sight, before).sight).toEqual(sight);
  });

  it('changes only its time when a later reading confirms it', () => {
    const view = NewestView.ofArbiter(ON_RECORD, said('well'));
    const again = view.confirmedAt(instant(2));
    expect(again.sight).toBe(view.sight);
    expect(again).toMatchObject({ readingId: 'r1', digest: 'd1', lastAt: 2 });
  });
});
