import { capitalised } from '../capitalised.ts';
import { continueJob, onJob, onNode } from './actions.ts';
import {
  each,
  reportBug,
  messageByReason,
  quoteScript,
  fromScript,
  type Declarations,
  type Detail,
} from './declaration.ts';
import { changeInProgress, jobFrozen, voteNotConfirmed, votesMissing } from './job-obstacles.ts';

const ONLY_WHO_IS_ADMITTED = 'Nothing to do: this says whom the port will admit, or that it admits everybody already.';

export const STEPS = {
  job_frozen: {
    message: jobFrozen,
    remedy: 'Fix the cause, then continue the job. Give it up only if the cause cannot be fixed.',
    action: continueJob,
    see: ['how-to/jobs.md#continue-a-frozen-job'],
  },
  votes_missing: {
    script: quoteScript,
    message: votesMissing,
    remedy: "Just before the change, the node did not see enough votes without the device's. Bring all nodes online.",
  },
  run_not_written: fromScript(
    '`/run` on that host is full or read-only, and nothing was changed. Check with `df /run`, free some space, and try again.',
  ),
  fenced: fromScript(
    "Another process has taken over the job on this host: nothing to do. If no other job of this cluster or arbiter is running, Umpire's clock or the host's is wrong. Correct it, then run `umpire retry`.",
  ),
  change_in_progress: {
    script: quoteScript,
    message: changeInProgress,
    refusal: () => 'The standby has just changed. Try again.',
    remedy:
      'Another job is using the cluster, its arbiter or the host. Wait for it. The message says how it can be ended, which a frozen job needs.',
  },
  packages_unavailable: fromScript(
    'apt failed. Try `apt-get update && apt-get install corosync-qdevice libnss3-tools` on the host.',
  ),
  packages_would_change: fromScript(
    'Umpire changes no installed package, because that can restart services. Do it yourself, on one host at a time: `apt-get install PACKAGE` upgrades one, and `dpkg --configure -a` finishes an interrupted installation. Then try again.',
  ),
  stage_not_writable: fromScript(
    '`/etc/corosync` cannot be written. Check whether its file system is full or read-only, then try again.',
  ),
  stage_missing: fromScript('Somebody deleted the prepared NSS database. Try again.'),
  key_not_made: fromScript(
    '`certutil` failed on that host. Read its output with `umpire log`, fix the cause, and try again.',
  ),
  ...each(['certificate_not_installed', 'certificate_not_valid'], {
    script: quoteScript,
    remedy: "NSS does not accept the certificate. Check the host's clock, then the transcript.",
  }),
  config_not_written: fromScript(
    'The file could not be replaced. Check disk space and permissions, and whether `/etc/pve` has quorum.',
  ),
  reload_failed: {
    script: quoteScript,
    remedy: 'corosync did not load the new file. `journalctl -u corosync` on that node may say why.',
    action: onNode('journalctl -u corosync'),
  },
  qdevice_not_started: {
    script: quoteScript,
    remedy: 'See `journalctl -u corosync-qdevice` on that node. If it could not be enabled, check `df -i /etc`.',
    action: onNode('journalctl -u corosync-qdevice'),
  },
  might_not_start: {
    message: (subject, { detail }: Detail) => `On ${subject}, ${detail}`,
    remedy: 'The job would end a daemon that might not start again. Do what the message says, then try again.',
  },
  qdevice_not_stopped: fromScript(
    '`systemctl stop corosync-qdevice` failed during an undo. Stop it by hand only if all nodes are online.',
  ),
  vote_not_cast: {
    script: quoteScript,
    message: (
      subject: string,
      { totalVotes, expectedDeviceVotes }: Record<'totalVotes' | 'deviceVotes' | 'expectedDeviceVotes', number>,
    ) =>
      `${capitalised(subject)} does not count the votes of the quorum device (${expectedDeviceVotes}); its total is ${totalVotes}. The device may be alive (A) without voting (V). Check the arbiter, the network to it and the certificates.`,
    remedy:
      "The device started, but did not cast its vote within 40 s. On the node, try `nc -vz` with the arbiter's address and port from `corosync.conf`. Then see qnetd's journal: only there is it said whether the certificate was refused.",
  },
  vote_not_confirmed: {
    message: voteNotConfirmed,
    remedy:
      'Within 40 s, nodes and arbiter did not both report `ok` twice in a row. The message says what was found, and `umpire vote` how it is now.',
    see: ['reference/findings.md#vote-states'],
  },
  firewall_admits: {
    message: (
      _subject: string,
      { port, admitted, keepsOthers }: { port: number; admitted: readonly string[]; keepsOthers: boolean },
    ) => {
      const list = admitted.length > 0 ? admitted.join(', ') : 'no one else';
      const kept = keepsOthers
        ? ' Addresses that are already admitted stay admitted until every node has been seen connected.'
        : '';
      return `Port ${port} will admit Umpire, and ${list}.${kept}`;
    },
    remedy: ONLY_WHO_IS_ADMITTED,
  },
  no_firewall: {
    message: (subject: string, { port }: { port: number }) =>
      `Port ${port} of "${subject}" has no firewall, so there is nothing to do.`,
    remedy: ONLY_WHO_IS_ADMITTED,
  },
  firewall_not_moved: {
    message: messageByReason({
      'one-cluster': (_subject, { port, command }: { port: number; command: string }) =>
        `The cluster leaves a port with a firewall for port ${port}, which has none. The move does not close that port: a firewall applies to all its clusters, and it is not known yet from which addresses the nodes will arrive there. To close it, run this after the move: ${command}`,
      'port-shared': 'The cluster loses its firewall, because it will share its new port with clusters that have none.',
    }),
    remedy: 'After the move, close the new port with `umpire firewall`, if all sites there have fixed addresses.',
    see: ['how-to/arbiters.md#close-its-ports'],
  },
  firewall_not_updated: {
    message: (_subject: string, { detail }: Detail) =>
      `The firewall still admits the nodes that have left. ${detail} Run "umpire firewall" for that qnetd to update it.`,
    remedy:
      'No vote is affected. Run `umpire firewall` for that qnetd. It admits the nodes of an off-boarded cluster until that is removed.',
    see: ['how-to/arbiters.md#close-its-ports'],
  },
  firewall_shuts_out: {
    script: quoteScript,
    message: (_subject: string, { detail }: Detail & { strangers: readonly string[] }) =>
      `An unexpected client is connected and would be shut out. Deal with it first: ${detail}`,
    remedy:
      'The firewall would shut out somebody who is connected. The message says who. Register them, revoke their certificate, or, if it is one of your nodes behind an address translation (`client_from_elsewhere`), add its address with `--admit`.',
    see: ['how-to/arbiters.md#close-its-ports'],
  },
  node_address_unknown: {
    message: (subject: string, { address }: { address: string }) =>
      `Node ${address} of "${subject}" is registered by name, and none of its IP addresses is known. Add the one from which it reaches the arbiter with --admit.`,
    remedy: 'A node is registered by name, but firewall rules need addresses. Add its address with `--admit`.',
  },
  firewall_list_full: {
    message: (subject: string, { most, port }: { most: number; port: number }) =>
      `Port ${port} of "${subject}" can admit at most ${most} additional addresses and ranges. Replace the list with --admit-only, or switch the firewall off with --off.`,
    remedy:
      "Replace the list with `--admit-only`, using ranges. If a site's address keeps changing, switch the firewall off.",
  },
  ...each(['nft_missing', 'firewall_not_put', 'firewall_not_dropped'], {
    script: quoteScript,
    remedy:
      'The port is unchanged. Install `nftables` on the arbiter if it is missing, or fix what the message quotes from nft or systemd. `nft list ruleset` there shows the present rules.',
  }),
  qnetd_silent: fromScript('qnetd says how many clients it has, but not which. Try again.'),
  command_failed: {
    message: messageByReason({
      'exit-code': (_subject, { script, exitCode, detail }: Detail & { script: string; exitCode: number }) =>
        `${script} ended with exit code ${exitCode}: ${detail}`,
      'no-status': (subject) => `umpire-device on ${subject} printed no status.`,
    }),
    remedy:
      'A script ended with an unexpected exit code. Read its output with `umpire log`, fix the cause, and try again.',
  },
  vote_not_restored: {
    message: (
      _subject: string,
      { withoutVote, notRead, moreNodes }: Record<'withoutVote' | 'notRead', readonly string[]> & { moreNodes: number },
    ) =>
      [
        withoutVote.length > 0 && `After the undo, the vote is missing on ${withoutVote.join(', ')}.`,
        notRead.length > 0 && `After the undo, the vote could not be checked on ${notRead.join(', ')}.`,
        moreNodes > 0 && `The same applies to ${moreNodes} more.`,
        '"umpire status" says what to do.',
      ]
        .filter(Boolean)
        .join(' '),
    remedy: 'The steps were undone, but a node that had the vote before lacks it now. Follow `umpire status`.',
  },
  step_crashed: {
    message: (_subject: string, { step }: { step: string }) =>
      `The step "${step}" failed because of an internal error. See Umpire’s log for details.`,
    ...reportBug('A bug in Umpire. Its log has the details.'),
  },
  illegal_job_event: {
    message: (_subject: string, { state, direction, event }: { state: string; direction: string; event: string }) =>
      `A job that is ${state} (${direction}) cannot take "${event}".`,
    ...reportBug('A bug in Umpire.'),
  },
  unit_not_enabled: fromScript(
    'The unit is still not enabled after it was unmasked and linked. Check `systemctl cat` for it on the host, reinstall its package if the file is missing, and request the job again.',
  ),
  job_target_gone: {
    message: (_subject: string, { steps, jobId }: { steps: readonly string[]; jobId: string }) => {
      const changed =
        steps.length === 0
          ? 'The job has changed nothing.'
          : `"umpire log ${jobId}" shows what it did on hosts. Remove by hand what is left there.`;
      return `The target of this job is no longer registered. ${changed}`;
    },
    remedy:
      'The cluster or qnetd that the job is about was deleted. Nothing is undone automatically. Remove by hand what the job has left on hosts, and give it up.',
    action: onJob('abandon'),
  },
} satisfies Declarations;
