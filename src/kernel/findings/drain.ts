import { messageByReason, quoteScript, explainedIn, fromScript, type Detail } from './declaration.ts';

const REMOVE_MARK = 'rm /run/umpire/reboot-lock';

type OfGuest = { readonly guestId: number };
type Obstacles = OfGuest & Detail & { readonly reasons: readonly string[] };

export const DRAIN = explainedIn('how-to/nodes.md#patch-a-cluster', {
  node_not_ready: {
    message: messageByReason({
      unreadable: (node) => `The state of ${node}, of its guests or of HA cannot be read.`,
      'ha-silent': (node) => `pve-ha-crm or pve-ha-lrm does not run on ${node}, or has been silent for 30 s.`,
      'ha-disarmed': (node) => `HA is disarmed, so it neither moves nor recovers the guests of ${node}.`,
      'ha-state': (node, { state }: { state: string }) => `For HA, ${node} is "${state}", not "online".`,
      'ha-queue': (node) => `HA has requests that it has not yet carried out, which may concern ${node}.`,
      'ha-guest': (node, { guestId, state }: OfGuest & { state: string }) =>
        `Guest ${guestId} on ${node} has the HA state "${state}", and is neither running nor stopped.`,
    }),
    remedy: 'After a boot, this passes within minutes. Otherwise look at `ha-manager status` on that node.',
  },
  node_busy: {
    message: messageByReason({
      backup: (node) => `Not now: a backup runs on ${node}.`,
      task: (node, { task }: { task: string }) => `Not now: the task "${task}" runs on ${node}.`,
      copy: (node, { guestId }: OfGuest) => `Not now: guest ${guestId} on ${node} is being replicated or migrated.`,
      lock: (node, { guestId }: OfGuest) => `Not now: guest ${guestId} on ${node} is locked.`,
      command: (node, { guestId }: OfGuest) => `Umpire is moving, stopping or starting guest ${guestId} on ${node}.`,
    }),
    remedy:
      'Try again when that has ended. If a guest is locked although no task runs, use `qm unlock` or `pct unlock` with its id.',
  },
  replication_failing: {
    message: (guest: string, { target }: OfGuest & { target: string }) =>
      `The replication of ${guest} to ${target} is failing.`,
    remedy:
      'Run `pvesr status` on its node. After the absence of a node, a job pauses for up to 30 minutes: `pvesr schedule-now` with its id runs it at once.',
  },
  guest_cannot_move: {
    message: (guest: string, { detail }: Obstacles) => `${guest} cannot move while it runs. ${detail}`,
    remedy: 'Remove the obstacle, or allow Umpire to stop this guest and start it again: add its id to `--may-stop`.',
  },
  guest_will_stop: {
    message: (guest: string, { detail, moves }: Obstacles & { moves: boolean }) =>
      `${guest} will stop ${moves ? 'briefly on its way out and back' : 'until its node is back'}. ${detail}`,
    remedy: 'Nothing to do: the request allows that.',
  },
  guest_needs_node: {
    message: (guest: string, { detail, node }: Obstacles & { node: string }) =>
      `${guest} runs on another node, but may hang while ${node} is down. ${detail}`,
    remedy:
      'Shut this guest down first, or move its disks to a storage that does not need that node. If you have tested that it does not, confirm the guest.',
  },
  drain_left_to_owner: {
    message: (node: string) =>
      `Umpire drains only nodes of Proxmox VE. Moving the services of ${node} away and back is the task of the lock’s owner.`,
    remedy: 'Drain the node after the lock is granted, as with `crm node standby`, and undo that before the release.',
  },
  node_not_drained: {
    message: messageByReason({
      guest: (node, { guestId }: OfGuest) => `Guest ${guestId} has not left ${node}.`,
      maintenance: (node) => `${node} is not in HA’s maintenance mode.`,
      'agent-lock': (node) => `HA on ${node} has not released its lock and its watchdog.`,
      moves: (node, { guestId }: OfGuest) => `HA has failed twice to move guest ${guestId} away from ${node}.`,
    }),
    remedy:
      'Do not upgrade or reboot the node. If this lasts, look at its tasks and at `journalctl -u pve-ha-lrm`. Release the lock if it is still held, and take it again.',
  },
  guest_not_running: {
    message: (_subject: string, { guestId, node }: OfGuest & { node: string }) =>
      `Guest ${guestId} does not run on ${node}.`,
    remedy: 'If this lasts, look at the tasks of that node, and start the guest there.',
  },
  guest_command_failed: {
    script: quoteScript,
    message: (node: string, { guestId, command }: OfGuest & { command: string }) =>
      `The command "${command}" has failed for guest ${guestId} on ${node}. "journalctl -u umpire-guest-${guestId}" there says why.`,
    remedy: 'Look at the tasks of that node in Proxmox VE, and remove the cause.',
  },
  ha_request_failed: fromScript(
    'Check `ha-manager status` on that node. A guest in the state `error` has to be disabled first.',
  ),
  waited_in_vain: {
    message: (_subject: string, { detail }: Detail & { isFault: boolean; codes: readonly string[] }) =>
      `Umpire has stopped waiting. ${detail}`,
    remedy:
      'Remove that cause. A drain is undone, so take the lock again afterwards. A return is tried again by itself.',
  },
  node_not_back: {
    message: messageByReason({
      away: (node) => `${node} does not answer.`,
      unsettled: (node) => `${node} is not fully back in its cluster yet.`,
      'same-boot': (node) => `${node} has not rebooted since the lock was granted.`,
    }),
    remedy:
      'Wait for the node, or look at its console and at `umpire status`. If nothing has rebooted it, do so. If it needs no reboot after all, release its lock with `umpire locks release --no-reboot`.',
  },
  guest_not_returned: {
    message: (node: string, { guestId, runsOn }: OfGuest & { runsOn: string }) =>
      `Guest ${guestId} has not come back to ${node}, and stays on ${runsOn}.`,
    remedy: 'Look for the failed migration among the tasks of that node, and move the guest by hand.',
  },
  no_peer_down: {
    message: (node: string) => `${node} sees all other nodes, so it stays in maintenance mode.`,
    remedy: 'Nothing to do. Umpire looks again for as long as a node is reported offline.',
  },
  lock_unknown: {
    script: quoteScript,
    message: (subject: string, { lockId, node }: { lockId: string; node: string }) =>
      `${subject} says that ${node} has the reboot lock ${lockId}, which Umpire does not know, as after a restore. If nobody will reboot that node any more, run "${REMOVE_MARK}" on ${subject}.`,
    remedy: `Make sure that the tool which took that lock has ended, and that its node is back. Then run \`${REMOVE_MARK}\` on each node.`,
  },
  lock_taken_back: {
    message: () => 'The reboot lock was withdrawn or broken while this job ran.',
    remedy: 'The lock says what is left to do. Take it again when you want to patch the node.',
  },
  lock_mark_missing: {
    message: (node: string) => `${node} no longer has the mark of this lock, so it may have rebooted meanwhile.`,
    remedy: 'Do not reboot the drained node. Release the lock, and take it again.',
  },
});
