import { describe, expect, it } from 'vitest';
import { DAY_MS, HOUR_MS, MINUTE_MS, plus, SECOND_MS } from '../../../../src/kernel/time.ts';
import { inZone, writtenLength } from '../../../../src/reports/rules/formats.ts';
import type { ReportLanguage } from '../../../../src/reports/rules/report-kind.ts';
import { Worst } from '../../../../src/reports/rules/worst.ts';
import { event } from '../../votes/rules/accounts.ts';
import {
  bakery,
  down,
  lasting,
  MONTHS,
  nightlyBreaks,
  on,
  powerCut,
  summaries,
  summaryOf,
  type Month,
} from './months.ts';
import { NOVEMBER, pastOf } from './past.ts';

const plain = (text = ''): string => text.replaceAll('\u00a0', ' ');

const read = (month: Month, language: ReportLanguage = 'en') => {
  const { brief, summary, days, caveat } = summaryOf(month, language);
  const [happened = [], vote = []] = brief?.paragraphs.map(({ lines }) => lines.map(plain)) ?? [];
  const tones = days?.bars.map(({ values }) => days.series[values.findIndex(Boolean)]?.tone) ?? [];
  return {
    tone: brief?.tone,
    headline: plain(brief?.headline),
    shown: brief?.figures.map(({ label, text }) => plain(`${label}: ${text}`)),
    figures: Object.fromEntries(summary.map(({ key, value }) => [key, value])),
    days: Object.fromEntries(tones.flatMap((tone, index) => (tone === 'good' ? [] : [[index + 1, tone]]))),
    happened,
    vote,
    caveat,
  };
};

const FAILURE = down('pve-2', 'crashed', on(3, 13), 2 * HOUR_MS, true);
const PLANNED = { windows: [{ from: on(14, 19), to: on(14, 22), createdAt: on(10, 0), stopsCluster: true }] };

describe('whether the cluster ran', () => {
  it('is the first figure, and a failed server takes nothing from it', () => {
    expect(read(bakery([FAILURE]))).toMatchObject({
      tone: 'good',
      headline: expect.stringMatching(/^Your cluster ran without stopping\./),
      shown: [
        'Known to have run: 100%',
        'Vote fully in place: 99.7%',
        'Stopped: 0 sec',
        'Not known: 0 sec',
        'Interruptions: 1',
      ],
    });
  });

  it('is in the headline after a stop, even if all is well today', () => {
    expect(read(bakery([lasting('no_quorum', on(9, 1), 68 * SECOND_MS)]))).toMatchObject({
      tone: 'bad',
      headline: 'Your cluster stopped for 68 seconds. Today, your systems would survive the failure of a server.',
      days: { 9: 'bad' },
    });
    expect(read(MONTHS.twenty).headline).toMatch(
      /^1 of 20 clusters stopped, for between 38 minutes and 40 minutes in all\./,
    );
  });

  it('does not make light of a stop of which only the last second is certain', () => {
    const stop = lasting('no_quorum', on(9, 1), 188_000, { fromLatest: plus(on(9, 1), 187_000) });
    expect(read(bakery([stop])).headline).toMatch(/^Your cluster stopped for between 1 second and 3 minutes 8 seconds/);
  });

  it('shows unknown time neither as fine nor as a stop', () => {
    expect(read(bakery([lasting('unchecked', on(5, 0), 3 * DAY_MS)]))).toMatchObject({
      tone: 'nothing',
      headline: expect.stringMatching(/^We saw no stop, but could not check for 3 days\./),
      figures: { ranShare: 0.9, stopped: 0, unchecked: 3 * DAY_MS, interruptions: 1 },
      happened: ['5 Nov, 01:00: For 3 days, we do not know whether the cluster ran.'],
      vote: ['We recorded no case in which it kept a cluster running.'],
    });
  });

  it('does not call a stop announced if only other work was', () => {
    const windows = PLANNED.windows.map((window) => ({ ...window, stopsCluster: false }));
    const { headline, shown } = read(bakery([lasting('no_quorum', on(14, 20), 72 * MINUTE_MS)], { windows }));
    expect(headline).not.toContain('announced');
    expect(shown).toContain('Vote fully in place: 99.8%');
  });

  it('counts a stop in announced maintenance, which is not held against the protection', () => {
    expect(read(bakery([lasting('no_quorum', on(14, 20), 72 * MINUTE_MS)], PLANNED))).toMatchObject({
      tone: 'middling',
      headline: expect.stringMatching(/^Your cluster stopped for 1 hour 12 minutes\. This was announced maintenance\./),
      shown: expect.arrayContaining(['Known to have run: 99.8%', 'Vote fully in place: 100%']),
    });
  });

  it.each(['en', 'de', 'fr'] as const)('names the percentage that maintenance does not lower, in %s', (language) => {
    const { brief } = summaryOf(bakery([lasting('no_quorum', on(14, 20), 72 * MINUTE_MS)], PLANNED), language);
    const whole = brief?.figures.find(({ text }) => text.startsWith('100'));
    expect(brief?.paragraphs.at(-1)?.lines.at(-1)).toContain(whole?.label);
  });
});

describe('what happened', () => {
  it('tells a power cut as one story, with the bounds of its start', () => {
    expect(read(bakery(powerCut(on(18, 16)))).happened).toEqual([
      '18 Nov, between 17:00 and 17:02: pve-1 and pve-2 lost power or crashed. The cluster stopped for between 38 minutes and 40 minutes. It ran without full protection for another 3 minutes. For 2 minutes, we do not know whether the cluster ran.',
    ]);
  });

  it('keeps a dead node whose return was not seen at once', () => {
    const events = [
      down('pve-2', 'crashed', on(3, 13), 144_000),
      lasting('unchecked', plus(on(3, 13), 144_000), 2_000),
    ];
    expect(read(bakery(events)).happened).toEqual([
      '3 Nov, 14:00: pve-2 failed for 2 minutes 24 seconds. For 2 seconds, we do not know whether the cluster ran.',
    ]);
  });

  it('dates a stop that came days after the fault that began the interruption', () => {
    const events = [lasting('no_vote', on(3, 0), 3 * DAY_MS), lasting('no_quorum', on(5, 9), HOUR_MS)];
    expect(read(bakery(events)).happened[0]).toContain(
      'vote was missing on at least one server for 3 days. The cluster stopped on 5 November for 1 hour.',
    );
  });

  it('names a server once as the reason for a stop', () => {
    const later = plus(on(5, 9), 6_000);
    const events = [
      down('pve-2', null, on(5, 9), 6_000),
      down('pve-2', 'cut_off', later, 54_000),
      lasting('no_quorum', later, 54_000),
    ];
    expect(read(bakery(events)).happened).toEqual([
      '5 Nov, 10:00: pve-2 was cut off from the cluster. The cluster stopped for 54 seconds.',
    ]);
  });

  it('does not blame the vote for a stop that took the vote away', () => {
    const events = [lasting('no_vote', on(5, 9), MINUTE_MS), lasting('no_quorum', on(5, 9), MINUTE_MS)];
    expect(read(bakery(events)).happened).toEqual(['5 Nov, 10:00: The cluster stopped for 60 seconds.']);
  });

  it('has an interruption without an event too, and counts only what lies in the period', () => {
    const changes = [
      { id: 'a', at: plus(NOVEMBER, -HOUR_MS * 3), presence: 'degraded', state: 'at-risk' },
      { id: 'b', at: on(1, 2), presence: 'present', state: 'ok' },
    ] as const;
    expect(read(bakery([], { changes })).happened).toEqual([
      '31 Oct, 22:00: A fault weakened the protection for 2 hours. The cluster kept running. Only the part in this period is counted.',
    ]);
  });

  it('sums what does not fit by kind', () => {
    expect(read(bakery([FAILURE, ...nightlyBreaks()]))).toMatchObject({
      happened: [
        expect.stringContaining('pve-2 failed'),
        '30 more: The arbiter’s vote was missing on at least one server, for 6 minutes in all. The cluster kept running.',
      ],
      figures: { interruptions: 31 },
    });
  });

  it.each(Object.entries(MONTHS))('adds up to the figures of the %s month, and lists stops first', (_, month) => {
    const { past, stories } = pastOf(month.clusters, 'UTC');
    const told = [
      ...stories.notable().map((story) => ({ ...story, count: 1 })),
      ...stories.rest(stories.notable()).map(([, total]) => total),
    ];
    const sum = (key: keyof (typeof told)[number]): number => told.reduce((all, one) => all + one[key], 0);
    const { figures } = read(month);
    const monthMs = past.clusters.length * 30 * DAY_MS;
    expect(figures).toMatchObject({
      interruptions: sum('count'),
      stopped: sum('stoppedMs'),
      unchecked: sum('uncheckedMs'),
    });
    expect(figures['shareOutsideMaintenance']).toBe((monthMs - sum('lengthMs')) / (monthMs - sum('maintenanceMs')));
    if (stories.rest(stories.notable()).some(([kind]) => kind === 'stopped'))
      expect(stories.notable().every(({ stoppedMs }) => stoppedMs > 0)).toBe(true);
  });

  it('lists fewer if they need many words, and sums the others', () => {
    const { happened, figures } = read(MONTHS.crowded);
    const counts = happened.map((line) => Number(/^(\d+) more/.exec(line)?.[1] ?? 1));
    expect(counts).toEqual([1, 1, 10, 12, 12, 12, 12]);
    expect(figures['interruptions']).toBe(60);
  });

  it('gives dates in the reader’s time zone, in the text and in the row of days', () => {
    const late = bakery([down('pve-2', 'crashed', on(3, 23.5), 10 * MINUTE_MS, true)]);
    expect(read(late)).toMatchObject({ happened: [expect.stringMatching(/^4 Nov, 00:30/)], days: { 4: 'middling' } });
    expect(read({ ...late, frame: { timeZone: 'America/St_Johns' } })).toMatchObject({
      happened: [expect.stringMatching(/^3 Nov, 20:00/)],
      days: { 3: 'middling' },
    });
    expect(inZone(plus(NOVEMBER, -30 * DAY_MS), 'Europe/Berlin') - plus(NOVEMBER, -30 * DAY_MS)).toBe(2 * HOUR_MS);
  });
});

describe('what the vote did', () => {
  it.each([
    ['en', 'The arbiter’s vote kept a cluster running once while a server was down.'],
    ['de', 'Die Stimme des Arbiters hielt einmal einen Cluster am Laufen, während ein Server fehlte.'],
    ['fr', 'La voix de l’arbitre a maintenu un cluster en marche une fois pendant l’absence d’un serveur.'],
  ] as const)('is said in %s', (language, sentence) => {
    expect(read(bakery([FAILURE]), language).vote).toEqual([sentence]);
  });

  it('is not claimed where the cluster would have run without it', () => {
    expect(read(bakery([{ ...FAILURE, savedByVote: false }])).vote.join()).toMatch(/^We recorded no case/);
  });

  it.each(['shut_down', 'corosync_stopped', 'cut_off', null] as const)(
    'does not call the cause %s a failure',
    (cause) => {
      const { happened, vote } = read(bakery([{ ...FAILURE, cause }]));
      expect(vote.join()).toContain('vote kept a cluster running');
      expect([...happened, ...vote].join()).not.toContain('fail');
    },
  );
});

describe('every summary', () => {
  it.each(summaries())('of the $name month in $language has no jargon and no frameworks', ({ summary }) => {
    expect(JSON.stringify(summary.brief)).not.toMatch(
      /quor|corosync|qnetd|qdevice|\bnode|Knoten|nœud|undefined|\bNaN/i,
    );
    expect(summary.tables.map(({ key }) => key)).toEqual(['events']);
  });

  it('says that the figures may change only while a site has not answered', () => {
    expect(read(bakery([event('unchecked', on(30, 19), null)])).caveat).toMatch(/bakery .*may still change/);
    expect(read(bakery([lasting('unchecked', on(30, 19), HOUR_MS)])).caveat).toBeUndefined();
  });

  it('writes lengths with two units', () => {
    const lengths = [1, 119_000, 146_000, HOUR_MS - 100, 2 * HOUR_MS - 1_000, 50 * HOUR_MS];
    expect(lengths.map((ms) => writtenLength(ms, 'en'))).toEqual([
      '1 second',
      '119 seconds',
      '2 minutes 26 seconds',
      '60 minutes',
      '2 hours',
      '2 days 2 hours',
    ]);
  });

  it('holds only a few of very many', () => {
    const worst = new Worst<number>(3, (item) => item % 1_000);
    for (let item = 0; item < 100_000; item += 1) worst.add(item);
    expect([worst.items(), worst.count]).toEqual([[999, 1_999, 2_999], 100_000]);
    expect(JSON.stringify(worst).length).toBeLessThan(100);
  });
});
