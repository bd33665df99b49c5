import { error, warning, type Finding } from '../../../kernel/finding.ts';
import type { HostFacts } from '../../../corosync/facts/host-facts.ts';
import { signOf } from '../../../corosync/facts/signs.ts';
import { withoutNulls, type Gate } from './gate.ts';

/** Conditions for changing any host. */
export type HostGate = Gate<[facts: HostFacts, subject: string], Finding | null>;

/** With a greater difference, no certificate is issued, because the two sides would disagree on its validity (invariant 19). */
const MAX_SKEW_MS = 30_000;

/** A package with its dependencies needs less than 30 MiB, an NSS database less than 100 KiB. */
const MIN_FREE_KIB = 50 * 1024;

export const signsUnknown = (subject: string): Finding => error('signs_unknown', subject);

export const HOST_GATES: readonly HostGate[] = [
  {
    because: 'every job needs root, which owns certificates, configuration, packages and units',
    check: ({ isRoot }, subject) => (isRoot ? null : error('missing_rights', subject)),
  },
  {
    because: 'all hosts must agree on when a certificate is valid',
    check: ({ clockOffsetMs }, subject) => {
      if (clockOffsetMs === null) return error('clock_unknown', subject);
      if (Math.abs(clockOffsetMs) <= MAX_SKEW_MS) return null;
      const seconds = Math.round(clockOffsetMs / 1000);
      return error('clock_skew', subject, { seconds });
    },
  },
  {
    because: 'a job that runs out of disk space stops halfway',
    check: ({ freeKiB }, subject) => {
      if (freeKiB === null || freeKiB >= MIN_FREE_KIB) return null;
      return error('disk_full', subject, { freeKiB, neededKiB: MIN_FREE_KIB });
    },
  },
  {
    because: 'hosts are identified by their machine id, because an address may lead to another host tomorrow',
    check: ({ machineId }, subject) => (machineId === null ? error('machine_id_missing', subject) : null),
  },
  {
    because: 'what a host did not report may be a reason not to change it',
    check: ({ signs }, subject) => (signs === null ? signsUnknown(subject) : null),
  },
  {
    because: 'a job on a read-only file system stops halfway',
    check: ({ signs, isRoot }, subject) => {
      // Without root nothing is writable, which another gate reports.
      const found = isRoot ? signOf(signs, 'read-only') : null;
      if (!found) return null;
      return error('read_only', subject, { path: found.detail });
    },
  },
  {
    because: 'a running package manager may restart daemons at any time, and blocks other installations',
    check: ({ signs }, subject) => {
      const found = signOf(signs, 'package-lock');
      if (!found) return null;
      const [name = '', pid = '', path = ''] = found.detail.split(' ');
      return error('package_manager_locked', subject, { name, pid, path });
    },
  },
  {
    because: 'a host that goes down takes its vote with it in the middle of the job',
    check: ({ signs }, subject) => goingDown(signOf(signs, 'going-down')?.detail, subject),
  },
  {
    because: 'a host in maintenance may be switched off at any moment',
    check: ({ signs }, subject) => {
      const path = signOf(signs, 'maintenance')?.detail;
      if (path === undefined) return null;
      return error('host_in_maintenance', subject, { path });
    },
  },
  {
    because: 'another cluster tool may be changing the same things',
    check: ({ signs }, subject) => {
      const found = signOf(signs, 'tool');
      if (!found) return null;
      const [name = '', pid = ''] = found.detail.split(' ');
      return error('other_tool_running', subject, { name, pid });
    },
  },
  {
    because: 'two installations of Umpire know nothing of each other’s jobs',
    check: ({ signs }, subject) => otherUmpire(signOf(signs, 'other-umpire')?.detail, subject),
  },
];

/** Warnings, which do not prevent a change. */
const HOST_WARNINGS: readonly HostGate[] = [
  {
    because: 'a host that needs a reboot will soon go down, and the cluster must keep quorum then',
    check: ({ signs }, subject) => (signOf(signs, 'reboot-required') ? warning('reboot_required', subject) : null),
  },
];

/** @param path the file that indicates this; undefined if there is none */
export const goingDown = (path: string | undefined, subject: string): Finding | null => {
  if (path === undefined) return null;
  return error('host_going_down', subject, { path });
};

/** @param detail the age in seconds and the subject of the other installation's last change; undefined if there is none */
export const otherUmpire = (detail: string | undefined, subject: string): Finding | null => {
  if (detail === undefined) return null;
  const [age = '', about = ''] = detail.split(' ');
  return error('other_umpire', subject, { ageS: Number(age), about });
};

/** All closed gates of a host, and the warnings. */
export const hostFindings = (facts: HostFacts, subject: string): Finding[] =>
  withoutNulls([...HOST_GATES, ...HOST_WARNINGS].map((gate) => gate.check(facts, subject)));
