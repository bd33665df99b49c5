import type { SafetyPromise } from './promise.ts';

/** That ports, printed commands, HA and sbd do not undo what the vote protects. */
export const SAFEGUARDS: readonly SafetyPromise[] = [
  {
    never:
      '**Make a vote depend on a list of addresses unasked**. A port gets a [firewall](../how-to/arbiters.md#close-its-ports) only on request, with a warning if its nodes are behind an address translation.',
    invariants: [34],
    proofs: [
      ['unit/votes/firewall/vote-rules.spec.ts', 'with a note until the address is declared fixed'],
      ['e2e/firewall.spec.ts', 'stays open by default when the outside address changes'],
    ],
    more: [
      ['e2e/redirect.spec.ts', '(invariant 34)'],
      ['e2e/leaving-firewall.spec.ts', 'closes no other port'],
    ],
    mutations: [
      {
        what: 'does not warn of a single translated address',
        file: 'src/votes/rules/firewall/port-firewall.ts',
        from: 'undeclared.length === 0',
        to: 'undeclared.length <= 1',
      },
    ],
  },
  {
    never:
      "**Make a vote depend on the site's name server**, which may itself wait for quorum. Each node [stores the arbiter's address](../explanation/last-node.md#the-vote-needs-no-name-server).",
    invariants: [38],
    proofs: [
      ['unit/corosync/scripts/umpire-supervisor.spec.ts', 'the files of a device that dials a name'],
      ['unit/corosync/scripts/support-files.spec.ts', 'the files of a device that dials a name'],
      ['e2e/survivor.spec.ts', 'after a power cut, when one node is back and no name server answers'],
      ['unit/changes/hand-over/model.spec.ts', 'never has two quorate partitions, can always finish'],
    ],
    more: [
      ['e2e/support-files.spec.ts', 'let the same devices reconnect while no name server answers'],
      ['e2e/support-files.spec.ts', 'follow a name that moves, and a node with the old address gets no vote there'],
      ['e2e/support-files.spec.ts', 'after /etc/hosts was replaced'],
    ],
    mutations: [
      {
        what: 'forgets the address when no name server answers',
        file: 'src/corosync/scripts/umpire-supervisor.sh',
        from: '  [ -n "$found" ] || return 0\n',
        to: '',
      },
      {
        what: 'mounts the files of the device over those of the node',
        file: 'src/corosync/scripts/umpire-supervisor.sh',
        from: ' && [ ! "/proc/$pid/ns/mnt" -ef /proc/1/ns/mnt ]',
        to: '',
      },
    ],
  },
  {
    never:
      '**Leave a device stopped after an upgrade**. The node [starts it again](../explanation/last-node.md#the-device-starts-by-itself), unless it is held or disabled.',
    proofs: [
      ['unit/corosync/scripts/support-files.spec.ts', 'starts again if an upgrade has stopped it'],
      ['e2e/survivor.spec.ts', 'when both nodes were patched, and then one dies'],
    ],
    more: [
      ['e2e/support-files.spec.ts', 'start the device after an upgrade of %s'],
      ['e2e/support-files.spec.ts', 'start no device that is'],
    ],
    mutations: [
      {
        what: 'does not recognise the start of an upgrade',
        file: 'src/corosync/scripts/umpire-supervisor.sh',
        from: 'half-* | unpacked)',
        to: 'unpacked)',
      },
    ],
  },
  {
    never:
      '**Keep quiet about a router that is a guest of the cluster**, where the nodes of Proxmox VE show it. Such a vote [needs the quorum that it is meant to give](../how-to/routers.md#the-router-is-a-guest), and the plan, conformance and `what-if` say so.',
    invariants: [38],
    proofs: [
      ['unit/changes/onboard/rules/rules.spec.ts', 'with a warning if the router is a guest'],
      ['e2e/site-upkeep.spec.ts', 'warns of a router that is a guest'],
    ],
    mutations: [
      {
        what: 'leaves the router out of the plan',
        file: 'src/changes/rules/gates/cluster-gates.ts',
        from: '[...guestArbiterFindings(situation), ...guestRouterFindings(situation)]',
        to: 'guestArbiterFindings(situation)',
      },
    ],
  },
  {
    never:
      '**Print a command that harms a member of a cluster when it is run as printed**. A command for a node that has left, or one that restarts a qnetd or a device that may be voting, first checks the host that it runs on (`src/kernel/guarded-commands.ts`). The exception is a cluster with two votes, where one side has to be stopped.',
    invariants: [40],
    proofs: [
      ['unit/kernel/guarded-commands.spec.ts', 'a printed command (invariant 40)'],
      ['e2e/site-upkeep.spec.ts', 'replaced under its old name, and prints nothing that harms it'],
      ['e2e/site-upkeep.spec.ts', 'work there, and change nothing on a member'],
      ['e2e/site-upkeep.spec.ts', 'for a deleted tunnel that removes no other'],
      ['e2e/site-upkeep.spec.ts', 'prints no restart that takes the vote from the last node'],
      ['features/votes/visitors.spec.ts', 'is no stranger at the other qnetd'],
    ],
    more: [
      ['e2e/stranded.spec.ts', 'when the other loses power'],
      ['e2e/changed-sites.spec.ts', 'gets no command for frozen guests'],
    ],
    mutations: [
      {
        what: 'restarts a device that quorum needs for one vote',
        file: 'src/kernel/guarded-commands.ts',
        from: 'y && n<q',
        to: 'y && n<q-1',
      },
    ],
  },
  {
    never:
      '**Point nodes at an arbiter that they cannot reach.** Each node tries the port during the plan, and a TLS handshake before `corosync.conf` is touched.',
    proofs: [
      ['features/changes/arbiter-port.spec.ts', 'ends the job before corosync.conf is touched'],
      ['e2e/firewall.spec.ts', 'is tried again with TLS before corosync.conf is touched'],
    ],
    mutations: [
      {
        what: 'tries the handshake on the first node only',
        file: 'src/changes/steps/device/device-stages.ts',
        from: 'start.map((node) =>\n      proveHandshake',
        to: 'start.slice(0, 1).map((node) =>\n      proveHandshake',
      },
    ],
  },
  {
    never:
      '**Keep a cluster from recovering the guests of a lost node**, unless a person asked for that. Jobs [leave HA armed](../how-to/watchdogs.md#ha-on-proxmox-ve). One that was asked to disarm it warns in its plan, and arms it again before it freezes. If a node dies in a hand-over, the survivor has quorum again long before its watchdog expires, [provided that Umpire runs](../explanation/safety.md#the-hand-over).',
    invariants: [37],
    proofs: [
      ['e2e/ha.spec.ts', 'restarts the guest of a node that dies in a job (invariant 37)'],
      ['unit/changes/watchdogs/watchdogs.spec.ts', 'stays armed unless the request says otherwise (invariant 37)'],
      ['unit/votes/rules/ha.spec.ts', 'guests that HA has frozen (invariant 37)'],
    ],
    more: [['e2e/ha.spec.ts', 'has HA armed before a job that disarmed it freezes']],
    mutations: [
      {
        what: 'disarms HA unasked',
        file: 'src/changes/steps/watchdogs/rules/ha.ts',
        from: "!mayDisarm || states.has('always-armed')",
        to: "states.has('always-armed')",
      },
    ],
  },
  {
    never:
      "**Onboard a cluster that sbd would then reset**, because its watchdog timeout is shorter than the device's `sync_timeout`. Umpire can [adjust it](../how-to/watchdogs.md) as part of the job.",
    invariants: [31],
    proofs: [
      [
        'unit/changes/rules/gates/kept-device-gates.spec.ts',
        'a change that adds or keeps a device is refused where sbd would reset the nodes (invariant 31)',
      ],
      ['e2e/sbd.spec.ts', 'is not onboarded with the settings that Debian ships'],
    ],
    more: [
      ['e2e/watchdogs.spec.ts', 'No change resets a node'],
      ['e2e/sbd-disk.spec.ts', 'is not onboarded with the timeout that sbd writes to a disk by default'],
    ],
    mutations: [
      {
        what: 'only warns of the short timeout',
        file: 'src/changes/rules/gates/config-gates.ts',
        from: "return error('sbd_timeout_too_short', address, { ...params, setting })",
        to: "return { ...error('sbd_timeout_too_short', address, { ...params, setting }), severity: 'warning' }",
      },
    ],
  },
  {
    never:
      '**Call a vote `ok` that the next failure would end.** A node whose corosync could not store its state puts the vote at risk, and `what-if` does not count on it. A qnetd that could not open its database again fails a check while it still runs. [What else the daemons need](../decisions/0028-ok-covers-the-next-start.md), and what is not checked.',
    invariants: [52],
    proofs: [
      ['unit/votes/rules/unwritable-node.spec.ts', 'a node whose corosync cannot store its state (invariant 52)'],
      ['unit/corosync/scripts/state-directory.spec.ts', 'the state directory of corosync (invariant 52)'],
      ['unit/corosync/scripts/start-needs.spec.ts', '(invariant 52)'],
      ['features/changes/new-connections.spec.ts', 'is refused, with the node and the port'],
      ['e2e/next-start.spec.ts', 'does not count on a node whose disk is read-only'],
      ['e2e/next-start.spec.ts', 'finds a qnetd that could not open its database again'],
    ],
    more: [
      ['e2e/next-start.spec.ts', 'still names the disk after corosync has exited over it'],
      ['e2e/next-start.spec.ts', 'quotes the error of a qnetd that keeps failing'],
    ],
    mutations: [
      {
        what: 'counts on a node that will exit',
        file: 'src/votes/rules/prediction.ts',
        from: ', ...exitingIn(situation, failure)]',
        to: ']',
      },
      {
        what: 'looks at the disk outside the mounts of corosync',
        file: 'src/corosync/scripts/state-directory.sh',
        from: 'view=/proc/$pid/root',
        to: 'view=/',
      },
      {
        what: 'opens the database of qnetd as root',
        file: 'src/corosync/scripts/start-needs.sh',
        from: `'QNetd Cert' "$@"`,
        to: `'QNetd Cert'`,
      },
    ],
  },
];
