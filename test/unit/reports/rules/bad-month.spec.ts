import { describe, expect, it } from 'vitest';
import { HOUR_MS, MINUTE_MS, plus } from '../../../../src/kernel/time.ts';
import { bakery, down, lasting, MONTHS, noVote, on, recovered, summaryOf, type Month } from './months.ts';

const read = (month: Month) => {
  const { brief } = summaryOf(month);
  const [happened = [], , tasks = [], about = []] =
    brief?.paragraphs.map(({ lines }) => lines.map((line) => line.replaceAll('\u00a0', ' '))) ?? [];
  return { tone: brief?.tone, headline: brief?.headline.replaceAll('\u00a0', ' '), happened, tasks, about };
};

describe('the summary says who failed', () => {
  const [absence, stop] = [down('pve-2', 'crashed', on(4, 8), HOUR_MS), lasting('no_quorum', on(4, 8.5), MINUTE_MS)];

  it('names the arbiter beside the server, if both stopped the cluster', () => {
    expect(read(bakery([absence, noVote(stop.from, MINUTE_MS, 'arbiter_failed'), stop])).happened).toEqual([
      expect.stringContaining('pve-2 failed. Our arbiter failed. The cluster stopped for 60 seconds.'),
    ]);
  });

  it('does not blame only the server if the reason for the missing vote is not known', () => {
    expect(read(bakery([absence, noVote(stop.from, MINUTE_MS), stop])).happened).toEqual([
      expect.stringMatching(/pve-2 failed\. The remaining server did not get the arbiter’s vote\./),
    ]);
  });

  it('tells a broken line from a failed arbiter', () => {
    const [line] = read(bakery([noVote(on(11, 14), 5 * MINUTE_MS, 'site_offline')])).happened;
    expect(line).toContain('Your site was offline.');
    expect(line).not.toContain('Our arbiter');
  });

  it('names the arbiter also among the interruptions that are only summed', () => {
    const events = Array.from({ length: 25 }, (_, day) => noVote(on(day + 1, 3), 12_000, 'arbiter_failed'));
    expect(read(bakery(events)).happened.at(-1)).toMatch(/our arbiter/i);
  });

  it('names the provider', () => {
    expect(read(MONTHS.worst).about[0]).toContain('Example IT provides this vote');
  });
});

describe('the summary says what is still wrong', () => {
  it('begins with the guests that are down, in the headline and in the tasks', () => {
    const { tone, headline, tasks } = read(MONTHS.worst);
    expect([tone, headline]).toEqual(['bad', expect.stringMatching(/^2 systems have not run since 27 November\./)]);
    expect(tasks).toEqual([
      'We need to fix the cause, and start “till” and “orders” again.',
      'We need to check the data of the systems that may have run on both servers.',
      'The disks of “recipes” need a current copy on the other server, or shared storage.',
    ]);
  });

  it('does not show the days since then as free of faults', () => {
    const { series = [], bars = [] } = summaryOf(MONTHS.worst).days ?? {};
    const labels = bars.map(({ values }) => series[values.findIndex(Boolean)]?.label);
    expect(labels.slice(25)).toEqual(['no fault', ...Array.from({ length: 4 }, () => 'serious fault')]);
  });

  it('does not say that a cluster ran well during a split brain', () => {
    const { tone, headline, happened } = read(bakery([lasting('split_brain', on(19, 1), 9_000)]));
    expect([tone, headline]).toEqual([
      'bad',
      expect.stringMatching(/^For a time, both servers may have run the same systems/),
    ]);
    expect(happened).toEqual([
      '19 Nov, 02:00: Servers worked without each other for 9 seconds, so both may have run the same systems.',
    ]);
  });
});

describe('how many guests ran again', () => {
  const crash = down('pve-2', 'crashed', on(27, 6), 5 * MINUTE_MS, true);
  const moved = recovered(100, { restartedAt: plus(crash.from, 2 * MINUTE_MS) });

  it('is counted', () => {
    const guests = [moved, recovered(101, { state: 'down', hasHaGivenUp: true })];
    expect(read(bakery([{ ...crash, guests }])).happened[0]).toContain('on another server: 1 of 2.');
  });

  it('is not said if HA may have moved one back before Umpire looked', () => {
    const guests = [recovered(100, { node: 'pve-2', restartedAt: plus(crash.from, 6 * MINUTE_MS) })];
    expect(read(bakery([{ ...crash, guests }])).happened[0]).not.toContain('ran again');
  });

  it('leaves out a guest that is not needed', () => {
    const guests = [moved, recovered(101, { state: 'down', hasHaGivenUp: true })];
    const month = bakery([{ ...crash, guests }]);
    const [shop] = MONTHS.worst.guests ?? [];
    const marked = { ...(shop ?? expect.fail()), notNeeded: [101] };
    expect(read({ ...month, guests: [marked] }).happened[0]).toContain('on another server: 1 of 1.');
  });
});
