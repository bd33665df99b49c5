import { randomUUID } from 'node:crypto';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { KEYS, type Assessment, type Cause, type CauseCode } from '../../../src/diagnosis/rules/cause.ts';
import type { MemberAlert } from '../../../src/incidents/rules/alert-cause.ts';
import { planRound } from '../../../src/incidents/rules/plan-round.ts';
import type { IncidentState } from '../../../src/incidents/rules/incident-state.ts';
import type { Sighting } from '../../../src/incidents/rules/sighting.ts';
import { instant, SECOND_MS } from '../../../src/kernel/time.ts';

const OWNER = { customerId: 'bakery', clusterId: 'duo', arbiterId: 'north' };

const QUIET_FLEET = {
  uptimeMs: Infinity,
  subjects: new Map(),
  otherSightings: [],
  windows: [],
  isFallingSilent: false,
  mayBeCutOff: false,
  setRulesOf: () => [],
};

const cause = (code: CauseCode, key: string, host: string): Cause => ({
  code,
  key,
  culprits: [host],
  subject: 'duo',
  isAboutArbiter: key === KEYS.arbiter('north'),
  action: null,
});

/** Each with its grace period in seconds. */
const FAULTS: readonly (readonly [Cause, number])[] = [
  [cause('node_down', KEYS.cluster('duo'), 'one'), 30],
  [cause('device_stopped', KEYS.cluster('duo'), 'two'), 145],
  [cause('qnetd_stopped', KEYS.arbiter('north'), 'north'), 145],
  [cause('ssh_refused', KEYS.access('duo'), 'three'), 145],
];

/** One cluster with one alert, from round to round. */
class Rounds {
  readonly told: { second: number; codes: CauseCode[] }[] = [];
  readonly ended: { second: number; key: string }[] = [];
  second = 0;
  #open = new Map<string, IncidentState>();
  #sightings: readonly Sighting[] = [];
  #ids = 0;
  #alert = {
    rule: 'next_failure_fatal',
    severity: 'error',
    subjectId: 'duo',
    findings: [],
    ...OWNER,
  } as unknown as MemberAlert;
  #hasAlert = false;

  run(causes: readonly Cause[]): void {
    const now = instant(1e6 + this.second * SECOND_MS);
    const [first] = causes;
    if (first && !this.#hasAlert)
      this.#alert = { ...this.#alert, since: now, openedAt: now, lastingSince: now, clearedAt: null, incidentId: null };
    this.#hasAlert = first !== undefined;
    const assessment: Assessment | undefined = first && { key: first.key, causes, meaning: 'still_quorate' };
    const alerts = this.#hasAlert ? [this.#alert] : [];
    const { sightings, moves, outcomes } = planRound({
      ...QUIET_FLEET,
      now,
      open: this.#open,
      assessments: new Map(assessment && [['duo', assessment]]),
      watched: [{ id: 'duo', ...OWNER, changedAt: now, alerts, sightings: this.#sightings, setRules: [] }],
      newId: () => String((this.#ids += 1)),
    });
    for (const { incidentId } of moves.values()) this.#alert = { ...this.#alert, incidentId };
    this.#open = new Map(outcomes.filter(({ ending }) => !ending).map(({ incident }) => [incident.key, incident]));
    const closed = outcomes.filter(({ ending }) => ending).map(({ incident }) => incident);
    this.#sightings = sightings.filter(({ incidentId }) => !closed.some(({ id }) => id === incidentId));
    for (const { key } of closed) this.ended.push({ second: this.second, key });
    for (const { notice, incident } of outcomes)
      if (notice)
        this.told.push({ second: this.second, codes: incident.notified!.assessment.causes.map(({ code }) => code) });
  }
}

const STEP = 5;
const period = fc.record({ from: fc.nat(60), length: fc.integer({ min: 1, max: 80 }) });

/** @returns each fault with its seconds */
const play = (periods: readonly { from: number; length: number }[], rounds: Rounds) => {
  const faults = FAULTS.map(([one, grace], index) => {
    const { from, length } = periods[index]!;
    return { cause: one, grace, from: from * STEP, to: (from + length) * STEP };
  });
  for (; rounds.second < 1_000; rounds.second += STEP)
    rounds.run(
      faults.filter(({ from, to }) => from <= rounds.second && rounds.second < to).map((fault) => fault.cause),
    );
  return faults;
};

describe('four faults of one cluster, in any order (invariant 48)', () => {
  const forAny = (check: (faults: ReturnType<typeof play>, rounds: Rounds) => void) =>
    fc.assert(
      fc.property(fc.array(period, { minLength: 4, maxLength: 4 }), (periods) => {
        const rounds = new Rounds();
        check(play(periods, rounds), rounds);
      }),
    );

  it('are each reported when they have outlasted their grace period, and never before', async () => {
    await forAny((faults, { told }) => {
      for (const {
        cause: { code },
        grace,
        from,
        to,
      } of faults) {
        const second = told.find(({ codes }) => codes.includes(code))?.second ?? Infinity;
        const due = from + Math.max(grace + 10, 75);
        expect(second, code).toBeGreaterThanOrEqual(from + grace);
        if (to > due) expect(second, code).toBeLessThanOrEqual(due);
      }
    });
  });

  it('keep their incidents open once they are reported, and leave none open afterwards', async () => {
    await forAny((faults, { told, ended }) => {
      for (const {
        cause: { code, key },
        to,
      } of faults) {
        const toldAt = told.find(({ codes }) => codes.includes(code))?.second;
        if (toldAt !== undefined)
          expect(ended.find((one) => one.key === key && one.second >= toldAt)?.second, code).toBeGreaterThanOrEqual(to);
      }
    });
  });
});

it('reports a loss of quorum as critical, also if it has ended before the first round that sees it', () => {
  const [since, now] = [instant(1e6), instant(1e6 + 10 * SECOND_MS)];
  const alert = {
    rule: 'vote_lost',
    severity: 'critical',
    subjectId: 'duo',
    findings: [],
    since,
    openedAt: since,
    lastingSince: null,
    clearedAt: instant(since + 5 * SECOND_MS),
    incidentId: null,
    ...OWNER,
  } as unknown as MemberAlert;
  const causes = [cause('node_down', KEYS.cluster('duo'), 'one')];
  const { outcomes } = planRound({
    ...QUIET_FLEET,
    now,
    open: new Map(),
    assessments: new Map([['duo', { key: KEYS.quorum('duo'), causes, meaning: 'stopped' }]]),
    watched: [{ id: 'duo', ...OWNER, changedAt: now, alerts: [alert], sightings: [], setRules: [] }],
    newId: randomUUID,
  });
  expect(outcomes.map(({ notice, incident }) => [notice, incident.notified?.severity])).toEqual([['open', 'critical']]);
});
