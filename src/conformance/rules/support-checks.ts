import { needsNameServer, type SupportState } from '../../corosync/facts/support-state.ts';
import type { Action } from '../../kernel/action.ts';
import { isDnsName } from '../../kernel/names.ts';
import { met, metIf, unknown, byRunning, type Check, type CheckEvidence, type CheckVerdict } from './check.ts';
import type { NodeProbe } from './node-probe.ts';

interface Seen {
  readonly probe: Pick<NodeProbe, 'support' | 'running'>;
  /** The digest of the support files that this version installs. */
  readonly supportDigest: string;
  /** Reconciles the cluster, which installs the support files. */
  readonly repair: Action;
}

const UNREAD = { why: 'the state of the support files could not be read' };

/**
 * The digests of the support files of earlier versions: 1.1.0, and the last one without the wait after a boot. Those before had none.
 * `support_state` must go on printing them for those files, which released-support.spec.ts tests.
 */
const RELEASED_DIGESTS: readonly string[] = [
  'd241e9178001874f3b52100708128e042c359601ca9b33cd0db562a7810f2efe',
  '49986394e083e0435a4fa4c72395000de298a2469f4c83c27450cb52d99fe99f',
];

/** What `dueAfter` needs. @param mayBeOlder whether an earlier version of Umpire may have left the node like this */
const filesOf = ({ digest }: SupportState, mayBeOlder = digest === null): CheckEvidence => ({
  files: digest ?? 'none',
  mayBeOlder,
  isReleased: digest === null || RELEASED_DIGESTS.includes(digest),
});

const deviceRestarts = ({ probe: { support }, repair }: Seen): CheckVerdict => {
  if (support === null) return unknown(UNREAD);
  const { isSupervised } = support;
  const problem = 'umpire-supervisor does not run, so an upgrade of corosync-qdevice would leave the device stopped.';
  return metIf(isSupervised, byRunning(repair, problem), { isSupervised, ...filesOf(support) });
};

const voteWithoutDns = ({ probe: { support, running }, repair }: Seen): CheckVerdict => {
  const host = running?.get('quorum.device.net.host');
  if (host === undefined) return unknown({ why: 'the address that the device dials could not be read' });
  if (!isDnsName(host)) return met({ host });
  if (support === null) return unknown(UNREAD);
  const problem = `The node has not stored the address of ${host}, so it gets no vote while its name server is down.`;
  const evidence = { host, stored: support.storedNames, ...filesOf(support) };
  return metIf(!needsNameServer(support, host), byRunning(repair, problem), evidence);
};

const canRunAlone = ({ probe: { support }, repair }: Seen): CheckVerdict => {
  if (support === null) return unknown(UNREAD);
  const problem = 'umpire-alone is missing, and "pvecm expected 1" gives no quorum to a node with a device.';
  return metIf(support.canRunAlone, byRunning(repair, problem), {
    canRunAlone: support.canRunAlone,
    ...filesOf(support),
  });
};

const filesAreCurrent = ({ probe: { support }, supportDigest, repair }: Seen): CheckVerdict => {
  if (support === null) return unknown(UNREAD);
  const isCurrent = support.digest === supportDigest;
  const problem = 'The support files are missing, were changed, or are those of another version of Umpire.';
  return metIf(isCurrent, byRunning(repair, problem), filesOf(support, !isCurrent));
};

/** The checks of the support files. An older version of the files passes all but the last. */
export const SUPPORT_CHECKS: readonly Check<Seen>[] = [
  { code: 'device_restarts', check: deviceRestarts },
  { code: 'vote_without_dns', check: voteWithoutDns },
  { code: 'can_run_alone', check: canRunAlone },
  { code: 'support_files_current', check: filesAreCurrent },
];
