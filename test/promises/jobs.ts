import type { SafetyPromise } from './promise.ts';

export const JOBS: readonly SafetyPromise[] = [
  {
    never:
      '**Leave a cluster in the middle of a change**, even if Umpire never comes back: each node has a timer that [takes the change back](../explanation/safety.md#if-umpire-dies). The exception is a hand-over, where no node may act by itself: [what that gives up](../explanation/safety.md#the-hand-over), and [what to type](../how-to/jobs.md#finish-a-hand-over-without-umpire) if Umpire never returns. A job always ends `done`, `undone` or `cancelled`, or waits as `frozen` for a person, who can always [give it up](../how-to/jobs.md#give-a-job-up) without touching a host.',
    invariants: [8, 14, 15],
    proofs: [
      ['unit/corosync/scripts/refusals.spec.ts', 'reload.sh'],
      ['unit/corosync/scripts/restore.spec.ts', 'the restore timer on Proxmox VE'],
      ['unit/corosync/scripts/refusals.spec.ts', 'write-config.sh'],
      ['e2e/tour.spec.ts', 'lets nodes restore themselves after kill -9 of the service'],
      ['e2e/power-cuts.spec.ts', 'restores its file and arms HA without the service'],
      [
        'unit/changes/rules/jobs/progress.exhaustive.spec.ts',
        'a job that has not ended can always continue, and from everywhere a way to done, undone or cancelled',
      ],
    ],
    more: [
      ['e2e/restore.spec.ts', 'restore themselves when their timers fire (invariant 14)'],
      ['e2e/restore.spec.ts', 'on their own if the work up to'],
      ['e2e/restore.spec.ts', 'wait while a node is offline'],
      ['e2e/restore.spec.ts', 'restore the exact bytes'],
      ['e2e/sites-cuts.spec.ts', 'A route that breaks during a job'],
      ['e2e/nightly-proof.spec.ts', 'are repeated after a crash'],
      ['e2e/records.spec.ts', 'the SSH key is rotated despite'],
    ],
    mutations: [
      {
        what: 'reloads after the deadline of the restore timer',
        file: 'src/corosync/scripts/reload.sh',
        from: '-lt "$deadline" ] || refuse',
        to: '-lt "$((deadline + 3600))" ] || refuse',
      },
      {
        what: 'does not repeat a reload that has failed during the restore',
        file: 'src/corosync/scripts/restore.sh',
        from: 'then reload; else put',
        to: 'then exit 0; else put',
        first: ['unit/corosync/scripts/restore.spec.ts', 'reloads if the reload of pmxcfs has failed'],
      },
      {
        what: 'arms the timer with a damaged text to restore',
        file: 'src/corosync/scripts/arm-restore.sh',
        from: 'for kept in "$3 before" "$7 restored"; do',
        to: 'for kept in "$3 before"; do',
      },
    ],
  },
  {
    never:
      '**Deviate from a confirmed plan**. If the plan has changed by the time the job starts, [it does not start](../explanation/safety.md#a-job).',
    invariants: [36],
    proofs: [
      [
        'e2e/proxmox-states.spec.ts',
        'starts no job that would leave out the disarming of HA that was confirmed (invariant 36)',
      ],
      ['features/changes/confirmed-plan.spec.ts', 'is refused if steps are missing, and says which'],
    ],
    mutations: [
      {
        what: 'starts although confirmed steps are missing',
        file: 'src/changes/engine/plan/plan-outline.ts',
        from: '!line.startsWith(WARNING) || outline.includes(line)',
        to: 'outline.includes(line)',
      },
    ],
  },
  {
    never: '**Continue after a person said stop**, or after another process took the job over.',
    invariants: [29, 11],
    proofs: [
      [
        'features/changes/freeze.spec.ts',
        'that only the last check sees stops the change before it is sent (invariant 29)',
      ],
      [
        'features/changes/lease.spec.ts',
        'writes nothing more into the journal and changes nothing more on any host (invariant 11)',
      ],
      ['e2e/tour.spec.ts', 'stops an onboarding at a freeze, and undoes it when asked'],
    ],
    mutations: [
      {
        what: 'does not check for a freeze before each change',
        file: 'src/changes/engine/hosts/lease-keeper.ts',
        from: '    await freezes.requireNone();\n',
        to: '',
      },
      {
        what: 'writes the journal without holding the lease',
        file: 'src/changes/engine/run/journal.ts',
        from: '      await this.tools.leases.hold(tx, this.lease);\n',
        to: '',
        first: ['features/changes/lease.spec.ts', 'writes nothing more into the journal'],
      },
    ],
  },
  {
    never: '**Act on a restored backup** before a person has [released it](../how-to/backups.md#restore).',
    invariants: [25],
    proofs: [
      ['features/backups/backups.spec.ts', 'which then starts frozen (invariant 25)'],
      ['e2e/backup.spec.ts', 'changes no host until a person agrees'],
    ],
    more: [
      ['e2e/histories.spec.ts', 'starts frozen, stops the campaign'],
      ['e2e/recovery.spec.ts', 'adopts the promotion after a restore'],
      ['e2e/redirect.spec.ts', 'keeps its redirect after the restore'],
    ],
    mutations: [
      {
        what: 'does not freeze a restored service',
        file: 'src/backups/notice-restore.ts',
        from: 'await this.freezes.freezeIn(tx, actor, REASON)',
        to: '{ version: 0 }',
      },
    ],
  },
  {
    never: '**Run two changes of one cluster at once**, or change a cluster while its arbiter changes.',
    invariants: [6],
    proofs: [
      ['features/changes/request.spec.ts', 'is one change of a cluster at a time'],
      [
        'features/changes/request.spec.ts',
        'is refused while another one runs, by its id; nor may the arbiter be changed meanwhile',
      ],
      ['e2e/safeguards.spec.ts', 'refuses a second change, one of the arbiter'],
    ],
    mutations: [
      {
        what: 'takes a cluster that another job has',
        file: 'src/inventory/clusters/clusters.store.ts',
        from: '{ id, version, jobId: IsNull() }, { jobId }',
        to: '{ id, version }, { jobId }',
      },
    ],
  },
  {
    never: '**Change a host that another installation of Umpire is changing**.',
    invariants: [6],
    proofs: [
      [
        'unit/corosync/scripts/change.spec.ts',
        'is refused while ours has changed the host less than two minutes ago, whatever it is about (invariant 6)',
      ],
      ['e2e/safeguards.spec.ts', 'and one by another installation'],
    ],
    mutations: [
      {
        what: 'waits for the other installation only if it changes the same cluster',
        file: 'src/corosync/scripts/change.sh',
        from: '[ "$installation" != "$3" ] &&',
        to: '[ "$installation" != "$3" ] && [ "$subject" = "$1" ] &&',
      },
    ],
  },
  {
    never:
      '**Lose a job, or do it twice**, when the queue fails or Umpire dies. The database says what is to be done; the queue only wakes workers. Running a step twice has the same result as running it once.',
    invariants: [10, 23],
    proofs: [
      ['features/changes/once.spec.ts', 'gets the same job, also when it has ended'],
      ['features/changes/redis-lost.spec.ts', 'when Redis (invariant 23)'],
      ['e2e/safeguards.spec.ts', 'runs a job exactly once if it is killed'],
    ],
    mutations: [
      {
        what: 'gives a repeated request a new job',
        file: 'src/changes/engine/plan/request-job.ts',
        from: 'caller.newResourceId ?? randomUUIDv7()',
        to: 'randomUUIDv7()',
      },
    ],
  },
  {
    never: '**Lose a write that it acknowledged**.',
    invariants: [24],
    proofs: [
      [
        'unit/platform/database/unit-of-work.spec.ts',
        'commits reach the disk before they are acknowledged: WAL with synchronous=FULL (invariant 24)',
      ],
      ['e2e/safeguards.spec.ts', 'right after accepting it'],
    ],
    mutations: [
      {
        what: 'does not sync each commit',
        file: 'src/platform/database/open-database.ts',
        from: "'synchronous = FULL'",
        to: "'synchronous = NORMAL'",
      },
    ],
  },
  {
    never: '**Change a host without a record in the audit log**.',
    invariants: [22],
    proofs: [
      ['features/changes/audit-away.spec.ts', 'while the audit log cannot be written (invariant 22)'],
      ['e2e/safeguards.spec.ts', 'changes no host while its audit log cannot be written'],
    ],
    mutations: [
      {
        what: 'records only the steps of an undo',
        file: 'src/changes/engine/run/journal.ts',
        from: '        await this.keepStep(tx, step);\n        await this.tools.audit',
        to: "        await this.keepStep(tx, step);\n        if (kind === 'undo-begun') await this.tools.audit",
        first: ['features/changes/audit-away.spec.ts', 'a queued job begins no step'],
      },
    ],
  },
  {
    never: '**Wait forever for a host that does not answer**, or let other work wait for it.',
    invariants: [28],
    proofs: [
      ['unit/platform/ssh/hostile-commands.spec.ts', 'is detected as dead after 45 seconds'],
      ['features/inventory/hosts/black-holes.spec.ts', 'a host that swallows what it is sent'],
      ['e2e/safeguards.spec.ts', 'gives up on a node that swallows its packets'],
    ],
    more: [['e2e/bare-hosts.spec.ts', 'while a long command runs on it ends the step within a minute']],
    mutations: [
      {
        what: 'never checks whether a silent connection is alive',
        file: 'src/platform/ssh/handshake.ts',
        from: 'keepaliveInterval: KEEPALIVE_MS',
        to: 'keepaliveInterval: 0',
      },
    ],
  },
  {
    never:
      '**Repeat one mistake on the whole fleet**. A campaign starts with one cluster and stops at the first failure or lost vote. A failover starts with three, and passes over a customer for whom it fails, unless it has failed for three before it has moved any cluster.',
    invariants: [20],
    proofs: [
      ['unit/campaigns/rules/next-move.spec.ts', 'the next move of a campaign (invariant 20)'],
      ['unit/campaigns/rules/failover.spec.ts', 'stops when the first moves of three customers have failed'],
      ['e2e/safeguards.spec.ts', 'stops a campaign at a broken canary'],
    ],
    mutations: [
      {
        what: 'goes on after a lost vote',
        file: 'src/campaigns/rules/next-move.ts',
        from: "  if (loss) return { kind: 'stop', because: loss };\n",
        to: '',
      },
      {
        what: 'goes on with a failover whose moves all fail',
        file: 'src/campaigns/rules/failover.ts',
        from: '!isProven && failedCustomers(clusters) >= pace.canaries',
        to: 'false',
      },
    ],
  },
];
