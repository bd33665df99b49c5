import { describe, expect, it } from 'vitest';
import type { MemberAlert } from '../../../src/incidents/rules/alert-cause.ts';
import { isTooEarly, mayBeOutdated, mayWorsen } from '../../../src/incidents/rules/too-early.ts';
import type { Assessment, CauseCode } from '../../../src/diagnosis/rules/cause.ts';
import { instant, SECOND_MS } from '../../../src/kernel/time.ts';

const alertOf = (
  rule: MemberAlert['rule'],
  codes: readonly string[] = [],
  incidentId: string | null = null,
): MemberAlert =>
  ({
    rule,
    incidentId,
    since: instant(0),
    openedAt: instant(0),
    findings: codes.map((code) => ({ code, params: {} })),
  }) as unknown as MemberAlert;

const waits = (alert: MemberAlert, cause: CauseCode, seconds: number, isFallingSilent = false): boolean => {
  const assessment = { causes: [{ code: cause }] } as unknown as Assessment;
  return isTooEarly(alert, { assessment, isFallingSilent, open: new Map(), now: instant(seconds * SECOND_MS) });
};

const CONTRADICTION = ['device_not_connected', 'views_disagree'];

describe('an alert about a device that the arbiter still lists', () => {
  const alert = alertOf('vote_absent', CONTRADICTION);

  it('waits for the next check of the arbiter, but no longer', () => {
    expect([7, 8].map((seconds) => waits(alert, 'port_blocked', seconds))).toEqual([true, false]);
  });

  it('does not wait once the arbiter is known to be down, or confirms the loss', () => {
    expect(waits(alert, 'arbiter_down', 0)).toBe(false);
    expect(waits(alertOf('vote_absent', ['device_not_connected']), 'port_blocked', 0)).toBe(false);
  });

  it('never waits if the quorum is lost, or if it has an incident', () => {
    expect(waits(alertOf('vote_lost', CONTRADICTION), 'port_blocked', 0)).toBe(false);
    expect(waits(alertOf('vote_absent', CONTRADICTION, 'an incident'), 'port_blocked', 0)).toBe(false);
  });
});

describe('an alert about a device that is not connected', () => {
  it.each(['port_blocked', 'address_changed', 'qnetd_stopped'] as const)(
    'does not wait once %s explains it',
    (cause) => {
      expect(waits(alertOf('next_failure_fatal', ['device_not_connected']), cause, 0)).toBe(false);
    },
  );
});

describe('an alert while a port of its site is blocked', () => {
  const alert = { ...alertOf('vote_at_risk', ['device_not_connected']), customerId: 'bakery' };
  const waitsWith = (code: CauseCode, key: string, seconds: number, site = 'site:bakery'): boolean => {
    const assessment = { causes: [{ code, key }] } as unknown as Assessment;
    const now = instant(seconds * SECOND_MS);
    const blocked = { clearedAt: null, assessment: { causes: [{ code: 'port_blocked' }] } as unknown as Assessment };
    return isTooEarly(alert, { assessment, isFallingSilent: false, open: new Map([[site, blocked as never]]), now });
  };

  it('waits up to 30 s for the last node to reconnect', () => {
    expect([29, 30].map((seconds) => waitsWith('port_blocked', 'cluster:duo', seconds))).toEqual([true, false]);
  });

  it('does not wait if its whole cluster is blocked, its cause is another, or the site is another', () => {
    expect(waitsWith('port_blocked', 'site:bakery', 0)).toBe(false);
    expect(waitsWith('node_down', 'cluster:duo', 0)).toBe(false);
    expect(waitsWith('port_blocked', 'cluster:duo', 0, 'site:garage')).toBe(false);
  });
});

describe('an alert about a vote', () => {
  it.each(['node_unreachable', 'node_unreadable', 'views_differ', 'device_disconnected'] as const)(
    'waits up to 30 s for a better cause than %s',
    (cause) => {
      expect([29, 30].map((seconds) => waits(alertOf('next_failure_fatal'), cause, seconds))).toEqual([true, false]);
      expect(waits(alertOf('vote_lost'), cause, 0)).toBe(false);
    },
  );
});

describe('an alert about an unreachable arbiter', () => {
  const alert = alertOf('arbiter_unreachable');

  it('waits for at most a minute, and only while the nodes fall silent too', () => {
    expect([59, 60].map((seconds) => waits(alert, 'arbiter_down', seconds, true))).toEqual([true, false]);
    expect(waits(alert, 'arbiter_down', 0)).toBe(false);
  });
});

describe.each(['next_failure_fatal', 'arbiter_unreachable'] as const)('an alert %s', (rule) => {
  const after = (seconds: number, more: Partial<MemberAlert> = {}): boolean =>
    mayWorsen({ ...alertOf(rule), ...more }, instant(seconds * SECOND_MS));

  it('waits 5 s for a critical one, unless it is critical itself', () => {
    expect([after(4), after(5), after(0, { severity: 'critical' })]).toEqual([true, false, false]);
  });

  it('opens no incident if it has ended by then', () => {
    expect([4, 5].map((seconds) => after(60, { clearedAt: instant(seconds * SECOND_MS) }))).toEqual([true, false]);
  });
});

describe('an alert about a vote that the nodes count, but the arbiter does not list', () => {
  const ABSENT = { code: 'cluster_absent_at_arbiter', params: {} };
  const saying = (nodeSays: string) => ({ code: 'views_disagree', params: { nodeSays } });
  const after = (seconds: number, more: object = {}): boolean => {
    const alert = { ...alertOf('vote_absent'), findings: [ABSENT, saying('cast'), saying('cast')], ...more };
    return mayBeOutdated(alert as unknown as MemberAlert, instant(seconds * SECOND_MS));
  };

  it('opens an incident after 30 s, and none if it has ended by then', () => {
    expect([after(29), after(30)]).toEqual([true, false]);
    expect([29, 30].map((seconds) => after(90, { clearedAt: instant(seconds * SECOND_MS) }))).toEqual([true, false]);
  });

  it.each([
    [[ABSENT]],
    [[ABSENT, saying('cast'), saying('not-cast')]],
    [[ABSENT, saying('cast'), { code: 'device_not_connected', params: {} }]],
  ])('does not wait with the findings %j', (findings) => expect(after(0, { findings })).toBe(false));
});
