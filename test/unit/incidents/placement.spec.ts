import { describe, expect, it } from 'vitest';
import type { MemberAlert } from '../../../src/incidents/rules/alert-cause.ts';
import { placeAlert } from '../../../src/incidents/rules/placement.ts';
import { RECOVERY_MS, SETTLING_MS } from '../../../src/incidents/rules/recovery.ts';
import type { CauseCode, Meaning } from '../../../src/diagnosis/rules/cause.ts';
import { HOUR_MS, instant, plus, type Instant } from '../../../src/kernel/time.ts';

const NOW = instant(HOUR_MS);
const LASTS = null;
const JUST_ENDED = plus(NOW, -1_000);
const ENDED_A_MINUTE_AGO = plus(NOW, -SETTLING_MS);
const ENDED_LONG_AGO = plus(NOW, -RECOVERY_MS);

interface Case {
  readonly rule: MemberAlert['rule'];
  readonly cause: readonly [CauseCode, key: string];
  /** The open incidents, each with the time since which its cause is gone. */
  readonly open?: Readonly<Record<string, Instant | null>>;
  readonly current?: string;
  readonly meaning?: Meaning;
  /** Nobody was told of the open incidents. */
  readonly areSilent?: boolean;
  readonly openCause?: CauseCode;
}

const placed = ({
  rule,
  cause: [code, key],
  open = {},
  current,
  meaning = 'vote_missing',
  areSilent,
  openCause = 'arbiter_down',
}: Case): string => {
  const ids = { subjectId: 'C', customerId: 'K', clusterId: 'C', arbiterId: 'A', incidentId: current ?? null };
  const times = { since: NOW, openedAt: NOW, updatedAt: NOW, clearedAt: null };
  const alert: MemberAlert = {
    id: '1',
    dedupKey: `${rule}:C`,
    rule,
    severity: 'error',
    findings: [],
    ...ids,
    ...times,
  };
  const causes = [{ code, key, culprits: [], subject: 'duo', isAboutArbiter: key === 'arbiter:A', action: null }];
  const incidents = new Map(
    Object.entries(open).map(([one, clearedAt]) => [
      one,
      { key: one, clearedAt, isKnown: !areSilent, cause: openCause },
    ]),
  );
  return placeAlert(alert, {
    assessment: { key, causes, meaning },
    current: incidents.get(current ?? '') ?? null,
    open: incidents,
    now: NOW,
  });
};

const BLOCKED = ['port_blocked', 'site:K'] as const;
const NODE_DOWN = ['node_down', 'cluster:C'] as const;

describe('an alert', () => {
  it.each<[string, Case, string]>([
    [
      'of a cluster that reconnects joins the arbiter’s',
      { rule: 'vote_absent', cause: BLOCKED, open: { 'arbiter:A': JUST_ENDED } },
      'arbiter:A',
    ],
    [
      'of a blocked port does not join that of another qnetd',
      { rule: 'vote_absent', cause: BLOCKED, open: { 'arbiter:A': LASTS } },
      'site:K',
    ],
    [
      'of a dead node does not hide in the arbiter’s',
      { rule: 'next_failure_fatal', cause: NODE_DOWN, open: { 'arbiter:A': JUST_ENDED } },
      'cluster:C',
    ],
    [
      'of a node that boots later joins the site’s',
      { rule: 'next_failure_fatal', cause: NODE_DOWN, open: { 'site:K': JUST_ENDED } },
      'site:K',
    ],
    [
      'of a dead node does not hide in that of another site',
      { rule: 'next_failure_fatal', cause: NODE_DOWN, open: { 'site:K': LASTS } },
      'cluster:C',
    ],
    [
      'of a cluster that cannot be read does not hide in an incident that may never end',
      {
        rule: 'vote_unknown',
        cause: ['pve_login_refused', 'access:C'],
        meaning: 'unknown',
        open: { 'cluster:C': LASTS },
      },
      'access:C',
    ],
    [
      'that outlasts a recovery gets its own',
      { rule: 'vote_absent', cause: BLOCKED, open: { 'arbiter:A': ENDED_LONG_AGO }, current: 'arbiter:A' },
      'site:K',
    ],
    [
      'of a node that stays off leaves the site’s after a minute',
      { rule: 'next_failure_fatal', cause: NODE_DOWN, open: { 'site:K': ENDED_A_MINUTE_AGO }, current: 'site:K' },
      'cluster:C',
    ],
    [
      'of a dead node leaves a silent one at once',
      {
        rule: 'next_failure_fatal',
        cause: NODE_DOWN,
        open: { 'site:K': JUST_ENDED },
        current: 'site:K',
        areSilent: true,
      },
      'cluster:C',
    ],
    [
      'of a cluster that still reconnects stays in the arbiter’s',
      { rule: 'vote_absent', cause: BLOCKED, open: { 'arbiter:A': ENDED_A_MINUTE_AGO }, current: 'arbiter:A' },
      'arbiter:A',
    ],
    [
      'of a cluster that still reconnects does not keep that of a lost quorum open',
      { rule: 'vote_absent', cause: BLOCKED, open: { 'quorum:C': ENDED_A_MINUTE_AGO }, current: 'quorum:C' },
      'site:K',
    ],
    [
      'of a blocked port stays in its own while the arbiter reboots',
      {
        rule: 'vote_absent',
        cause: ['arbiter_down', 'arbiter:A'],
        open: { 'site:K': ENDED_A_MINUTE_AGO },
        current: 'site:K',
      },
      'site:K',
    ],
    [
      'of a lost quorum never joins another',
      { rule: 'vote_lost', cause: ['arbiter_down', 'arbiter:A'], open: { 'arbiter:A': LASTS } },
      'quorum:C',
    ],
    [
      'of a node that runs alone does not hide in that of the quorum that is back',
      { rule: 'votes_overridden', cause: ['runs_alone', 'cluster:C'], open: { 'quorum:C': JUST_ENDED } },
      'cluster:C',
    ],
    ['of a job that a dead node froze joins the node’s', { rule: 'job_frozen', cause: NODE_DOWN }, 'cluster:C'],
    [
      'of a failed check stays apart',
      { rule: 'not_conformant', cause: NODE_DOWN, open: { 'cluster:C': LASTS } },
      'not_conformant:C',
    ],
  ])('%s', (_, given, key) => {
    expect(placed(given)).toBe(key);
  });

  it.each<CauseCode>([
    'ssh_refused',
    'node_unreachable',
    'node_unreadable',
    'pve_login_refused',
    'tunnel_absent',
    'only_tunnel_absent',
  ])('of a booting node joins the cluster’s, until that has been over for too long: %s', (code) => {
    const keys = [JUST_ENDED, ENDED_A_MINUTE_AGO, ENDED_LONG_AGO].map((clearedAt) =>
      placed({ rule: 'vote_at_risk', cause: [code, 'access:C'], open: { 'cluster:C': clearedAt } }),
    );
    expect(keys).toEqual(['cluster:C', 'cluster:C', 'access:C']);
  });
});

describe('an alert without an explanation, beside a lasting incident of its arbiter', () => {
  const beside = (openCause: CauseCode): string =>
    placed({
      rule: 'next_failure_fatal',
      cause: ['not_read_yet', 'cluster:C'],
      open: { 'arbiter:A': LASTS },
      openCause,
    });

  it('joins it if the whole arbiter is away', () => {
    expect(beside('arbiter_down')).toBe('arbiter:A');
  });

  it.each(['qnetd_stopped', 'qnetd_hung', 'arbiter_misconfigured'] as const)(
    'stays out with %s, which may concern only another customer',
    (cause) => {
      expect(beside(cause)).toBe('cluster:C');
    },
  );
});
