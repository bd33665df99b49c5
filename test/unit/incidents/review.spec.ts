import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { statusOfAll } from '../../../src/incidents/rules/cause-status.ts';
import { reviewIncident, type CauseStatus, type Reviewed } from '../../../src/incidents/rules/review.ts';
import { ALERT_SEVERITIES, type AlertSeverity } from '../../../src/alerts/rules/rule.ts';
import { CAUSE_CODES, type Assessment, type CauseCode } from '../../../src/diagnosis/rules/cause.ts';
import { diagnosisOf } from '../../../src/diagnosis/rules/diagnosis.ts';
import { instant, MINUTE_MS, plus, type Instant } from '../../../src/kernel/time.ts';

const assessed = (code: CauseCode, culprits = ['pve-2'], isAboutArbiter = false): Assessment => ({
  key: 'key',
  meaning: 'vote_missing',
  causes: [{ code, key: 'key', culprits, subject: culprits[0] ?? '', isAboutArbiter, action: null, detail: '5403' }],
});

const START = instant(0);
const NEW: Reviewed = {
  since: START,
  severity: 'error',
  assessment: assessed('node_down'),
  changedAt: START,
  clearedAt: null,
  notified: null,
  updateSentAt: null,
  mutedUntil: null,
};

/** As with rules that an operator has set. */
const review = (incident: Reviewed, status: CauseStatus, severity: AlertSeverity, now: Instant) =>
  reviewIncident(
    incident,
    { status, severity, skipsGracePeriod: true, isUnconfirmed: false, uptimeMs: 0, isAboutShortBreaks: false },
    now,
  );

const events = fc.array(
  fc.record({
    status: fc.constantFrom<CauseStatus>('over', 'unknown', assessed('node_down'), assessed('link_cut')),
    severity: fc.constantFrom(...ALERT_SEVERITIES),
    seconds: fc.integer({ min: 0, max: 200 }),
  }),
  { minLength: 1, maxLength: 40 },
);

describe('the review of an incident', () => {
  it('opens it once, and changes nothing when repeated', () => {
    fc.assert(
      fc.property(events, (all) => {
        let incident = NEW;
        let now = START;
        const notices = all.map(({ status, severity, seconds }) => {
          now = plus(now, seconds * 1000);
          const first = review(incident, status, severity, now);
          expect(review(first.incident, status, severity, now)).toEqual({ ...first, notice: null });
          incident = first.incident;
          return first.notice;
        });
        const firstSeen = all.findIndex(({ status }, at) =>
          at === 0 ? status !== 'over' : typeof status !== 'string',
        );
        expect(notices.lastIndexOf('open')).toBe(firstSeen);
        expect(notices.findIndex((notice) => notice !== null)).toBe(firstSeen);
      }),
    );
  });

  it('sends at most one update in five minutes, however its cause flaps', () => {
    fc.assert(
      fc.property(events, (all) => {
        let incident = NEW;
        let now = START;
        let lastAt = -Infinity;
        for (const { status, seconds } of all) {
          now = plus(now, seconds * 1000);
          const reviewed = review(incident, status, 'error', now);
          incident = reviewed.incident;
          if (reviewed.notice !== 'update') continue;
          expect(now - lastAt).toBeGreaterThanOrEqual(5 * MINUTE_MS);
          lastAt = now;
        }
      }),
    );
  });

  it('tells a rise in severity at once, even while it is muted and its cause cannot be seen', () => {
    const { incident } = review({ ...NEW, mutedUntil: plus(START, MINUTE_MS) }, NEW.assessment, 'error', START);
    for (const status of [NEW.assessment, 'unknown'] as const)
      expect(review(incident, status, 'critical', START).notice).toBe('update');
  });

  it('tells a split brain at once, even in a muted incident that is critical already', () => {
    const muted = { ...NEW, mutedUntil: plus(START, MINUTE_MS) };
    const { incident } = review(muted, { ...assessed('two_qnetds'), key: 'quorum:C' }, 'critical', START);
    const split: Assessment = { ...assessed('split_brain'), key: 'quorum:C', meaning: 'runs_twice' };
    expect(review(incident, split, 'critical', START).notice).toBe('update');
  });

  it('says nothing about what a dark site seems to lack while it comes back, unless that lasts', () => {
    const { incident } = review(
      { ...NEW, mutedUntil: plus(START, 60 * MINUTE_MS) },
      assessed('site_dark'),
      'error',
      START,
    );
    const returning = review(incident, assessed('port_blocked'), 'critical', START);
    expect(returning.notice).toBeNull();
    const later = review(returning.incident, assessed('port_blocked'), 'critical', plus(START, MINUTE_MS));
    expect(later.notice).toBe('update');
  });
});

it('the incident of a site names the faults of all its clusters', () => {
  const ofSite = (code: CauseCode, node: string): Assessment => ({ ...assessed(code, [node]), key: 'site:1' });
  expect(
    statusOfAll([ofSite('port_blocked', 'a'), 'over', ofSite('site_dark', 'b'), ofSite('port_blocked', 'c')]),
  ).toMatchObject({
    causes: [
      { code: 'port_blocked', culprits: ['a', 'c'] },
      { code: 'site_dark', culprits: ['b'] },
    ],
  });
});

describe('the words of a diagnosis', () => {
  it.each(CAUSE_CODES)('for %s are whole sentences, which differ in each language', (code) => {
    const { translations, ...english } = diagnosisOf(assessed(code, ['Pve-1', 'Pve-2']), 'provider');
    const texts = [english, translations.de, translations.fr].flatMap(({ what, next }) => [what, next]);
    for (const text of texts) expect(text).toMatch(/^\p{Lu}[^{}]*\.$/u);
    expect(new Set(texts).size).toBe(texts.length);
  });

  it.each(CAUSE_CODES)('for %s of an arbiter do not name it to a customer', (code) => {
    expect(JSON.stringify(diagnosisOf(assessed(code, ['north'], true), 'customer'))).not.toContain('north');
  });
});
