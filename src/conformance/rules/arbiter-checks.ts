import type { Action } from '../../kernel/action.ts';
import { unlessConnected } from '../../kernel/guarded-commands.ts';
import {
  nodeInComment,
  type ArbiterProbe,
  type QnetdProcess,
  type InstalledFiles,
  type NamedKey,
} from './arbiter-probe.ts';
import { failed, met, metIf, unknown, commands, quoted, byRunning, type Check, type CheckVerdict } from './check.ts';
import { clockVerdict, versionVerdict } from './host-checks.ts';
import type { TestKind, TestResult } from '../../failover/rules/test-result.ts';
import type { Finding } from '../../kernel/finding.ts';
import { iso, type Instant } from '../../kernel/time.ts';

/** The input of the checks of an arbiter's host. */
export interface ArbiterSeen {
  readonly name: string;
  readonly probe: ArbiterProbe;
  /** The authorized keys with their fingerprints. */
  readonly keys: readonly NamedKey[];
  /** Fingerprints of customers' credentials and host keys that the service knows. */
  readonly customerKeys: ReadonlySet<string>;
  /** The names of customers' nodes in corosync. */
  readonly nodeNames: ReadonlySet<string>;
  /** The test of any of its qnetds, which updates Umpire's files on the whole host. */
  readonly update: Action;
}

/** The evidence is what `dueAfter` needs: other files may be those of an earlier version, but current ones must work. */
const filesVerdict = (files: InstalledFiles | null, works: boolean, update: Action, problem: string): CheckVerdict => {
  if (files === null) return unknown({ why: 'the files could not be read' });
  const { digest, isCurrent } = files;
  return metIf(isCurrent && works, byRunning(update, problem), { files: digest, mayBeOlder: !isCurrent });
};

const BOOT_GUARD_CURRENT: Check<ArbiterSeen> = {
  code: 'boot_guard_current',
  check: ({ probe, update }) =>
    filesVerdict(probe.guard, true, update, 'The boot guard is missing, was changed, or is that of another version.'),
};

/** Only for an arbiter that has a firewall or a redirect. */
const RULES_COME_BACK: Check<ArbiterSeen> = {
  code: 'rules_come_back',
  check: ({ probe, update }) =>
    filesVerdict(probe.restorer, probe.restorerRuns, update, 'umpire-rules.timer is missing, stopped or outdated.'),
};

const isOfCustomer =
  ({ customerKeys, nodeNames }: ArbiterSeen) =>
  ({ fingerprint, comment }: NamedKey): boolean => {
    const node = nodeInComment(comment);
    return customerKeys.has(fingerprint) || (node !== null && nodeNames.has(node));
  };

/** Writes to the existing file, so that its owner, mode and links stay. */
const withoutKey = ({ file, blob }: NamedKey): string =>
  `kept=$(grep -vF ${quoted(blob)} ${quoted(file)}) || [ "$?" -eq 1 ] && printf '%s\\n' "$kept" >${quoted(file)}`;

const keysVerdict = (seen: ArbiterSeen): CheckVerdict => {
  const read = seen.probe.keys;
  const found = seen.keys.filter(isOfCustomer(seen));
  const evidence = {
    keys: seen.keys.length,
    found: found.map(({ file, fingerprint, comment }) => `${file}: ${fingerprint} ${comment}`),
    unread: read?.unread ?? [],
    unnamed: read?.unnamed ?? [],
  };
  const remark = 'pvecm qdevice setup leaves such keys behind. Check first that nothing else uses them.';
  if (found.length > 0) return failed(commands(seen.name, remark, ...found.map(withoutKey)), evidence);
  if (read === null) return unknown({ why: 'the authorized keys could not be read' });
  if (read.unnamed.length > 0)
    return unknown({
      ...evidence,
      why: 'sshd also accepts keys that are not in any file. Check who can log in through each entry of "unnamed", and remove what is not needed',
    });
  if (read.unread.length > 0)
    return unknown({
      ...evidence,
      why: 'some key files could not be read. Find out why, and who can log in with their keys',
    });
  return met(evidence);
};

const asText = ({ pid, unit }: QnetdProcess): string => `${pid} ${unit ?? 'started by hand'}`;

const endOf = ({ pid, unit }: QnetdProcess): string =>
  unlessConnected(
    pid,
    unit === null || !/^[A-Za-z0-9@_.:-]+$/.test(unit) ? `kill ${pid}` : `systemctl disable --now ${unit}`,
  );

const othersVerdict = ({ name, probe: { qnetds, mainPids } }: ArbiterSeen): CheckVerdict => {
  if (qnetds === null || mainPids === null) return unknown({ why: 'the processes of the host could not be read' });
  const others = qnetds.filter(({ pid }) => !mainPids.has(pid));
  const remark = 'Check first which clusters it serves: corosync-qnetd-tool -l (with -p and its socket).';
  return metIf(others.length === 0, commands(name, remark, ...new Set(others.map(endOf))), {
    running: qnetds.map(asText),
    others: others.map(asText),
  });
};

/** The checks of the host on which an arbiter's instances run. */
export const ARBITER_CHECKS: readonly Check<ArbiterSeen>[] = [
  // An attacker who takes over one node would otherwise control the arbiter of all customers.
  { code: 'no_customer_key', check: keysVerdict },
  // The one that Debian starts when its package is installed serves any client without TLS.
  { code: 'no_other_qnetd', check: othersVerdict },
  {
    code: 'qnetd_version',
    // Older versions were never tested with this service.
    check: ({ name, probe }) => versionVerdict(name, 'corosync-qnetd', probe.packages.get('corosync-qnetd')),
  },
  // TLS checks the validity of certificates by the host’s own clock.
  { code: 'clock_right', check: ({ name, probe }) => clockVerdict(name, probe.clockOffsetMs, probe.clockMarginMs) },
  BOOT_GUARD_CURRENT,
  RULES_COME_BACK,
];

/** The checks that apply to one host. @param hasRules whether any of its instances has a firewall or a redirect */
export const arbiterChecks = (hasRules: boolean): readonly Check<ArbiterSeen>[] =>
  ARBITER_CHECKS.filter((check) => hasRules || check !== RULES_COME_BACK);

interface TestSeen extends TestResult {
  /** Runs the test again. */
  readonly repeat: Action;
}

const testVerdict = ({ at, jobId, finding, repeat }: TestSeen): CheckVerdict =>
  metIf(
    finding === null,
    { mend: finding?.message ?? '', action: repeat },
    { testedAt: iso(at), jobId, cause: finding?.code ?? null },
  );

/** The results of tests as evidence. An instance has each of these checks from its first such test on. */
export const TEST_CHECKS: Readonly<Record<TestKind, Check<TestSeen>>> = {
  'prove-arbiter': { code: 'split_decided', check: testVerdict },
  'sync-standby': { code: 'standby_ready', check: testVerdict },
};

/** A warning does not keep the standby from taking over. */
export const COPY_CHECK: Check<{ readonly testedAt: Instant; readonly finding: Finding | null }> = {
  code: 'standby_copy_ready',
  check: ({ testedAt, finding }) =>
    metIf(finding?.severity !== 'error', finding?.message ?? '', {
      testedAt: iso(testedAt),
      cause: finding?.code ?? null,
    }),
};
