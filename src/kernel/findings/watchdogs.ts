import { MAX_NAMED } from '../in-order.ts';
import { onNode } from './actions.ts';
import { each, quoteScript, fromScript, type Declarations, type Detail } from './declaration.ts';

const ADJUST_SBD = 'Run "umpire onboard" or "umpire reconcile" with --adjust-sbd';

const RESTARTS =
  'sbd and Pacemaker restart on one node at a time, in maintenance mode: resources keep running, but are not recovered meanwhile.';

const ABOUT_TIMEOUTS =
  'Nothing to do: Umpire sets the timeouts of sbd and Pacemaker to fit the device. Long timeouts are safe, but delay the recovery from a failed node.';

const ABOUT_HA = {
  remedy:
    'Check with `ha-manager status` that HA is as you want it during the job. Only an armed HA restarts the guests of a node that fails meanwhile.',
  see: ['how-to/watchdogs.md#ha-on-proxmox-ve'],
};

export const ARM_HA = 'ha-manager crm-command arm-ha';

const IF_UMPIRE_DIES =
  'If Umpire dies or loses the nodes in the second in which it hands the vote over, and then a node fails, the survivor has no quorum until Umpire is back or you finish by hand. HA resets it after a minute.';

/** A command, and the quorate node on which to run it. */
interface OnHost {
  readonly command: string;
  readonly host: string;
}

interface FrozenGuests extends Partial<OnHost> {
  readonly guests: readonly string[];
  readonly nodes: readonly string[];
}

interface Timeouts {
  readonly watchdogSeconds: number;
  readonly syncSeconds: number;
}

export const WATCHDOGS = {
  sbd_timeout_too_short: {
    script: quoteScript,
    message: (subject: string, { watchdogSeconds, syncSeconds, setting }: Timeouts & { setting: string }) =>
      `The watchdog timeout of sbd on ${subject} is ${watchdogSeconds} s, shorter than the device's sync_timeout of ${syncSeconds} s. With a device, sbd would reset the node within seconds. ${ADJUST_SBD}: it sets ${setting} on every node while resources keep running.`,
    remedy:
      "With a device, sbd resets every node whose watchdog timeout is shorter than the device's `sync_timeout` (30 s by default). Run `umpire onboard` or `umpire reconcile` with `--adjust-sbd`.",
    see: ['how-to/watchdogs.md'],
  },
  sbd_settings_not_applied: {
    message: (subject: string, { syncSeconds }: Timeouts) =>
      `/etc/default/sbd on ${subject} was changed after sbd started, so sbd may still use a watchdog timeout that is shorter than the device's sync_timeout of ${syncSeconds} s. ${ADJUST_SBD}: it restarts sbd while resources keep running.`,
    remedy:
      'sbd started before its settings were last changed. Repeat this with `--adjust-sbd`, which restarts it safely.',
  },
  sbd_would_need_its_disk: {
    message: (_subject: string, { detail }: Detail) => detail,
    remedy: 'Follow the message, then repeat this. Umpire does not write to the disk of sbd.',
    see: ['how-to/watchdogs.md#sbd-with-a-disk'],
  },
  sbd_not_adjustable: {
    message: (_subject: string, { seconds, detail }: Detail & { seconds: number }) =>
      `The watchdog timeout of sbd cannot be raised to ${seconds} s: ${detail}. Fix this, or set the timeout by hand.`,
    remedy: 'Remove the obstacle that the message names, or set the timeouts by hand.',
    see: ['how-to/watchdogs.md'],
  },
  sbd_timeout_raised: {
    message: (_subject: string, { changes }: { seconds: number; changes: readonly string[] }) =>
      `The job changes ${changes.join(', ')}, so recovery from a failed node will take longer. ${RESTARTS}`,
    remedy: ABOUT_TIMEOUTS,
  },
  sbd_timeout_restored: {
    message: (_subject: string, { changes }: { changes: readonly string[] }) =>
      `Once the device is gone, the job changes ${changes.join(', ')}. ${RESTARTS}`,
    remedy: ABOUT_TIMEOUTS,
  },
  sbd_timeout_kept: {
    message: (_subject: string, { detail }: Detail) =>
      `The timeouts of sbd and Pacemaker that were raised for the device stay as they are: ${detail}. Comments in /etc/default/sbd have the previous values.`,
    remedy: ABOUT_TIMEOUTS,
  },
  sbd_needs_both_nodes: {
    message: (subject: string) =>
      `Without the device, two_node applies again, and sbd would reset ${subject} because sbd does not run on the other node. Start Pacemaker there first, which starts sbd.`,
    remedy:
      'With `two_node`, sbd must run on both nodes. Start Pacemaker on the other one. If its timeout is too short for that, first run `umpire reconcile --adjust-sbd`.',
  },
  sbd_survives_no_loss: {
    message: () =>
      'Without the device, this cluster survives no loss, although two_node keeps its quorum: when either node fails, sbd resets the other.',
    remedy: 'Keep the device, or add a third node. With `two_node`, an sbd without a disk needs both nodes.',
    see: ['how-to/watchdogs.md#diskless-sbd'],
  },
  sbd_settings_changed: fromScript(
    'Someone changed `/etc/default/sbd` or a fencing timeout during the job, and their edit stays. Request the job again. If it is frozen, revert the edit and retry.',
  ),
  ...each(['sbd_not_restarted', 'pacemaker_not_settled', 'pacemaker_not_changed', 'two_node_not_set'], {
    script: quoteScript,
    remedy:
      'See `crm_mon -1` and `journalctl -u sbd -u pacemaker -u corosync` on that node. If the job is frozen, Pacemaker may be in maintenance mode until you retry it.',
  }),
  ha_disarmed_meanwhile: {
    message: () =>
      'The job disarms HA while corosync.conf changes. If a node fails meanwhile, its guests stay off until it returns or you recover them by hand, even after HA is armed again. Without "disarmHa", HA would restart them.',
    ...ABOUT_HA,
  },
  ha_stays_armed: {
    message: (_subject: string, { mayDisarm, handsOver }: { mayDisarm: boolean; handsOver: boolean }) => {
      const why = mayDisarm ? ', because disarming needs Proxmox VE 9.2 on all nodes' : '';
      return `The job leaves HA armed${why}.${handsOver ? ` ${IF_UMPIRE_DIES}` : ''}`;
    },
    ...ABOUT_HA,
  },
  ha_already_disarmed: {
    message: () => 'HA is already disarmed. The job will not arm it.',
    ...ABOUT_HA,
  },
  ha_disarmed: {
    message: (_subject: string, { command, host }: OnHost) =>
      `HA is disarmed, so it would not restart the guests of a node that fails. Unless a job or an administrator still needs that, run "${command}" on ${host}.`,
    remedy: 'HA recovers no guest while it is disarmed. Run `ha-manager crm-command arm-ha` on a node with quorum.',
    see: ['how-to/watchdogs.md#ha-on-proxmox-ve'],
  },
  guests_frozen: {
    message: (_subject: string, { guests, nodes, command, host }: FrozenGuests) => {
      const away = nodes.join(', ');
      const otherwise = command
        ? `If that takes too long, make sure that ${away} is powered off, or the guests would run twice. Then run "${command}" on ${host}.`
        : 'It still answers, so the guests may be running there.';
      const more = guests.length > MAX_NAMED ? ` and ${guests.length - MAX_NAMED} more` : '';
      return `HA has put ${guests.slice(0, MAX_NAMED).join(', ')}${more} on ${away} into its state "freeze", and restarts no such guest on another node. Bring ${away} back into the cluster. ${otherwise}`;
    },
    remedy:
      "A guest leaves HA's state `freeze` only when its own node returns. Bring that node back, or power it off and run the command that `umpire vote --findings` then shows.",
    see: ['how-to/watchdogs.md#guests-in-has-state-freeze'],
  },
  ha_state_unknown: {
    message: () =>
      'The state of HA cannot be read from /etc/pve/ha/manager_status or a node’s lrm_status, so HA may be armed. Check "ha-manager status" and try again, or go ahead without disarming: --option disarmHa=false.',
    remedy:
      "HA's status files in `/etc/pve` cannot be read, so HA may be armed. Check `ha-manager status` and try again, or repeat this with `--option disarmHa=false` to leave HA as it is.",
  },
  ha_not_disarmed: fromScript(
    'Wait until `ha-manager status` shows no migration or recovery, or repeat this with `--option disarmHa=false`.',
  ),
  ha_not_armed: {
    script: quoteScript,
    message: (_subject: string, { detail }: Detail) =>
      `${detail} The nodes will try again by themselves. To arm HA now, run "ha-manager crm-command arm-ha".`,
    remedy: "Run `ha-manager crm-command arm-ha` on a node, or wait for the nodes' timers.",
    action: onNode(ARM_HA),
  },
} satisfies Declarations;
