import { isUnreached } from '../../conformance/rules/check.ts';
import { isNoLongerCheckable, type StoredCheck } from '../../conformance/rules/judge.ts';
import { fileObstacleOf } from '../../conformance/rules/pending-file.ts';
import type { Action } from '../../kernel/action.ts';
import type { Finding } from '../../kernel/finding.ts';
import { earliestOf, iso, type Instant } from '../../kernel/time.ts';
import type { Symptom } from './symptom.ts';

/** The latest conformance results of a cluster or an arbiter. */
export interface JudgedConformance {
  /** For people, such as "Cluster duo". */
  readonly owner: string;
  readonly checks: readonly StoredCheck[];
  readonly checkedAt: Instant;
}

/** These checks have alert rules of their own. */
const OWN_RULES = {
  sbd_resets_nodes: {
    checks: ['sbd_outlasts_device'],
    problem: 'the watchdog timeout of sbd is too short, so sbd will reset the nodes',
  },
  arbiter_unproven: { checks: ['split_decided'], problem: 'a qnetd has failed its test with a stand-in cluster' },
  standby_not_ready: { checks: ['standby_ready', 'standby_copy_ready'], problem: 'the standby could not take over' },
} satisfies Record<string, { checks: string[]; problem: string }>;
type OwnRule = keyof typeof OWN_RULES;
const OWN_CHECKS = Object.values(OWN_RULES).flatMap(({ checks }) => checks);

/** A site may live with these for years. Their alert would never end, and would hide the next check that fails. */
const WITHOUT_ALERT = new Set(['router_apart', 'tunnel_keys_only']);

/** The alert about the certificate says this while the node is connected, and the one about the vote afterwards. */
const isAboutRevocation = ({ code, evidence }: StoredCheck): boolean =>
  code === 'client_certificate_valid' && evidence['revoked'] === true;

const isOfGeneralRule = (check: StoredCheck): boolean =>
  !isAboutRevocation(check) && !check.isDue && !WITHOUT_ALERT.has(check.code) && !OWN_CHECKS.includes(check.code);

/** More would not be read; GET …/conformance has them all. */
const MAX_FINDINGS = 20;

const counted = (checks: readonly StoredCheck[], what: string): readonly string[] =>
  checks.length === 0 ? [] : [`${checks.length} ${checks.length === 1 ? 'check' : 'checks'} ${what}`];

/** Says why the usual fix would not work, if it would not. */
const paramsOf = (check: StoredCheck): Finding['params'] => {
  const obstacle = check.result === 'unknown' ? 'unknown' : fileObstacleOf(check);
  return obstacle ? { obstacle } : {};
};

/** A check is stored with its title and its fix, and an older version may have stored it. So its finding is made from those. */
const findingOf = (check: StoredCheck, severity: Finding['severity'], message: string): Finding => ({
  code: check.code,
  severity,
  subject: check.subject,
  message,
  params: paramsOf(check),
});

const failedFinding = (check: StoredCheck): Finding =>
  findingOf(check, 'warning', `Not met: ${check.title}. ${(check.mend ?? '').slice(0, 1_000)}`.trim());
const hiddenFinding = (check: StoredCheck): Finding => {
  const why = String(check.evidence['why']);
  return findingOf(check, 'warning', `Was met, but can no longer be checked: ${check.title}. Reason: ${why}.`);
};

/** The first action that fixes one of these checks, which the incident offers. */
const fixOf = (failed: readonly StoredCheck[]): { readonly fix?: Action } => {
  const fix = failed.find(({ action }) => action)?.action;
  return fix ? { fix } : {};
};

const hadFailed = ({ result, known }: StoredCheck): boolean => result === 'unknown' && known?.result === 'failed';

/**
 * A check is bad if it failed, or if it was met and can no longer be judged although its host answers. While the host is
 * unreachable, both are unclear. A check that was never judged keeps no alert open.
 */
export const conformanceSymptom = ({ owner, checks: all, checkedAt }: JudgedConformance): Symptom => {
  const checks = all.filter(isOfGeneralRule);
  // The incident gives the cure of the first, which must fit the command that it offers.
  const failed = checks
    .filter(({ result }) => result === 'failed')
    .toSorted((a, b) => Number(!a.action) - Number(!b.action));
  const hidden = checks.filter((check) => isNoLongerCheckable(check) && !isUnreached(check));
  const unclear = checks.filter((check) => isNoLongerCheckable(check) || hadFailed(check));
  const began = [...failed.map(({ known, since }) => known?.since ?? since), ...hidden.map(({ since }) => since)];
  const listed = (some: readonly StoredCheck[]) => some.map(({ code, subject, title }) => ({ code, subject, title }));
  const problems = [...counted(failed, 'failed'), ...counted(hidden, 'can no longer be judged')].join(', ');
  return {
    rule: 'not_conformant',
    verdict: began.length > 0 ? 'bad' : unclear.length > 0 ? 'unclear' : 'fine',
    needsConfirmation: unclear.every(isUnreached),
    since: earliestOf(began) ?? checkedAt,
    summary: `${owner} ${failed.length === 0 ? 'may not be' : 'is not'} conformant: ${problems}.`,
    findings: [...failed.map(failedFinding), ...hidden.map(hiddenFinding)].slice(0, MAX_FINDINGS),
    details: {
      conformance: { checkedAt: iso(checkedAt), failed: listed(failed), unknown: listed(hidden) },
      ...fixOf(failed),
    },
  };
};

/** A check that failed and cannot be judged now may still have the problem. */
export const ownRuleSymptom = ({ owner, checks, checkedAt }: JudgedConformance, rule: OwnRule): Symptom => {
  const own = checks.filter(({ code, isDue }) => !isDue && OWN_RULES[rule].checks.includes(code));
  const failed = own.filter(({ result }) => result === 'failed');
  return {
    rule,
    verdict: failed.length > 0 ? 'bad' : own.some(hadFailed) ? 'unclear' : 'fine',
    since: earliestOf(failed.map(({ since }) => since)) ?? checkedAt,
    summary: `${owner}: ${OWN_RULES[rule].problem}.`,
    findings: failed.slice(0, MAX_FINDINGS).map((check) => findingOf(check, 'error', check.mend ?? '')),
    details: fixOf(failed),
  };
};
