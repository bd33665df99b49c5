import type { SafetyPromise } from './promise.ts';

export const QUORUM: readonly SafetyPromise[] = [
  {
    never:
      '**Take quorum away from a node**. Steps run in an order that keeps quorum, and the gates are checked again before each risky step. In all tests on real hosts, a sampler on each node watches for a single moment without quorum.',
    invariants: [1],
    proofs: [
      ['e2e/tour.spec.ts', 'gives %s its vote (invariants 1, 2, 13)'],
      ['e2e/tour.spec.ts', 'off-boards a cluster, whose certificates are refused from then on'],
    ],
    more: [
      ['e2e/onboarding.spec.ts', 'gives two nodes their vote, with no inquorate moment'],
      ['e2e/offboarding.spec.ts', 'removes the device of four nodes while one is dead'],
    ],
  },
  {
    never:
      "**Change a cluster that is not whole**: a node is away, there is no quorum, or the nodes' views or files differ. The answer is 409, and no host was touched.",
    invariants: [3],
    proofs: [
      ['e2e/tour.spec.ts', 'refuses to onboard a cluster whose files differ, and touches no host'],
      [
        'features/changes/request.spec.ts',
        'is refused with 409 and every finding when a node is away, and nothing on any node is touched',
      ],
    ],
    more: [['e2e/refusals.spec.ts', 'Onboarding is refused, and no host touched']],
  },
  {
    never:
      "**Reload corosync or stop a device when the nodes' own votes do not reach quorum**. The node counts once more in the same command that makes the change (`demand_votes` in `src/corosync/scripts/change.sh`). A reload that takes dead nodes off the list counts against the quorum of the shorter list, and the devices run throughout it.",
    invariants: [2, 4],
    proofs: [
      ['unit/corosync/scripts/change.spec.ts', 'counts the votes without the device’s (invariant 4)'],
      [
        'features/changes/gates.spec.ts',
        'every node is checked again, after the step’s intent and before its effect (invariant 2)',
      ],
    ],
  },
  {
    never:
      '**Restart corosync.** Umpire only starts one that has exited because its node [missed a change](../how-to/nodes.md#a-node-missed-a-change). An onboarding restarts nothing on a node, except [for sbd](../how-to/watchdogs.md). It starts corosync-qdevice on one node after another, and an off-boarding stops it one node after another.',
    invariants: [7],
    proofs: [
      ['features/inventory/hosts/no-restarts.spec.ts', 'no script restarts anything on a node'],
      ['features/changes/onboard.spec.ts', 'starts the device on one node at a time'],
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
    ],
    more: [
      ['e2e/refusals.spec.ts', 'where such clusters would be locked out'],
      ['e2e/rotation.spec.ts', 'of the arbiter’s own certificate is refused while one cluster lives on its vote'],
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
  },
  {
    never:
      '**Let two hosts of one arbiter vote for a cluster**. At another address, each node [accepts only one of them](../explanation/security.md#replaced-arbiters). At the same address, the old one is stopped, or a person says that it is off and no node contradicts that.',
    invariants: [26],
    proofs: [
      ['e2e/failover.spec.ts', 'lets a node vote at only one of its two hosts'],
      ['e2e/failover.spec.ts', 'gives its address to the standby, and its old host is stopped and refused'],
    ],
    more: [
      ['e2e/failover.spec.ts', 'does not vote when it boots after another host has taken its address'],
      ['e2e/vote-address.spec.ts', 'serves no node from a standby under test'],
    ],
  },
  {
    never:
      '**Leave the last node without a way to get quorum.** A person at its console can [run it alone](../how-to/run-alone.md), without Umpire and without the arbiter. It gets its device back by itself when the other nodes have joined.',
    invariants: [39],
    proofs: [
      ['e2e/run-alone.spec.ts', 'gets quorum from a person, without Umpire and the arbiter'],
      ['e2e/run-alone.spec.ts', 'does not run alone while it has quorum, or while the other node has the vote'],
      ['e2e/run-alone.spec.ts', 'gets its device back when the other node has joined, and never loses quorum'],
    ],
    more: [
      ['e2e/run-alone.spec.ts', 'runs alone after a boot with a held device, and leaves the hold'],
      ['e2e/run-alone.spec.ts', 'gets quorum and returns by the steps for a node without the command'],
      ['e2e/run-alone-larger.spec.ts', 'The last node of a larger cluster'],
    ],
  },
  {
    never: '**Stop, park or test a qnetd that a cluster still needs**, even if no client is connected.',
    proofs: [['e2e/failover.spec.ts', 'keeps the qnetd on its old host that a cluster without power still needs']],
  },
  {
    never:
      '**Make a vote depend on a list of addresses unasked**. A port gets a [firewall](../how-to/arbiters.md#close-its-ports) only on request, with a warning if its nodes are behind an address translation.',
    invariants: [34],
    proofs: [['e2e/firewall.spec.ts', 'stays open by default when the outside address changes']],
  },
  {
    never:
      "**Make a vote depend on the site's name server**, which may itself wait for quorum. Each node [stores the arbiter's address](../explanation/last-node.md#the-vote-needs-no-name-server).",
    invariants: [38],
    proofs: [
      ['e2e/survivor.spec.ts', 'after a power cut, when one node is back and no name server answers'],
      ['unit/changes/hand-over/model.spec.ts', 'never has two quorate partitions, can always finish'],
    ],
    more: [
      ['e2e/support-files.spec.ts', 'let the same devices reconnect while no name server answers'],
      ['e2e/support-files.spec.ts', 'follow a name that moves, and a node with the old address gets no vote there'],
    ],
  },
  {
    never:
      '**Leave a device stopped after an upgrade**. The node [starts it again](../explanation/last-node.md#the-device-starts-by-itself), unless it is held or disabled.',
    proofs: [['e2e/survivor.spec.ts', 'when both nodes were patched, and then one dies']],
    more: [
      ['e2e/support-files.spec.ts', 'start the device after an upgrade of %s'],
      ['e2e/support-files.spec.ts', 'start no device that is'],
    ],
  },
  {
    never:
      '**Keep quiet about a router that is a guest of the cluster**, where the nodes of Proxmox VE show it. Such a vote [needs the quorum that it is meant to give](../how-to/routers.md#the-router-is-a-guest), and the plan, conformance and `what-if` say so.',
    invariants: [38],
    proofs: [['e2e/site-upkeep.spec.ts', 'warns of a router that is a guest']],
  },
  {
    never:
      '**Print a command that harms a member of a cluster when it is run as printed**. A command for a node that has left, or one that restarts a qnetd or a device that may be voting, first checks the host that it runs on (`src/kernel/guarded-commands.ts`). The exception is a cluster with two votes, where one side has to be stopped.',
    invariants: [40],
    proofs: [
      ['e2e/site-upkeep.spec.ts', 'replaced under its old name, and prints nothing that harms it'],
      ['e2e/site-upkeep.spec.ts', 'work there, and change nothing on a member'],
      ['e2e/site-upkeep.spec.ts', 'for a deleted tunnel that removes no other'],
      ['e2e/site-upkeep.spec.ts', 'prints no restart that takes the vote from the last node'],
      ['features/votes/visitors.spec.ts', 'is no stranger at the other qnetd'],
    ],
    more: [['e2e/stranded.spec.ts', 'when the other loses power']],
  },
  {
    never:
      '**Point nodes at an arbiter that they cannot reach.** Each node tries the port during the plan, and a TLS handshake before `corosync.conf` is touched.',
    proofs: [['e2e/firewall.spec.ts', 'is tried again with TLS before corosync.conf is touched']],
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
    ],
  },
];
