import type { SafetyPromise } from './promise.ts';

export const QUORUM: readonly SafetyPromise[] = [
  {
    never:
      '**Take quorum away from a node**. Steps run in an order that keeps quorum, and the preconditions are checked again before each risky step. In every end-to-end test, a sampler asks each node for its quorum about every 50 ms. A loss fails the test, unless the tests have disturbed that cluster themselves, for example by cutting a node off.',
    invariants: [1],
    proofs: [
      ['unit/changes/rules/gates/step-gates.spec.ts', 'a step that can affect the quorum of a cluster'],
      ['unit/corosync/scripts/signals.spec.ts', 'never leaves the device frozen'],
      ['unit/changes/hand-over/sides.spec.ts', 'a hand-over needs a device timeout of ten seconds'],
      ['e2e/tour.spec.ts', 'gives %s its vote (invariants 1, 2, 13)'],
      ['e2e/tour.spec.ts', 'off-boards a cluster, whose certificates are refused from then on'],
    ],
    more: [
      ['e2e/offboarding.spec.ts', 'removes the device of four nodes while one is dead'],
      ['e2e/slow-hosts.spec.ts', 'a job is done or undone, and costs no quorum'],
      ['e2e/onboarding.spec.ts', 'its vote, with no inquorate moment'],
      ['e2e/onboarding.spec.ts', 'moves %s with no inquorate moment'],
      ['e2e/offboarding.spec.ts', 'begins with four nodes'],
      ['e2e/bare-hosts.spec.ts', 'gives them their vote'],
      ['e2e/debian-13.spec.ts', '(invariant 1)'],
      ['e2e/isolation.spec.ts', 'are each onboarded to their own qnetd'],
      ['e2e/rotation.spec.ts', 'brings the vote back'],
      ['e2e/walk.spec.ts', 'no job costs it quorum'],
      ['e2e/tutorial.spec.ts', 'gives the cluster its vote'],
      ['e2e/named-arbiter.spec.ts', 'is rebuilt on another host'],
      ['e2e/vote-address.spec.ts', 'hands the cluster over'],
      ['e2e/redirect.spec.ts', 'hands the cluster over'],
      ['e2e/records.spec.ts', 'an off-boarding offers to remove the key'],
      ['e2e/tunnel-keys.spec.ts', 'changes one file on each node'],
      ['e2e/tunnel-changes.spec.ts', 'keeps the old one'],
    ],
    mutations: [
      {
        what: 'takes a risky step although a node has left since the plan',
        file: 'src/changes/rules/gates/step-gates.ts',
        from: 'membershipFinding(status, address, nodes.length)',
        to: 'membershipFinding(status, address, status.members.length)',
      },
      {
        what: 'restarts corosync together with the device',
        file: 'src/corosync/scripts/start-qdevice.sh',
        from: 'systemctl start "$unit" || {',
        to: 'systemctl restart corosync.service "$unit" || {',
        lab: { file: 'e2e/tour.spec.ts', after: ['begins with an arbiter', 'lets nodes restore themselves'] },
      },
      {
        what: 'leaves the device frozen if the script is told to end',
        file: 'src/corosync/scripts/kill-qdevice.sh',
        from: "  trap '' TERM HUP INT\n",
        to: '',
      },
      {
        what: 'hands over a device whose vote expires too soon',
        file: 'src/changes/steps/hand-over/rules/sides.ts',
        from: 'device.value.heartbeatMs >= MIN_TIMEOUT_MS',
        to: 'device.value.heartbeatMs >= MIN_TIMEOUT_MS / 2',
      },
    ],
  },
  {
    never:
      "**Change a cluster that is not whole**: a node is away, there is no quorum, or the nodes' views or files differ. The answer is 409, and no host was touched.",
    invariants: [3],
    proofs: [
      ['unit/changes/onboard/rules/rules.spec.ts', 'an onboarding is refused, and nothing decided'],
      ['unit/corosync/scripts/refusals.spec.ts', 'swap-config.sh on Proxmox VE, where three of four nodes'],
      ['e2e/tour.spec.ts', 'refuses to onboard a cluster whose files differ, and touches no host'],
      [
        'features/changes/request.spec.ts',
        'is refused with 409 and every finding when a node is away, and nothing on any node is touched',
      ],
    ],
    more: [
      ['e2e/refusals.spec.ts', 'Onboarding is refused, and no host touched'],
      ['e2e/rotation.spec.ts', 'is refused, like an off-boarding'],
    ],
    mutations: [
      {
        what: 'accepts two different files',
        file: 'src/changes/rules/gates/cluster-gates.ts',
        from: 'facts.config)).size <= 1',
        to: 'facts.config)).size <= 2',
      },
      {
        what: 'replaces the file although a node has failed during the write',
        file: 'src/corosync/scripts/swap-config.sh',
        from: '(demand_votes "$4" "${5:-0}") ||',
        to: '(demand_votes "$4") ||',
      },
    ],
  },
  {
    never:
      "**Reload corosync or stop a device when the nodes' own votes do not reach quorum**. The node counts once more in the same command that makes the change (`demand_votes` in `src/corosync/scripts/change.sh`). A reload that takes dead nodes off the list counts against the quorum of the shorter list, and the devices run throughout it.",
    invariants: [2, 4],
    proofs: [
      ['unit/corosync/scripts/refusals.spec.ts', 'stop-qdevice.sh'],
      ['unit/corosync/scripts/refusals.spec.ts', 'restore.sh on the node that reloads'],
      ['unit/corosync/scripts/change.spec.ts', 'counts the votes without the device’s (invariant 4)'],
      [
        'features/changes/gates.spec.ts',
        'every node is checked again, after the step’s intent and before its effect (invariant 2)',
      ],
      ['unit/changes/offboard/rules/rules.spec.ts', 'a device counts as removed by another tool'],
      ['e2e/safeguards.spec.ts', 'does not reload corosync if a node leaves just before'],
      ['e2e/safeguards.spec.ts', 'does not restart a device if a node leaves just before'],
    ],
    more: [
      ['e2e/reconcile.spec.ts', 'replaces a dead node of two'],
      ['e2e/revocation.spec.ts', 'ends the one connection at once'],
    ],
    mutations: [
      {
        what: 'stops the device without counting the votes',
        file: 'src/corosync/scripts/stop-qdevice.sh',
        from: '  demand_votes "$1"\n',
        to: '',
      },
      {
        what: 'lets the restore timer reload while a node is away',
        file: 'src/corosync/scripts/restore.sh',
        from: '  require_votes\n  reload\n',
        to: '  reload\n',
      },
      {
        what: 'counts the vote of the device too',
        file: 'src/corosync/scripts/count-votes.sh',
        from: 'total - device >= needed',
        to: 'total >= needed',
      },
      {
        what: 'takes a device that still votes for removed',
        file: 'src/changes/kinds/offboard/rules/rules.ts',
        from: "deviceStateOf(node) !== 'voting'",
        to: "deviceStateOf(node) !== 'running'",
        first: ['unit/changes/offboard/rules/rules.spec.ts', 'a device counts as removed'],
      },
    ],
  },
  {
    never:
      '**Restart corosync.** Umpire only starts one that has exited because its node [missed a change](../how-to/nodes.md#a-node-missed-a-change). An onboarding restarts nothing on a node, except [for sbd](../how-to/watchdogs.md). It starts corosync-qdevice on one node after another, and an off-boarding stops it one node after another.',
    invariants: [7],
    proofs: [
      ['unit/changes/steps/until-stable.spec.ts', 'ends only after two good checks in a row'],
      ['features/inventory/hosts/no-restarts.spec.ts', 'no script restarts anything on a node'],
      ['features/changes/onboard.spec.ts', 'starts the device on one node at a time'],
      ['e2e/safeguards.spec.ts', 'has restarted no corosync in all these jobs'],
    ],
    more: [
      ['e2e/rotation.spec.ts', 'by handshakes never interrupts a vote'],
      ['e2e/rotation.spec.ts', 'by restarts costs no node its vote'],
      ['e2e/reconcile.spec.ts', 'gets lms for a third node'],
    ],
    mutations: [
      {
        what: 'goes on to the next node after one good check',
        file: 'src/changes/steps/until-stable.ts',
        from: 'CHECKS_NEEDED = 2',
        to: 'CHECKS_NEEDED = 1',
      },
      {
        what: 'restarts corosync if a reload fails',
        file: 'src/corosync/scripts/reload.sh',
        from: 'printf \'%s\\n\' "$said" >&2',
        to: 'systemctl restart corosync.service && exit 0',
      },
    ],
  },
  {
    never:
      '**Restart a qnetd that a cluster needs**. A new server certificate needs a restart, which waits until every connected cluster has quorum without the arbiter (`src/changes/steps/qnetd/rules/restart.ts`).',
    invariants: [5],
    proofs: [
      [
        'unit/changes/rotate/rules/restart.spec.ts',
        'only if the online nodes have quorum on their own, for any node count',
      ],
      ['unit/corosync/scripts/rotation.spec.ts', 'never when %s since it was judged'],
      ['e2e/tour.spec.ts', 'rotates the certificate of the arbiter'],
      ['e2e/site-upkeep.spec.ts', 'prints no restart that takes the vote from the last node'],
    ],
    more: [
      ['e2e/refusals.spec.ts', 'where such clusters would be locked out'],
      ['e2e/rotation.spec.ts', 'of the arbiter’s own certificate is refused while one cluster lives on its vote'],
    ],
    mutations: [
      {
        what: 'counts the arbiter’s own vote as one that stays',
        file: 'src/changes/steps/qnetd/rules/restart.ts',
        from: 'own: ownVotes(status)',
        to: 'own: status.totalVotes',
      },
      {
        what: 'restarts without checking the clients once more',
        file: 'src/corosync/scripts/replace-qnetd-database.sh',
        from: 'then demand_clients "$3"; fi',
        to: 'then :; fi',
      },
    ],
  },
  {
    never:
      '**Let two qnetds vote for one cluster**, in any order of crashes, reboots, cut links and late commands. A [hand-over](../explanation/safety.md#the-hand-over) starts no device at another qnetd before every node has confirmed that its own has ended and cannot start.',
    invariants: [32],
    proofs: [
      [
        'unit/changes/hand-over/model.spec.ts',
        'never has two quorate partitions, can always finish, and leaves a survivor its vote',
      ],
      ['e2e/split-brain-promotion.spec.ts', 'A promotion that is interrupted, after which the old arbiter comes back'],
      ['e2e/split-brain-proxmox.spec.ts', 'has no split brain if %s is cut'],
      ['e2e/hand-over.spec.ts', 'lets no device start, whatever is restarted, if the service dies while all are held'],
    ],
    more: [
      ['e2e/before-adoption.spec.ts', 'which Umpire has not adopted yet'],
      ['e2e/support-files.spec.ts', 'start no device that is held'],
    ],
    mutations: [
      {
        what: 'changes sides although a node has not confirmed its hold',
        file: 'src/changes/steps/hand-over/rules/protocol.ts',
        from: 'isComplete ? afterCompleteHold(order, goal) : fallBack(order)',
        to: "answers.some(({ kind }) => kind === 'done') ? afterCompleteHold(order, goal) : fallBack(order)",
      },
    ],
  },
  {
    never:
      '**Let two hosts of one arbiter vote for a cluster**. At another address, each node [accepts only one of them](../explanation/security.md#replaced-arbiters). At the same address, the old one is stopped, or a person says that it is off and no node contradicts that.',
    invariants: [26],
    proofs: [
      ['unit/changes/steps/former-hosts.spec.ts', 'must never vote again once another host has taken its address'],
      ['e2e/failover.spec.ts', 'lets a node vote at only one of its two hosts'],
      ['e2e/failover.spec.ts', 'gives its address to the standby, and its old host is stopped and refused'],
    ],
    more: [
      ['e2e/failover.spec.ts', 'does not vote when it boots after another host has taken its address'],
      ['e2e/vote-address.spec.ts', 'serves no node from a standby under test'],
      ['e2e/vote-address.spec.ts', 'gives the vote address to the standby only when'],
      ['e2e/named-arbiter.spec.ts', 'does not vote on the old host again'],
      ['e2e/recovery.spec.ts', 'has its standby promoted after a backup'],
    ],
    mutations: [
      {
        what: 'forgets an old host whose address was taken over',
        file: 'src/inventory/arbiters/rules/dependency.ts',
        from: "isReturn ? [] : [{ ...dependency, kind: 'taken-over' }]",
        to: '[]',
      },
    ],
  },
];
