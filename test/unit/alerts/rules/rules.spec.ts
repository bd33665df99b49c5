import { describe, expect, it } from 'vitest';
import { breakSymptom } from '../../../../src/incidents/rules/frequent-breaks.ts';
import { certificateSymptoms } from '../../../../src/alerts/rules/certificate-symptoms.ts';
import { conformanceSymptom, ownRuleSymptom } from '../../../../src/alerts/rules/conformance-symptoms.ts';
import { GUEST_RULES, guestSymptom } from '../../../../src/alerts/rules/guest-symptoms.ts';
import { firstState } from '../../../../src/guests/rules/next-state.ts';
import {
  haSymptoms,
  lineSymptom,
  forcedVoteSymptom,
  outputSymptom,
} from '../../../../src/alerts/rules/cluster-symptoms.ts';
import { instanceSymptoms } from '../../../../src/alerts/rules/instance-symptoms.ts';
import { jobSymptom, lockSymptom } from '../../../../src/alerts/rules/work-symptoms.ts';
import { ALERT_RULES, ALERT_SEVERITIES } from '../../../../src/alerts/rules/rule.ts';
import { canBeSetForCustomer, rulesInForce, type SetRule } from '../../../../src/alerts/rules/settings.ts';
import { dedupKeyOf } from '../../../../src/alerts/rules/symptom.ts';
import { voteSymptoms } from '../../../../src/alerts/rules/vote-symptoms.ts';
import { at } from './alert-world.ts';

describe('the rules', () => {
  it('have unique names, a reason and a remedy', () => {
    expect(new Set(ALERT_RULES.map(({ name }) => name)).size).toBe(ALERT_RULES.length);
    for (const { name, why, remedy } of ALERT_RULES) {
      expect(why, name).toMatch(/^[A-Zq].{30,}[.]$/s);
      expect(remedy, name).toMatch(/^[A-Z].{20,}[.]$/s);
    }
  });

  it('are sorted by severity', () => {
    const ranks = ALERT_RULES.map(({ severity }) => ALERT_SEVERITIES.indexOf(severity));
    expect(ranks).toEqual(ranks.toSorted((a, b) => a - b));
  });

  it('report a missing vote and unknown clients at once', () => {
    const atOnce = ALERT_RULES.filter(({ afterSeconds }) => afterSeconds === 0).map(({ name }) => name);
    expect(atOnce).toEqual(
      expect.arrayContaining(['vote_lost', 'vote_absent', 'imposter', 'next_failure_fatal', 'job_frozen']),
    );
  });

  it('each get symptoms only from their own kinds of subject', () => {
    const now = at(0);
    const vote = voteSymptoms({
      clusterName: 'duo',
      state: 'ok',
      since: now,
      presence: 'present',
      findings: [],
      arbiterVote: 'ack',
      lossesWithArbiter: 1,
      lossesWithoutArbiter: 0,
      judgedAt: now,
    });
    const instance = instanceSymptoms({
      arbiterName: 'north',
      condition: 'ok',
      since: now,
      findings: [],
      clients: 0,
      judgedAt: now,
    });
    const certificates = certificateSymptoms(
      { owner: 'x', installed: [], hasVote: null, renewal: null, refused: [] },
      now,
    );
    const job = [jobSymptom({ jobKind: 'verify', subject: 'x', state: 'done', finding: null, since: now })];
    const judged = { owner: 'x', checks: [], checkedAt: now };
    const rules = [conformanceSymptom(judged)];
    const line = lineSymptom({ clusterName: 'duo', extent: 'node', lines: [] }, now);
    const breaks = breakSymptom('x', false, now);
    const answered = {
      cluster: [
        ...vote,
        ...haSymptoms({ clusterName: 'duo', findings: [], judgedAt: now }),
        forcedVoteSymptom({ clusterName: 'duo', state: 'ok', findings: [], judgedAt: now }),
        outputSymptom({ clusterName: 'duo', state: 'ok', findings: [], judgedAt: now }),
        ...rulesInForce([], null)
          .filter(({ name }) => GUEST_RULES.includes(name))
          .map((rule) => guestSymptom(rule, 'duo', firstState(now), now).symptom),
        line,
        lockSymptom(null, 'duo', now),
        breaks,
        ...certificates,
        ...rules,
        ownRuleSymptom(judged, 'sbd_resets_nodes'),
      ],
      instance,
      arbiter: [
        breaks,
        ...certificates,
        ...rules,
        ownRuleSymptom(judged, 'arbiter_unproven'),
        ownRuleSymptom(judged, 'standby_not_ready'),
      ],
      job,
    };
    for (const kind of ['cluster', 'instance', 'arbiter', 'job'] as const) {
      const about = ALERT_RULES.filter(({ about }) => (about as readonly string[]).includes(kind)).map(
        ({ name }) => name,
      );
      // It comes from the events of a cluster, and has no symptom.
      const withoutSymptom = kind === 'cluster' ? ['past_outage'] : [];
      expect([...answered[kind].map(({ rule }) => rule), ...withoutSymptom].toSorted(), kind).toEqual(about.toSorted());
    }
  });
});

describe('the rules that apply', () => {
  const set = (customerId: string | null, afterSeconds: number): SetRule => ({
    rule: 'vote_at_risk',
    customerId,
    enabled: true,
    severity: 'info',
    afterSeconds,
    resolveAfterSeconds: 1,
  });
  const inForce = (customerId: string | null, ...rules: SetRule[]) => {
    const { severity, afterSeconds, source } =
      rulesInForce(rules, customerId).find(({ name }) => name === 'vote_at_risk') ?? {};
    return { severity, afterSeconds, source };
  };

  it('are the defaults without any settings', () => {
    expect(rulesInForce([], 'a')).toEqual(ALERT_RULES.map((rule) => ({ ...rule, source: 'default' })));
  });

  it('prefer settings for the customer, then for everybody', () => {
    expect(inForce('a', set('a', 1), set(null, 2))).toEqual({ severity: 'info', afterSeconds: 1, source: 'customer' });
    expect(inForce('b', set('a', 1), set(null, 2))).toEqual({ severity: 'info', afterSeconds: 2, source: 'everybody' });
    expect(inForce(null, set('a', 1), set(null, 2))).toMatchObject({ afterSeconds: 2 });
    expect(inForce('b', set('a', 1))).toEqual({ severity: 'warning', afterSeconds: 300, source: 'default' });
  });

  it('cannot be set for a customer if they are about arbiters', () => {
    const notTheirs = ALERT_RULES.filter((rule) => !canBeSetForCustomer(rule)).map(({ name }) => name);
    expect(notTheirs).toEqual([
      'arbiter_unreachable',
      'arbiter_unproven',
      'disk_low',
      'backup_failing',
      'signature_overdue',
      'arbiter_degraded',
      'standby_not_ready',
      'tls_ends_soon',
      'signature_needed',
    ]);
  });
});

describe('the dedupKey', () => {
  it('depends only on the rule and the subject', () => {
    expect(dedupKeyOf('imposter', { kind: 'cluster', id: '1' })).toBe('imposter:cluster:1');
    expect(dedupKeyOf('imposter', { kind: 'instance', id: '1' })).toBe('imposter:instance:1');
  });
});
