import type { SafetyPromise } from './promise.ts';

export const PATCHING: readonly SafetyPromise[] = [
  {
    never:
      '**Let two nodes of a cluster be patched at once**. A cluster has one reboot lock, which its nodes also carry as a mark. Jobs grant and release it on what they have just read, and no time ends it. Meanwhile no other job changes the cluster or its qnetd.',
    invariants: [55],
    proofs: [
      ['features/patching/locks.spec.ts', '(invariant 55)'],
      ['features/changes/drain-node.spec.ts', 'invariant 55'],
      ['e2e/patching.spec.ts', 'invariant 55'],
      ['e2e/patch-night.spec.ts', 'invariant 55'],
    ],
    mutations: [
      {
        what: 'gives a held lock to a second caller',
        file: 'src/patching/take-lock.ts',
        from: '!isOwner(held, caller, wanted.owner) || ',
        to: '',
      },
      {
        what: 'gives the owner of a lock the other node too',
        file: 'src/patching/take-lock.ts',
        from: ' || held.nodeId !== wanted.nodeId',
        to: '',
      },
      {
        what: 'ends a lock that is overdue',
        file: 'src/patching/continue-locks.ts',
        from: 'if (!cluster) return',
        to: 'if (!cluster || stored.dueAt < this.clock.now()) return',
      },
      {
        what: 'stores a job that was planned before the lock',
        file: 'src/changes/engine/plan/job-context.ts',
        from: 'if (obstacle) throw conflict(obstacle);',
        to: '',
      },
      {
        what: 'calls a restart of the arbiter safe beside a lock',
        file: 'src/votes/rules/restart-impact.ts',
        from: "({ impact: 'would-lose', reason: lockHeld(lock) })",
        to: "({ impact: 'stays-quorate', reason: lockHeld(lock) })",
      },
      {
        what: 'grants a lock without reading the arbiter again',
        file: 'src/changes/kinds/drain-node/drain-node.ts',
        from: "whyNotDrained, 'fully')",
        to: 'whyNotDrained)',
        first: ['features/changes/drain-node.spec.ts', 'grant nothing if the arbiter fails after the plan'],
      },
      {
        what: 'releases a lock before its node has rebooted',
        file: 'src/changes/kinds/return-node/return-node.ts',
        from: '...whyNotRebooted(reading, lock), ',
        to: '',
        first: ['features/changes/drain-node.spec.ts', 'release it only after a reboot'],
      },
    ],
  },
];
