import { describe, expect, it } from 'vitest';
import type { ArbiterViewContent } from '../../../src/votes/rules/instance-state.ts';
import { instant } from '../../../src/kernel/time.ts';
import { NewestView } from '../../../src/votes/store/newest-views.ts';
import { parseArbiterReading } from '../../../src/votes/store/raw-reading.ts';
import { STOCK_PORT } from '../../fleet/arbiter.ts';
import { SimulatedCluster } from '../../fleet/cluster.ts';
import { SimulatedFleet } from '../../fleet/fleet.ts';
import { anyError } from '../../unit/any-finding.ts';

const ON_RECORD = { readingId: 'r1', digest: 'd1', firstAt: instant(1), lastAt: instant(1) };

/** A reading of an arbiter with three clusters. */
const said = (...conditions: readonly ('well' | 'without-arbiter')[]): ArbiterViewContent => {
  const fleet = new SimulatedFleet();
  const qnetd = fleet.addArbiter('127.250.0.1').qnetdOn(STOCK_PORT).prepare();
  for (const [at, condition] of conditions.entries())
    if (condition === 'well') new SimulatedCluster(fleet, `cluster-${at}`, `127.1.${at}.`).onboardAt(qnetd);
  return parseArbiterReading({ tools: qnetd.tools });
};

const clustersOf = ({ reading }: ArbiterViewContent) => (reading.kind === 'known' ? reading.value : expect.fail());

describe('the newest view of an arbiter', () => {
  it('matches the reading', () => {
    const content = said('well', 'without-arbiter', 'well');
    expect(NewestView.ofArbiter(ON_RECORD, content).content).toEqual(content);
  });

  it('reuses unchanged clusters and replaces changed ones', () => {
    const before = NewestView.ofArbiter(ON_RECORD, said('well', 'well', 'well')).content;
    const now = said('well', 'without-arbiter', 'well');
    const { content } = NewestView.ofArbiter(ON_RECORD, now, before);
    expect(content).toEqual(now);
    const same = clustersOf(before).map((cluster) => clustersOf(content).includes(cluster));
    expect(same).toEqual([true, false, true]);
  });

  it('drops the clusters as soon as the output is unreadable', () => {
    const before = NewestView.ofArbiter(ON_RECORD, said('well')).content;
    const finding = anyError('ssh_unreachable', 'north', 'No.');
    const content: ArbiterViewContent = { reading: { kind: 'unknown', finding }, unreachable: finding };
    expect(NewestView.ofArbiter(ON_RECORD, content, before).content).toEqual(content);
  });

  it('changes only its time when a later reading confirms it', () => {
    const view = NewestView.ofArbiter(ON_RECORD, said('well'));
    const again = view.confirmedAt(instant(2));
    expect(again.content).toBe(view.content);
    expect(again).toMatchObject({ readingId: 'r1', digest: 'd1', lastAt: 2 });
  });
});
