import { CRITICAL_RULES } from './critical-rules.ts';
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

export interface AlertRule extends RuleSettings {
  readonly name: string;
  /** For the subject line of mails. */
  readonly title: string;
  readonly about: readonly SubjectKind[];
  /** Whether a maintenance window that was planned before the problem began suppresses the alert. */
  readonly quietInMaintenance: boolean;
  /** Why the problem matters, and why the rule waits before it opens an alert. */
  readonly why: string;
  /** What to do first. */
  readonly remedy: string;
}

/** All rules with their defaults, most severe first. Never reuse a name for another meaning: ticket systems know it. */
export const ALERT_RULES = [
  ...CRITICAL_RULES,
  {
    name: 'device_held',
    title: 'Quorum device stays held',
    about: ['cluster'],
    enabled: true,
    severity: 'error',
    afterSeconds: 0,
    resolveAfterSeconds: 0,
    quietInMaintenance: false,
    why: 'A hand-over to another qnetd did not finish. A held device does not start, not even after a reboot, until Umpire releases it.',
    remedy: 'Run "umpire retry" if a job is frozen, otherwise "umpire reconcile". Do not delete the hold by hand.',
  },
  {
    name: 'votes_overridden',
    title: 'Node runs alone, or votes set by hand',
    about: ['cluster'],
    enabled: true,
    severity: 'error',
    afterSeconds: 10,
    resolveAfterSeconds: 0,
    quietInMaintenance: false,
    why: 'A node that starts without reaching the others can cause a split brain. Ten seconds allow for a reading in the middle of a reload.',
    remedy: 'Start a node that is off only when the network between the nodes works. Then follow the finding.',
  },
  {
    name: 'next_failure_fatal',
    title: 'Next failure stops the cluster',
    about: ['cluster'],
    enabled: true,
    severity: 'error',
    afterSeconds: 0,
    resolveAfterSeconds: 120,
    quietInMaintenance: true,
    why: 'One more failure would cost the cluster its quorum. A healthy cluster of this size would survive it.',
    remedy:
      'Bring back the node or the quorum device that the findings name. Until then, do no maintenance on the cluster or its arbiter.',
  },
  {
    name: 'vote_unknown',
    title: 'Vote cannot be checked',
    about: ['cluster'],
    enabled: true,
    severity: 'error',
    afterSeconds: 120,
    resolveAfterSeconds: 60,
    quietInMaintenance: true,
    why: 'Reports from the arbiter or a node are missing, so the cluster may have lost its vote unnoticed. Two minutes allow for a restart of this service or a short network outage.',
    remedy:
      'Check that this service can reach the arbiter and every node by SSH. The findings say whose report is missing.',
  },
  {
    name: 'arbiter_unreachable',
    title: 'Arbiter unreachable',
    about: ['instance'],
    enabled: true,
    severity: 'error',
    afterSeconds: 30,
    resolveAfterSeconds: 60,
    quietInMaintenance: true,
    why: 'Umpire cannot check the arbiter. Half a minute allows for one lost connection. If clusters lose their votes too, each gets its own alert at once.',
    remedy: 'Check that the host is running and answers by SSH. The votes may still be fine: check on a node.',
  },
  {
    name: 'job_frozen',
    title: 'Job needs attention',
    about: ['job'],
    enabled: true,
    severity: 'error',
    afterSeconds: 0,
    resolveAfterSeconds: 0,
    quietInMaintenance: false,
    why: 'The job could neither continue nor undo its changes. It blocks other jobs on its cluster or arbiter until someone decides what to do.',
    remedy: 'Follow the instructions in the finding, then retry or undo the job.',
  },
  {
    name: 'sbd_resets_nodes',
    title: 'sbd will reset the nodes',
    about: ['cluster'],
    enabled: true,
    severity: 'error',
    afterSeconds: 0,
    resolveAfterSeconds: 0,
    quietInMaintenance: false,
    why: 'The watchdog timeout of sbd is shorter than the device’s sync_timeout. With these settings sbd resets every node and Pacemaker does not start, even while the vote is fine.',
    remedy:
      'Set SBD_WATCHDOG_TIMEOUT on every node as the finding says. If Pacemaker is already down, off-board the cluster, then start Pacemaker.',
  },
  {
    name: 'guests_frozen',
    title: 'Guests stay frozen',
    about: ['cluster'],
    enabled: true,
    severity: 'error',
    afterSeconds: 300,
    resolveAfterSeconds: 0,
    quietInMaintenance: true,
    why: 'Their node left while HA was disarmed, or has not returned from a reboot. Proxmox VE does not restart them on another node. Five minutes allow for a reboot.',
    remedy: 'Bring the node back. Or make sure that it is powered off, and run the command in the finding.',
  },
  {
    name: 'arbiter_unproven',
    title: 'Arbiter failed its test',
    about: ['arbiter'],
    enabled: true,
    severity: 'error',
    afterSeconds: 0,
    resolveAfterSeconds: 0,
    quietInMaintenance: true,
    why: 'A stand-in cluster could not connect, or its split was not decided. The same may happen to a real cluster when a node dies.',
    remedy: 'Fix the findings, then run "umpire test-arbiter".',
  },
  {
    name: 'disk_low',
    title: 'Disk almost full',
    about: ['service'],
    enabled: true,
    severity: 'error',
    afterSeconds: 0,
    resolveAfterSeconds: 300,
    quietInMaintenance: false,
    why: 'On a full disk Umpire can store neither readings nor alerts, and makes no backup. The votes continue, but nobody hears when one is lost.',
    remedy: 'Enlarge the disk, or delete old backups and lower UMPIRE_BACKUP_DAYS.',
  },
  ...WARNING_RULES,
] as const satisfies readonly AlertRule[];

export type AlertRuleName = (typeof ALERT_RULES)[number]['name'];

export const ALERT_RULE_NAMES = ALERT_RULES.map(({ name }) => name) as [AlertRuleName, ...AlertRuleName[]];

export const alertRule = (name: AlertRuleName): AlertRule & { readonly name: AlertRuleName } => {
  const rule = ALERT_RULES.find((candidate) => candidate.name === name);
  if (!rule) throw new Error(`unknown alert rule ${name}`);
  return rule;
};
