import { explainedIn } from './declaration.ts';

export const REBOOT_LOCKS = explainedIn('how-to/nodes.md#patch-a-cluster', {
  lock_held: {
    message: (_subject: string, { node, owner }: { lockId: string; node: string; owner: string | null }) =>
      `${node} is being patched${owner === null ? '' : ` by ${owner}`}, and has the reboot lock.`,
    remedy:
      'Wait until the lock is released. If its owner has given up, check that the node is back, and break the lock with `umpire locks break`.',
  },
  lock_at_qnetd: {
    message: () => 'A node of a cluster of this qnetd has the reboot lock, so the other may need the arbiter’s vote.',
    remedy: 'Wait until the lock is released. `umpire locks` shows who has it.',
  },
  lock_missing: {
    message: () => 'Only a reboot lock starts this job.',
    remedy: 'Take the lock, as `umpire patch` does.',
  },
  lock_of_another: {
    refusal: () => 'Only the token that has taken this lock can release it, and it must name the same owner.',
    remedy: 'Let its owner release it. If that has given up, check that the node is back, and break the lock.',
  },
  arbiter_maintenance_near: {
    message: (_subject: string, { from }: { from: string }) =>
      `The arbiter has maintenance from ${from}. Without its vote, the cluster would stop while a node reboots.`,
    remedy: 'Patch the cluster after that maintenance, or ask for a lock that is due before it.',
  },
  lock_unsafe: {
    message: (node: string, { isPeerDown, stopped }: { isPeerDown: boolean; stopped: readonly number[] }) =>
      [
        `Do not upgrade or reboot ${node} now: another node ${isPeerDown ? 'is down' : 'lacks the arbiter’s vote'}, so the cluster could stop.`,
        ...(stopped.length > 0 ? [`These guests stay off until the lock is released: ${stopped.join(', ')}.`] : []),
      ].join(' '),
    remedy:
      'Make sure that no reboot is under way or scheduled on that node. Repair what `umpire status` names, and then go on.',
  },
  lock_withdrawn: {
    message: () => 'Its owner gave the lock back before the node was patched.',
    remedy: 'Take the lock again when you want to patch the node.',
  },
  lock_broken: {
    message: (node: string, { usesHa }: { usesHa: boolean }) =>
      usesHa
        ? `The lock was broken, so Umpire brings no guest back to ${node}. End its maintenance mode when it is back: ha-manager crm-command node-maintenance disable ${node}`
        : `The lock was broken, so Umpire does not check that ${node} is back, and brings no guest back to it.`,
    remedy:
      'End any maintenance mode. Then move back the guests that the lock has moved, and start those that it has stopped.',
  },
});
