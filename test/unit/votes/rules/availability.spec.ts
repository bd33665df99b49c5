import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { MaintenanceWindow } from '../../../../src/inventory/maintenance/rules/window.ts';
import { AvailabilityTally, type PresenceTimes } from '../../../../src/votes/rules/availability.ts';
import { EVENT_KINDS, type ClusterEvent } from '../../../../src/votes/rules/events/event.ts';
import type { Presence, State } from '../../../../src/votes/rules/vote-state.ts';
import { Stretches, type PresenceChange } from '../../../../src/votes/rules/stretches.ts';
import { instant } from '../../../../src/kernel/time.ts';
import { availability, event } from './accounts.ts';

const STATE_OF: Readonly<Record<Presence, State>> = {
  present: 'ok',
  degraded: 'at-risk',
  absent: 'lost',
  unknown: 'unknown',
};

const change = (at: number, presence: Presence, state: State = STATE_OF[presence]): PresenceChange => ({
  id: `change at ${at}`,
  at: instant(at),
  presence,
  state,
});
const window = (from: number, to: number, createdAt: number): MaintenanceWindow => ({
  from: instant(from),
  to: instant(to),
  createdAt: instant(createdAt),
  stopsCluster: true,
});
const between = (from: number, to: number) => ({ from: instant(from), to: instant(to) });

type Question = Parameters<typeof availability>[0];

const asked = (question: Partial<Question> & Pick<Question, 'changes'>) =>
  availability({ period: between(0, 1000), evidenceUntil: instant(10_000), windows: [], ...question });

const total = (times: PresenceTimes): number => Object.values(times).reduce((sum, ms) => sum + ms, 0);

describe('the availability of a vote', () => {
  it('is unknown, never present, before the first reading', () => {
    expect(asked({ changes: [change(400, 'present')] }).times).toEqual({
      present: 600,
      degraded: 0,
      absent: 0,
      unknown: 400,
    });
    expect(asked({ changes: [] }).times).toMatchObject({ present: 0, unknown: 1000 });
  });

  it('continues from a change before the period', () => {
    expect(asked({ changes: [change(-500, 'present')] }).times).toMatchObject({ present: 1000 });
  });

  it('becomes unknown when the evidence expires, including while the service was down', () => {
    const changes = [change(0, 'present')];
    expect(asked({ changes, evidenceUntil: instant(300) }).times).toMatchObject({ present: 300, unknown: 700 });
    expect(asked({ changes, evidenceUntil: null }).times).toMatchObject({ present: 0, unknown: 1000 });
  });

  it('follows each change until the next', () => {
    const changes = [change(0, 'present'), change(100, 'degraded'), change(300, 'absent'), change(600, 'present')];
    expect(asked({ changes }).times).toEqual({ present: 500, degraded: 200, absent: 300, unknown: 0 });
  });
});

describe('an interruption', () => {
  const outage = [change(0, 'present'), change(100, 'degraded'), change(300, 'absent'), change(600, 'present')];

  it('spans consecutive faults, and reports the worst with its reasons', () => {
    expect(asked({ changes: outage }).interruptions).toEqual([
      {
        from: 100,
        to: 600,
        presence: 'absent',
        state: 'lost',
        changeId: 'change at 300',
        lengthMs: 500,
        maintenanceMs: 0,
        inMaintenance: false,
        stoppedMs: 0,
        uncheckedMs: 0,
        events: [],
      },
    ]);
  });

  it.each([
    ['degraded', 'at-risk'],
    ['absent', 'lost'],
  ] as const)('that was seen to be %s is not hidden by unknown time before or after that', (presence, state) => {
    const changes = [change(98, 'unknown'), change(100, presence), change(244, 'unknown'), change(246, 'present')];
    expect(asked({ changes }).interruptions).toMatchObject([
      { from: 98, to: 246, presence, state, changeId: 'change at 100' },
    ]);
  });

  it('keeps a start before the period, and has no end while it is ongoing', () => {
    const [interruption] = asked({ changes: outage, period: between(400, 500) }).interruptions;
    expect(interruption).toMatchObject({ from: 100, to: null, lengthMs: 100 });
  });

  it('reports only what lies within the period', () => {
    const [interruption] = asked({ changes: outage, period: between(100, 200) }).interruptions;
    expect(interruption).toMatchObject({ presence: 'degraded', state: 'at-risk', changeId: 'change at 100' });
  });

  it('begins when the evidence expires, with no change to give reasons', () => {
    const { interruptions } = asked({ changes: [change(0, 'present')], evidenceUntil: instant(300) });
    expect(interruptions).toMatchObject([{ from: 300, to: null, presence: 'unknown', changeId: null }]);
  });

  it('is always counted, but only the latest ones are listed', () => {
    const changes = Array.from({ length: 10 }, (_, index) =>
      change(index * 10, index % 2 === 0 ? 'absent' : 'present'),
    );
    const { interruptions, interruptionCount } = asked({ changes, mostInterruptions: 2 });
    expect([interruptions.map(({ from }) => from), interruptionCount]).toEqual([[60, 80], 5]);
  });

  it('does not include the time before the first reading', () => {
    expect(asked({ changes: [change(400, 'present')] }).interruptions).toEqual([]);
    expect(asked({ changes: [change(400, 'absent')] }).interruptions).toMatchObject([{ from: 400, lengthMs: 600 }]);
  });
});

describe('whether a cluster ran', () => {
  const fine = [change(0, 'present')];

  it('follows from its events: a node that is down does not stop it', () => {
    const events = [event('node_down', 100, 400), event('no_quorum', 200, 300), event('unchecked', 600, 650)];
    expect(asked({ changes: fine, events }).running).toEqual({ ran: 850, stopped: 100, unknown: 50 });
  });

  it('is unknown between the bounds of the start of a stop', () => {
    const events = [event('no_quorum', 100, 400, { fromLatest: instant(150) })];
    expect(asked({ changes: fine, events }).running).toEqual({ ran: 700, stopped: 250, unknown: 50 });
  });

  it('is unknown before the first check, after the evidence expired and while it was offboarded', () => {
    const offboarded = { ...change(300, 'unknown'), endsWatch: true };
    const changes = [change(100, 'present'), offboarded, change(500, 'present'), change(700, 'unknown')];
    expect(asked({ changes, evidenceUntil: instant(800) }).running).toEqual({ ran: 500, stopped: 0, unknown: 500 });
  });

  it('has no interruption while a job removes the vote, unless the cluster stops', () => {
    const changes = [change(0, 'present'), change(280, 'absent'), { ...change(300, 'unknown'), endsWatch: true }];
    const after = (events: ClusterEvent[]) => {
      const tally = new AvailabilityTally({ period: between(0, 1000), windows: [], mostInterruptions: 9 });
      const stretches = new Stretches(events, (stretch) => tally.add(stretch), [between(250, 320)]);
      for (const one of changes) stretches.add(one);
      stretches.end(null);
      return tally.total();
    };
    expect(after([event('no_vote', 270, 300)])).toMatchObject({ interruptions: [], withoutVote: [between(270, 1000)] });
    expect(after([event('no_quorum', 280, 300)])).toMatchObject({
      interruptions: [{ from: 280, to: 300, stoppedMs: 20 }],
      withoutVote: [between(300, 1000)],
    });
  });

  it('is not called stopped after the evidence of a stop expired', () => {
    const history = { changes: [change(0, 'absent')], events: [event('no_quorum', 0, null)] };
    expect(asked({ ...history, evidenceUntil: instant(100) }).running).toEqual({ ran: 0, stopped: 100, unknown: 900 });
  });

  it.each([
    ['has missed', fine],
    ['hides, because it was capped', [...fine, change(200, 'unknown'), change(300, 'present')]],
  ])('shows a stop that the vote history %s', (_, changes) => {
    const events = [event('no_quorum', 200, 300)];
    expect(asked({ changes, events })).toMatchObject({
      times: { present: 900, absent: 100 },
      interruptions: [{ from: 200, to: 300, presence: 'absent', state: 'lost', stoppedMs: 100, events }],
    });
  });
});

describe('maintenance', () => {
  const outage = [change(0, 'present'), change(100, 'absent'), change(600, 'present')];

  it('counts if it was created before the outage began', () => {
    const { inMaintenance, interruptions } = asked({ changes: outage, windows: [window(50, 700, 100)] });
    expect(inMaintenance).toEqual({ present: 0, degraded: 0, absent: 500, unknown: 0 });
    expect(interruptions).toMatchObject([{ maintenanceMs: 500, inMaintenance: true }]);
  });

  it('does not count if it was created afterwards, however far it is backdated', () => {
    const { inMaintenance, interruptions } = asked({ changes: outage, windows: [window(50, 700, 101)] });
    expect(total(inMaintenance)).toBe(0);
    expect(interruptions).toMatchObject([{ inMaintenance: false }]);
  });

  it('excuses a lost quorum only if it says that the whole cluster stops', () => {
    const changes = [
      change(0, 'present'),
      change(100, 'absent', 'at-risk'),
      change(300, 'absent'),
      change(600, 'present'),
    ];
    const { inMaintenance, interruptions } = asked({
      changes,
      windows: [{ ...window(50, 700, 0), stopsCluster: false }],
    });
    expect(inMaintenance.absent).toBe(200);
    expect(interruptions).toMatchObject([{ maintenanceMs: 200, inMaintenance: false }]);
  });

  it('excuses no more than it covers', () => {
    const { inMaintenance, interruptions } = asked({ changes: outage, windows: [window(50, 200, 0)] });
    expect(inMaintenance.absent).toBe(100);
    expect(interruptions).toMatchObject([{ maintenanceMs: 100, inMaintenance: false }]);
  });

  it('planned while the vote was degraded counts for its absence, and not for the degradation', () => {
    const changes = [change(0, 'present'), change(100, 'degraded'), change(300, 'absent'), change(600, 'present')];
    expect(asked({ changes, windows: [window(0, 1000, 200)] }).inMaintenance).toMatchObject({
      degraded: 0,
      absent: 300,
    });
  });

  it('planned during an outage does not count, even if the vote was unknown or degraded in between', () => {
    const changes = [
      change(0, 'present'),
      change(100, 'absent'),
      change(200, 'unknown'),
      change(300, 'absent'),
      change(400, 'degraded'),
      change(500, 'present'),
    ];
    expect(total(asked({ changes, windows: [window(0, 1000, 150)] }).inMaintenance)).toBe(0);
  });
});

describe('any history', () => {
  const presence = fc.constantFrom<Presence>('present', 'degraded', 'absent', 'unknown');
  const moment = fc.integer({ min: -200, max: 1200 });
  const histories = fc.record({
    changes: fc
      .array(fc.tuple(moment, presence), { maxLength: 20 })
      .map((pairs) => pairs.toSorted(([a], [b]) => a - b).map(([at, what]) => change(at, what))),
    evidenceUntil: fc.option(moment.map(instant)),
    events: fc.array(
      fc.tuple(fc.constantFrom(...EVENT_KINDS), moment, moment, moment).map(([kind, ...times]) => {
        const [from = 0, latest = 0, to = 0] = times.toSorted((a, b) => a - b);
        return event(kind, from, to, { fromLatest: latest % 2 === 0 ? instant(latest) : null });
      }),
      { maxLength: 4 },
    ),
    windows: fc.array(
      fc.tuple(moment, moment, moment).map(([a, b, made]) => window(a, b, made)),
      { maxLength: 5 },
    ),
  });
  const periods = fc.tuple(moment, moment).map(([a, b]) => between(Math.min(a, b), Math.max(a, b)));

  it('accounts for every millisecond of the period once', async () => {
    await fc.assert(
      fc.property(histories, periods, (history, period) => {
        const { times, running } = availability({ ...history, period });
        expect(total(times)).toBe(period.to - period.from);
        expect(running.ran + running.stopped + running.unknown).toBe(period.to - period.from);
      }),
    );
  });

  it('split anywhere adds up to the whole, maintenance too', async () => {
    await fc.assert(
      fc.property(histories, periods, fc.double({ min: 0, max: 1, noNaN: true }), (history, period, where) => {
        const cut = Math.round(period.from + where * (period.to - period.from));
        const whole = availability({ ...history, period });
        const parts = [between(period.from, cut), between(cut, period.to)].map((part) =>
          availability({ ...history, period: part }),
        );
        for (const key of ['times', 'inMaintenance'] as const) {
          for (const what of ['present', 'degraded', 'absent', 'unknown'] as const) {
            const sum = parts.reduce((ms, part) => ms + part[key][what], 0);
            expect(sum, `${key} ${what}`).toBe(whole[key][what]);
          }
        }
      }),
    );
  });

  it('is present only if a change recorded that and fresh views backed it (invariant 21)', async () => {
    await fc.assert(
      fc.property(histories, periods, (history, period) => {
        const { changes, evidenceUntil, events } = history;
        const backed = Array.from({ length: period.to - period.from }, (_, index) => period.from + index).filter(
          (at) => {
            if (events.some(({ from, to }) => from <= at && at < (to ?? Infinity))) return false;
            const last = changes.findLast((one) => one.at <= at);
            const isNewest = last === changes.at(-1);
            return last?.presence === 'present' && (!isNewest || (evidenceUntil !== null && at < evidenceUntil));
          },
        );
        expect(availability({ ...history, period }).times.present).toBe(backed.length);
      }),
    );
  });

  it('has each event in exactly one interruption, which together hold all the time in which the cluster had stopped', async () => {
    await fc.assert(
      fc.property(histories, ({ changes, events }) => {
        const watched = { changes: [change(-300, 'present'), ...changes], events, period: between(-200, 1200) };
        const { interruptions, running } = asked(watched);
        for (const one of events.filter(({ from, to }) => from !== to))
          expect(interruptions.filter((interruption) => interruption.events.includes(one))).toHaveLength(1);
        expect(interruptions.reduce((ms, one) => ms + one.stoppedMs, 0)).toBe(running.stopped);
        expect(interruptions.reduce((ms, one) => ms + one.uncheckedMs, 0)).toBe(running.unknown);
      }),
    );
  });

  it('counts maintenance only for time in which the vote was not present', async () => {
    await fc.assert(
      fc.property(histories, periods, (history, period) => {
        const { times, inMaintenance, interruptions } = availability({ ...history, period });
        expect(inMaintenance.present).toBe(0);
        for (const what of ['degraded', 'absent', 'unknown'] as const)
          expect(inMaintenance[what]).toBeLessThanOrEqual(times[what]);
        expect(interruptions.reduce((ms, one) => ms + one.maintenanceMs, 0)).toBe(total(inMaintenance));
      }),
    );
  });

  it('has disjoint, ordered interruptions that add up to the time without presence since the first reading', async () => {
    await fc.assert(
      fc.property(histories, periods, (history, period) => {
        const { times, interruptions } = availability({ ...history, period });
        const [first] = history.changes;
        const before = Math.max(0, Math.min(period.to, first?.at ?? period.to) - period.from);
        const away = times.degraded + times.absent + times.unknown - before;
        expect(interruptions.reduce((ms, one) => ms + one.lengthMs, 0)).toBe(away);
        interruptions.slice(1).forEach((one, index) => {
          expect(interruptions[index]?.to ?? Infinity).toBeLessThanOrEqual(one.from);
        });
      }),
    );
  });
});
