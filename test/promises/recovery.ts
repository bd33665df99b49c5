import type { SafetyPromise } from './promise.ts';

/** That a cluster still has its vote, and can recover, when something else fails. */
export const RECOVERY: readonly SafetyPromise[] = [
  {
    never:
      '**Need the first server, its database or the key file to bring the votes back.** A [standby](../how-to/second-server.md) starts every qnetd with one command. It never does so by itself, or while the first server answers, and that server starts nothing when it boots again, also if the standby has its address. Its key for asking the standby about that can do nothing else.',
    invariants: [46],
    proofs: [
      ['unit/corosync/scripts/take-over.spec.ts', 'the votes of a take-over'],
      ['unit/corosync/scripts/take-over.spec.ts', 'the first server at its boot'],
      ['unit/corosync/scripts/take-over.spec.ts', 'the key of the first server on the standby'],
      ['unit/corosync/scripts/take-over.spec.ts', 'a job on a host whose address another one has too'],
      ['e2e/second-server.spec.ts', 'starts nothing by itself when the first server has no power'],
      ['e2e/second-server.spec.ts', 'brings the votes back without the first server, its database or the key file'],
    ],
    more: [
      ['e2e/second-server.spec.ts', 'stays stopped on the first server while the standby has its address'],
      ['e2e/second-server.spec.ts', 'lets no job start a qnetd there'],
      ['e2e/take-over-faults.spec.ts', 'has exactly one arbiter if the first server gets its power'],
      ['e2e/take-over-faults.spec.ts', 'never has two arbiters if it is killed'],
      ['e2e/take-over-faults.spec.ts', 'lets the first server boot while the standby is off'],
    ],
    mutations: [
      {
        what: 'takes over although the first server answers',
        file: 'src/corosync/scripts/take-over-votes.sh',
        from: '! sshd_answers || refuse',
        to: 'true || refuse',
      },
      {
        what: 'needs the key file for the votes',
        file: 'src/corosync/scripts/take-over-votes.sh',
        from: '[ -L "$qnetd_database" ] ||',
        to: '[ -L "$qnetd_database" ] && [ -e "$copy/key" ] ||',
      },
      {
        what: 'does not tell the first server of the take-over',
        file: 'src/corosync/scripts/take-over-votes.sh',
        from: '644 took-over',
        to: '644 standby',
      },
      {
        what: 'lets the replaced server start',
        file: 'src/corosync/scripts/ask-standby.sh',
        from: 'took-over) remember_replacement; return 1 ;;',
        to: 'took-over) break ;;',
      },
      {
        what: 'starts although the standby and DNS are silent',
        file: 'src/corosync/scripts/ask-standby.sh',
        from: '[ -n "$found" ] && ! printf',
        to: '! printf',
      },
      {
        what: 'starts although the silent standby has its address',
        file: 'src/corosync/scripts/ask-standby.sh',
        from: 'if ! is_address_unmoved; then',
        to: 'if false; then',
        first: ['unit/corosync/scripts/take-over.spec.ts', 'if another host has its address'],
      },
      {
        what: 'lets a job start a qnetd although the standby has its address',
        file: 'src/corosync/scripts/run-qnetd.sh',
        from: '  require_own_address\n',
        to: '',
        first: ['unit/corosync/scripts/take-over.spec.ts', 'neither waives the guard'],
      },
      {
        what: 'lets the key of the first server forward ports',
        file: 'src/corosync/scripts/put-copy.sh',
        from: 'restrict,command',
        to: 'command',
        first: ['unit/corosync/scripts/take-over.spec.ts', 'forwards no port'],
      },
    ],
  },
  {
    never:
      '**Leave the last node without a way to get quorum.** A person at its console can [run it alone](../how-to/run-alone.md), without Umpire and without the arbiter. It gets its device back by itself when the other nodes have joined.',
    invariants: [39],
    proofs: [
      ['unit/corosync/scripts/support-files.spec.ts', 'gets quorum from a person'],
      ['unit/corosync/scripts/umpire-alone.spec.ts', 'a node that runs alone and loses quorum'],
      ['e2e/run-alone.spec.ts', 'gets quorum from a person, without Umpire and the arbiter'],
      ['e2e/run-alone.spec.ts', 'does not run alone while it has quorum, or while the other node has the vote'],
      ['e2e/run-alone.spec.ts', 'gets its device back when the other node has joined, and never loses quorum'],
    ],
    more: [
      ['e2e/run-alone.spec.ts', 'runs alone after a boot with a held device, and leaves the hold'],
      ['e2e/run-alone.spec.ts', 'gets quorum and returns by the steps for a node without the command'],
      ['e2e/run-alone-larger.spec.ts', 'The last node of a larger cluster'],
    ],
    mutations: [
      {
        what: 'lowers the expected votes, but leaves the device its vote',
        file: 'src/corosync/scripts/umpire-alone.sh',
        from: 'cmap -s quorum.device.votes u32 0 && quorumtool -e 1',
        to: 'quorumtool -e 1',
      },
      {
        what: 'lowers the quorum again after another node has been seen',
        file: 'src/corosync/scripts/umpire-alone.sh',
        from: '$(corosync_run) $joins"',
        to: '$(corosync_run)"',
      },
    ],
  },
  {
    never:
      '**Let the arbiter vote for another node while one that runs alone is connected to it.** That node [reserves the vote](../explanation/last-node.md#a-node-that-runs-alone-reserves-the-vote), and keeps its quorum when the connection fails again.',
    invariants: [39],
    proofs: [
      ['unit/corosync/scripts/umpire-alone.spec.ts', '(invariant 39)'],
      ['unit/corosync/scripts/support-files.spec.ts', 'gets quorum from a person'],
      ['unit/corosync/lone-node/model.spec.ts', 'a node that runs alone, with %s'],
      ['e2e/survivor.spec.ts', 'when it runs alone, and its peer returns cut off'],
    ],
    more: [
      ['e2e/run-alone.spec.ts', 'so that the other node neither gets it nor may run alone'],
      ['e2e/run-alone.spec.ts', 'if the other node reaches the arbiter first, and takes the vote back'],
      ['e2e/run-alone-larger.spec.ts', 'keeps the vote from two nodes that start together'],
    ],
    mutations: [
      {
        what: 'leaves the device of a node that runs alone off',
        file: 'src/corosync/scripts/umpire-alone.sh',
        from: 'quorumtool -e 1 || return\n  start_device',
        to: 'quorumtool -e 1',
        first: ['unit/corosync/scripts/support-files.spec.ts', 'gets quorum from a person'],
      },
      {
        what: 'keeps quorum although another node has the vote',
        file: 'src/corosync/scripts/umpire-alone.sh',
        from: 'is_connected || was_refused 0; }; then give_up; fi',
        to: 'is_connected || was_refused 0; }; then force_quorum; fi',
        first: ['unit/corosync/scripts/umpire-alone.spec.ts', 'gives up if'],
      },
      {
        what: 'lets a node that has met a reservation go on asking',
        file: 'src/corosync/scripts/umpire-alone.sh',
        from: ': >"$waiting"\n    stop_device',
        to: ': >"$waiting"',
        first: ['unit/corosync/scripts/umpire-alone.spec.ts', 'keeps its device off'],
      },
      {
        what: 'believes what any account logs under the name of the device',
        file: 'src/corosync/scripts/umpire-alone.sh',
        from: '-u "$unit" --since',
        to: '-t corosync-qdevice --since',
        first: ['unit/corosync/scripts/umpire-alone.spec.ts', 'does not believe'],
      },
    ],
  },
  {
    never:
      '**Stop the vote before the guests in a shutdown.** The device and VPNs [stop after the guests and HA](../explanation/last-node.md#a-shutdown-keeps-the-vote), so the last node is not reset, and a boot does not wait for them.',
    invariants: [42],
    proofs: [
      ['unit/corosync/scripts/support-files.spec.ts', 'a shutdown stops the device after the guests and HA'],
      ['unit/corosync/scripts/support-files.spec.ts', 'a shutdown stops VPNs after the guests and HA'],
      ['e2e/survivor.spec.ts', 'when a UPS shuts both nodes down'],
      ['e2e/survivor.spec.ts', 'when it reboots, and the guests do not wait'],
      ['e2e/sbd.spec.ts', 'keeps its vote in a shutdown of both nodes'],
    ],
    mutations: [
      {
        what: 'forgets Pacemaker in the order of a shutdown',
        file: 'src/corosync/node-support.ts',
        from: ' pacemaker.service',
        to: '',
      },
      {
        what: 'forgets WireGuard in the order of a shutdown',
        file: 'src/corosync/scripts/support-files.sh',
        from: 'wg-quick ',
        to: '',
      },
      {
        what: 'sets up the order of a shutdown only until the next boot',
        file: 'src/corosync/node-support.ts',
        from: 'ExecStartPost=-+/usr/bin/systemctl start --no-block umpire-stop-order.service\n',
        to: '',
      },
      {
        what: 'installs the order of a shutdown without putting it into effect',
        file: 'src/corosync/node-support.ts',
        from: 'RemainAfterExit=yes\n',
        to: '',
        lab: { file: 'e2e/survivor.spec.ts', after: [] },
      },
    ],
  },
  {
    never:
      '**Let a node take the vote at once when it boots without a peer that may have newer data, or may run alone.** It [lets the other go first](../explanation/last-node.md#a-node-that-boots-waits-for-the-others), for five minutes at most. Only a person can end the wait earlier, or the wait for a node that was running alone.',
    invariants: [47],
    proofs: [
      ['unit/corosync/scripts/boot-wait.spec.ts', '(invariant 47)'],
      ['unit/corosync/scripts/support-files.spec.ts', 'systemd does not start a device that waits'],
      ['unit/corosync/boot-wait/model.spec.ts', 'nodes that wait after a boot'],
      ['features/changes/start-device.spec.ts', 'beside a node that waits'],
      ['e2e/boot-wait.spec.ts', 'gets no vote if it stopped first'],
      ['e2e/boot-wait.spec.ts', 'lets a lone node reserve the vote first'],
      ['e2e/boot-wait.spec.ts', 'keeps its device off when the lone node goes silent'],
      ['e2e/boot-wait.spec.ts', 'takes the vote once a person states that the other node is off'],
    ],
    more: [['e2e/boot-wait.spec.ts', 'in other situations']],
    mutations: [
      {
        what: 'lets a node go first that may have missed changes',
        file: 'src/corosync/scripts/last-members.sh',
        from: '[ -s "$last_members" ] && ! grep',
        to: '! grep',
      },
      {
        what: 'lets the node that ran last go at once',
        file: 'src/corosync/scripts/boot-wait.sh',
        from: 'then deadline=0; fi',
        to: 'then deadline=0 head_start=0; fi',
      },
      {
        what: 'counts 30 s from the first answer of the arbiter',
        file: 'src/corosync/scripts/boot-wait.sh',
        from: "{ first_answer='' last_answer='' && return; }",
        to: 'return',
      },
      {
        what: 'leaves a started device on in a break',
        file: 'src/corosync/scripts/boot-wait.sh',
        from: '  systemctl stop --no-block "$unit"\n',
        to: '',
      },
      {
        what: 'holds HA back for longer than it should',
        file: 'src/corosync/scripts/boot-wait.sh',
        from: 'ha_patience=600',
        to: 'ha_patience=900',
      },
      {
        what: 'lets systemd start a device that waits',
        file: 'src/corosync/node-support.ts',
        from: '! -e /run/umpire-alone.booting -a ',
        to: '',
        first: ['unit/corosync/scripts/support-files.spec.ts', 'systemd does not start a device that waits'],
      },
      {
        what: 'ends the wait without the word of a person',
        file: 'src/changes/kinds/start-device/rules/decide.ts',
        from: 'return otherNodesAreOff',
        to: 'return otherNodesAreOff !== false',
        first: ['features/changes/start-device.spec.ts', 'is refused until a person states'],
      },
    ],
  },
  {
    never: '**Stop, park or test a qnetd that a cluster still needs**, even if no client is connected.',
    proofs: [
      ['unit/changes/steps/former-hosts.spec.ts', 'a qnetd on a former host'],
      ['unit/corosync/scripts/refusals.spec.ts', 'retire-stock-qnetd.sh'],
      ['e2e/failover.spec.ts', 'keeps the qnetd on its old host that a cluster without power still needs'],
    ],
    mutations: [
      {
        what: 'overlooks a cluster that was left behind',
        file: 'src/inventory/arbiters/rules/dependency.ts',
        from: "kind !== 'taken-over'",
        to: "kind === 'unfinished-move'",
      },
      {
        what: 'takes a cluster for adopted if its name is part of another',
        file: 'src/corosync/scripts/retire-stock-qnetd.sh',
        from: 'grep -qxF -e',
        to: 'grep -qF -e',
      },
    ],
  },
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
    more: [['e2e/watchdogs.spec.ts', 'No change resets a node']],
    mutations: [
      {
        what: 'only warns of the short timeout',
        file: 'src/changes/rules/gates/kept-device-gates.ts',
        from: "return error('sbd_timeout_too_short', address, { ...params, setting })",
        to: "return { ...error('sbd_timeout_too_short', address, { ...params, setting }), severity: 'warning' }",
      },
    ],
  },
];
