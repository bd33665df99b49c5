import { describe, expect, it } from 'vitest';
import {
  certificateSymptoms,
  soonFrom,
  type InstalledCertificate,
  type RefusedNode,
} from '../../../../src/alerts/rules/certificate-symptoms.ts';
import { instanceSymptoms, type JudgedInstance } from '../../../../src/alerts/rules/instance-symptoms.ts';
import { jobSymptom } from '../../../../src/alerts/rules/work-symptoms.ts';
import type { Symptom } from '../../../../src/alerts/rules/symptom.ts';
import { DAY_MS, plus, type Instant } from '../../../../src/kernel/time.ts';
import { anyError, anyInfo, anyWarning } from '../../any-finding.ts';
import { at } from './alert-world.ts';

const verdicts = (symptoms: readonly Symptom[]) =>
  Object.fromEntries(symptoms.map(({ rule, verdict }) => [rule, verdict]));
const the = (symptoms: readonly Symptom[], rule: string): Symptom => {
  const found = symptoms.find((symptom) => symptom.rule === rule);
  if (!found) throw new Error(`no ${rule}`);
  return found;
};

describe('symptoms of a qnetd instance', () => {
  const instance = (change: Partial<JudgedInstance> = {}): JudgedInstance => ({
    arbiterName: 'north',
    condition: 'ok',
    since: at(0),
    findings: [],
    clients: 4,
    judgedAt: at(7),
    ...change,
  });
  const strangers = anyError('unexpected_client', 'north', 'A message.');
  const plaintext = anyWarning('arbiter_accepts_plaintext', 'north', 'A message.');

  it.each<[string, Partial<JudgedInstance>, object]>([
    ['ok', {}, { arbiter_unreachable: 'fine', arbiter_degraded: 'fine', imposter: 'fine' }],
    [
      'unreachable: unauthorised clients cannot be ruled out',
      { condition: 'unreachable', clients: null },
      { arbiter_unreachable: 'bad', arbiter_degraded: 'unclear', imposter: 'unclear' },
    ],
    [
      'reachable with an unreliable client list: unauthorised clients cannot be ruled out',
      { condition: 'degraded', clients: null, findings: [anyError('arbiter_unreadable', 'north', 'A message.')] },
      { arbiter_unreachable: 'fine', arbiter_degraded: 'bad', imposter: 'unclear' },
    ],
    [
      'something wrong',
      { condition: 'degraded', findings: [plaintext] },
      { arbiter_unreachable: 'fine', arbiter_degraded: 'bad', imposter: 'fine' },
    ],
    [
      'an unauthorised client, which has its own alert',
      { condition: 'degraded', findings: [strangers] },
      { arbiter_unreachable: 'fine', arbiter_degraded: 'fine', imposter: 'bad' },
    ],
    [
      'both',
      { condition: 'degraded', findings: [plaintext, strangers] },
      { arbiter_unreachable: 'fine', arbiter_degraded: 'bad', imposter: 'bad' },
    ],
    [
      'only an informational finding',
      { condition: 'degraded', findings: [anyInfo('a_a', 'north', 'A message.')] },
      { arbiter_unreachable: 'fine', arbiter_degraded: 'fine', imposter: 'fine' },
    ],
  ])('%s', (_, change, expected) => {
    expect(verdicts(instanceSymptoms(instance(change)))).toEqual(expected);
  });

  it('tell the qnetds of one arbiter apart', () => {
    const summaries = [null, 5404, 5405].flatMap((ownPort) =>
      instanceSymptoms(instance({ ownPort })).map(({ summary }) => summary),
    );
    expect(new Set(summaries).size).toBe(9);
  });

  it('include only their own findings', () => {
    const symptoms = instanceSymptoms(instance({ condition: 'degraded', findings: [plaintext, strangers] }));
    expect(the(symptoms, 'imposter').findings).toEqual([strangers]);
    expect(the(symptoms, 'arbiter_degraded').findings).toEqual([plaintext]);
  });
});

describe('symptoms of certificates', () => {
  const GOOD = { hasVote: true, renewal: null, refused: [] };
  const NOW = at(0);
  const ending = (days: number, host = 'a', life = 365): InstalledCertificate => {
    const notAfter = plus(NOW, days * DAY_MS);
    return { serial: `5${host}`, host, notBefore: plus(notAfter, -life * DAY_MS), notAfter };
  };
  const say = (installed: InstalledCertificate[], hasVote: boolean | null = true, now: Instant = NOW) =>
    certificateSymptoms({ owner: 'Cluster duo', installed, ...GOOD, hasVote }, now);

  it.each<[string, InstalledCertificate[], object]>([
    ['none', [], { certificate_expired: 'fine', certificate_ends_soon: 'fine' }],
    ['31 days left', [ending(31)], { certificate_expired: 'fine', certificate_ends_soon: 'fine' }],
    ['30 days left', [ending(30)], { certificate_expired: 'fine', certificate_ends_soon: 'bad' }],
    ['2 of 14 days left', [ending(2, 'a', 14)], { certificate_expired: 'fine', certificate_ends_soon: 'fine' }],
    ['1 of 14 days left', [ending(1, 'a', 14)], { certificate_expired: 'fine', certificate_ends_soon: 'bad' }],
    [
      'over: soon is not answered by that',
      [ending(-1)],
      { certificate_expired: 'bad', certificate_ends_soon: 'unclear' },
    ],
    [
      'one expired, one expiring',
      [ending(-1), ending(3, 'b')],
      { certificate_expired: 'bad', certificate_ends_soon: 'bad' },
    ],
  ])('%s', (_, installed, expected) => {
    expect(verdicts(say(installed))).toEqual(expected);
  });

  it('begin with the first certificate that expired or expires soon', () => {
    const symptoms = say([ending(-1), ending(-2, 'b'), ending(3, 'c'), ending(9, 'd')]);
    expect(the(symptoms, 'certificate_expired').since).toBe(plus(NOW, -2 * DAY_MS));
    expect(the(symptoms, 'certificate_ends_soon').since).toBe(soonFrom(ending(3, 'c')));
  });

  it('have a finding for each host, which says whether its vote is still there', () => {
    const [latent] = the(say([ending(-1), ending(-2, 'b')]), 'certificate_expired').findings;
    expect(the(say([ending(-1), ending(-2, 'b')]), 'certificate_expired').findings.map((one) => one.subject)).toEqual([
      'a',
      'b',
    ]);
    expect(latent?.message).toContain('The vote will be lost at the next reconnect');
    for (const unknown of [false, null])
      expect(the(say([ending(-1)], unknown), 'certificate_expired').findings[0]?.message).not.toContain('vote');
  });

  it('warn in the last quarter of the renewal window, and say why the renewal failed', () => {
    const refusal = anyWarning('membership_differs', 'a', 'A node is away.');
    const renewal = { windowMs: 8 * DAY_MS, finding: refusal };
    const soon = (days: number) =>
      the(
        certificateSymptoms({ owner: 'Cluster duo', installed: [ending(days)], ...GOOD, renewal }, NOW),
        'certificate_ends_soon',
      );
    expect(soon(2.1).verdict).toBe('fine');
    expect(soon(2)).toMatchObject({ verdict: 'bad', findings: [{ code: 'certificate_ends_soon' }] });
    expect(soon(2).findings[0]?.message).toContain('A node is away.');
  });

  it('treat certificates of connected nodes that qnetd will refuse like expired ones', () => {
    const refused = (change: Partial<RefusedNode>): RefusedNode => ({
      cluster: 'duo',
      hostId: 'a',
      nodeId: 1,
      address: 'a',
      connected: true,
      cause: 'revoked',
      since: plus(NOW, -DAY_MS),
      ...change,
    });
    const symptom = (...nodes: RefusedNode[]) =>
      the(
        certificateSymptoms({ owner: 'Cluster duo', installed: [ending(300)], ...GOOD, refused: nodes }, NOW),
        'certificate_expired',
      );
    expect(symptom(refused({}))).toMatchObject({ verdict: 'bad', since: plus(NOW, -DAY_MS) });
    const causes = [
      refused({}),
      refused({ cause: 'ca_not_trusted' }),
      refused({ cause: 'ca_not_trusted', since: null }),
    ];
    const codes = symptom(...causes).findings.map(({ code }) => code);
    expect(codes).toEqual(['revoked_but_connected', 'latent_expiry', 'ca_trust_taken']);
    expect(symptom(refused({ connected: false })).verdict).toBe('unclear');
    expect(symptom(refused({ connected: null })).verdict).toBe('unclear');
  });

  it('count the last second as valid', () => {
    const one = ending(0);
    expect(verdicts(say([one], true, plus(one.notAfter, 999)))['certificate_expired']).toBe('fine');
    expect(verdicts(say([one], true, plus(one.notAfter, 1_000)))['certificate_expired']).toBe('bad');
  });
});

describe('symptoms of a job', () => {
  const finding = anyError('job_frozen', '10.77.1.1', 'A message.');

  it.each(['queued', 'running', 'done', 'undone', 'cancelled'] as const)('%s: nothing', (state) => {
    expect(
      verdicts([jobSymptom({ jobKind: 'onboard', subject: 'cluster duo', state, finding, since: at(0) })]),
    ).toEqual({
      job_frozen: 'fine',
    });
  });

  it('frozen: bad, with the finding of the job', () => {
    const symptom = jobSymptom({
      jobKind: 'onboard',
      subject: 'cluster duo',
      state: 'frozen',
      finding,
      since: at(3),
    });
    expect(symptom).toMatchObject({ verdict: 'bad', since: at(3), findings: [finding] });
    expect(symptom.summary).toBe('The onboard job of cluster duo is frozen until someone decides how to continue.');
  });
});
