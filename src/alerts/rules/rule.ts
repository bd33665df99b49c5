import type { CauseCode, Meaning } from '../../diagnosis/rules/cause.ts';
import { CRITICAL_RULES } from './critical-rules.ts';
import { ERROR_RULES } from './error-rules.ts';
import { WARNING_RULES } from './warning-rules.ts';

/** Most severe first. `critical` is worth waking someone up. */
export const ALERT_SEVERITIES = ['critical', 'error', 'warning', 'info'] as const;
export type AlertSeverity = (typeof ALERT_SEVERITIES)[number];

/** `instance`: one corosync-qnetd process on an arbiter. */
export type SubjectKind = 'cluster' | 'instance' | 'arbiter' | 'job' | 'service';

export interface RuleSettings {
  readonly enabled: boolean;
  readonly severity: AlertSeverity;
  /** How long the problem must last without a break before an alert is opened. */
  readonly afterSeconds: number;
  /** How long everything must be healthy without a break before the alert is resolved. */
  readonly resolveAfterSeconds: number;
}

export type RuleTrait =
  /** The cluster has stopped or has two votes, which always is an incident of its own. */
  | 'aboutQuorum'
  /** The cluster or its guests have stopped, which only the window of a whole cluster's stop excuses. */
  | 'aboutStop'
  /** It is not about the state of a vote or a qnetd, so no other cause is behind it. */
  | 'ownCause'
  /** It keeps the incident of a split brain open until a person resolves it. */
  | 'endedByPerson'
  /** A job or a test has failed, which a host that is away explains. */
  | 'failedWork'
  /** A critical alert often follows within seconds. */
  | 'firstSign'
  /** It seems to apply while the vote returns, because the devices reconnect, and are read, one after another. */
  | 'aftermath'
  /** A running job may cause it. No job is told to cause a lost quorum, two votes or a held device. */
  | 'excusable';

export type AlertRuleName = (typeof CRITICAL_RULES | typeof ERROR_RULES | typeof WARNING_RULES)[number]['name'];

export interface AlertRule extends RuleSettings {
  readonly name: AlertRuleName;
  /** For the subject line of mails. */
  readonly title: string;
  readonly about: readonly SubjectKind[];
  /** Whether a maintenance window that was planned before the problem began suppresses the alert. */
  readonly quietInMaintenance: boolean;
  /** Why the problem matters, and why the rule waits before it opens an alert. */
  readonly why: string;
  /** What to do first. */
  readonly remedy: string;
  /** What its incident names if the diagnosis does not explain the alert, as when the readings have changed meanwhile. */
  readonly cause: CauseCode;
  /** What its incident then says about the consequences. It must be true whenever the rule applies. */
  readonly meaning: Meaning;
  readonly traits: readonly RuleTrait[];
}

/** What a rule has unless it declares otherwise. */
const USUAL = {
  about: ['cluster'],
  enabled: true,
  afterSeconds: 0,
  resolveAfterSeconds: 0,
  quietInMaintenance: false,
  traits: [],
} as const;

const withSeverity = <Declared>(severity: AlertSeverity, rules: readonly Declared[]) =>
  rules.map((rule) => ({ ...USUAL, severity, ...rule }));

/** All rules with their defaults, most severe first. Never reuse a name for another meaning: ticket systems know it. */
export const ALERT_RULES: readonly AlertRule[] = [
  ...withSeverity('critical', CRITICAL_RULES),
  ...withSeverity('error', ERROR_RULES),
  ...withSeverity('warning', WARNING_RULES),
];

export const ALERT_RULE_NAMES = ALERT_RULES.map(({ name }) => name) as [AlertRuleName, ...AlertRuleName[]];

export const alertRule = (name: AlertRuleName): AlertRule => {
  const rule = ALERT_RULES.find((candidate) => candidate.name === name);
  if (!rule) throw new Error(`unknown alert rule ${name}`);
  return rule;
};

export const ruleIs = (name: AlertRuleName, trait: RuleTrait): boolean => alertRule(name).traits.includes(trait);
