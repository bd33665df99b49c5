import type { SafetyPromise } from './promise.ts';

export const JOBS: readonly SafetyPromise[] = [
  {
    never:
      '**Leave a cluster in the middle of a change**, even if the service never comes back: each node has a timer that [takes the change back](../explanation/safety.md#if-umpire-dies). The exception is a hand-over, where no node may act by itself: [what that gives up](../explanation/safety.md#the-hand-over), and [what to type](../how-to/jobs.md#finish-a-hand-over-without-umpire) if the service never returns. A job always ends `done`, `undone` or `cancelled`, or waits as `frozen` for a person, who can always [give it up](../how-to/jobs.md#give-a-job-up) without touching a host.',
    invariants: [8, 14, 15],
    proofs: [
      ['e2e/tour.spec.ts', 'lets nodes restore themselves after kill -9 of the service'],
      ['e2e/power-cuts.spec.ts', 'restores its file and arms HA without the service'],
      [
        'unit/changes/rules/jobs/progress.exhaustive.spec.ts',
        'a job that has not ended can always continue, and from everywhere a way to done, undone or cancelled',
      ],
    ],
    more: [['e2e/restore.spec.ts', 'restore themselves when their timers fire (invariant 14)']],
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
  },
  {
    never: '**Continue after a person said stop**, or after another process took the job over.',
    invariants: [29, 11],
    proofs: [
      [
        'features/changes/freeze.spec.ts',
        'that only the permit check sees stops the change before it is sent (invariant 29)',
      ],
      [
        'features/changes/lease.spec.ts',
        'writes nothing more into the journal and changes nothing more on any host (invariant 11)',
      ],
    ],
  },
  {
    never: '**Act on a restored backup** before a person has [released it](../how-to/backups.md#restore).',
    invariants: [25],
    proofs: [['e2e/backup.spec.ts', 'changes no host until a person agrees']],
    more: [['e2e/histories.spec.ts', 'starts frozen, stops the campaign']],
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
    ],
  },
  {
    never:
      '**Lose a job, or do it twice**, when the queue fails or the service dies. The database says what is to be done; the queue only wakes workers. Running a step twice has the same result as running it once.',
    invariants: [10, 23],
    proofs: [
      ['features/changes/redis-lost.spec.ts', 'when Redis (invariant 23)'],
      ['features/changes/once.spec.ts', 'gets the same job, also when it has ended'],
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
    ],
  },
  {
    never: '**Change a host without a record in the audit log**.',
    invariants: [22],
    proofs: [['features/changes/audit-away.spec.ts', 'while the audit log cannot be written (invariant 22)']],
  },
  {
    never: '**Wait forever for a host that does not answer**, or let other work wait for it.',
    invariants: [28],
    proofs: [['features/inventory/hosts/black-holes.spec.ts', 'a host that swallows what it is sent']],
    more: [['e2e/bare-hosts.spec.ts', 'while a long command runs on it ends the step within a minute']],
  },
  {
    never:
      '**Repeat one mistake on the whole fleet**. A campaign starts with one cluster and stops at the first failure or lost vote.',
    invariants: [20],
    proofs: [['unit/renewal/campaigns/rules/next-move.spec.ts', 'the next move of a campaign (invariant 20)']],
  },
];
