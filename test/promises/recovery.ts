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
      '**Destroy the last way back.** It does not [start afresh beside backups that have clusters](../how-to/backups.md#if-the-database-is-gone), deletes only its own backups, and keeps the newest three whatever the clock says.',
    invariants: [49],
    proofs: [
      ['features/backups/last-way-back.spec.ts', '(invariant 49)'],
      ['unit/standby/rules.spec.ts', '(invariant 49)'],
      ['e2e/backup.spec.ts', 'is named when the database is gone, and brings the clusters back'],
    ],
    mutations: [
      {
        what: 'starts afresh beside its backups',
        file: 'src/create-app.ts',
        from: '  await refuseFreshStart(config, clock.now());\n',
        to: '',
        first: ['features/backups/last-way-back.spec.ts', 'with a database file of zero bytes'],
      },
      {
        what: 'deletes the backups of another installation',
        file: 'src/backups/rules/ownership.ts',
        from: 'contents?.installation === installation ||',
        to: 'contents !== null ||',
        first: ['features/backups/last-way-back.spec.ts', 'spares those of another installation'],
      },
      {
        what: 'deletes backups by their age alone',
        file: 'src/backups/rules/schedule.ts',
        from: 'ALWAYS_KEPT = 3',
        to: 'ALWAYS_KEPT = 1',
        first: ['features/backups/last-way-back.spec.ts', 'keeps the three that were made last'],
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
      ['unit/corosync/scripts/umpire-alone.spec.ts', 'it ends if its reservation keeps the vote from nodes'],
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
      {
        what: 'keeps the vote from a node that has joined',
        file: 'src/corosync/scripts/umpire-alone.sh',
        from: ' || others_need_vote; then',
        to: '; then',
        first: ['unit/corosync/scripts/umpire-alone.spec.ts', 'it ends if its reservation keeps the vote from nodes'],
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
];
