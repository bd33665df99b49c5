import type { SafetyPromise } from './promise.ts';

export const VOTES: readonly SafetyPromise[] = [
  {
    never: '**Report a vote as `ok` on old evidence, or on evidence from one side only**.',
    invariants: [21],
    proofs: [
      ['unit/votes/rules/vote-state.spec.ts', 'is ok to the last millisecond of freshness, and not one later'],
      ['unit/votes/rules/vote-state.properties.spec.ts', 'removing a source never yields ok'],
    ],
  },
  {
    never: "**Let a node's own report improve the state of its vote**.",
    invariants: [21],
    proofs: [['unit/votes/rules/pushes.spec.ts', 'a push can lower the state and never raise it (invariant 21)']],
  },
  {
    never:
      '**Answer a question about risk as if a damaged cluster were healthy**. Where the present state is not known, the answer is "unknown".',
    invariants: [35],
    proofs: [['e2e/what-if.spec.ts', 'A prediction and the failure that follows it (invariant 35)']],
  },
  {
    never: '**Stop votes when the service stops**. Nodes and arbiter talk to each other directly.',
    invariants: [30],
    proofs: [['e2e/tour.spec.ts', 'keeps its votes while the service is dead']],
  },
];
