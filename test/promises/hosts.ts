import type { SafetyPromise } from './promise.ts';

export const HOSTS: readonly SafetyPromise[] = [
  {
    never:
      '**Log in to a host, or give it a key, only because a cluster lists its address**. From Umpire, a private address may lead to another customer. Either you name the host, or [the first node vouches for it](../explanation/safety.md#the-right-hosts).',
    invariants: [33],
    proofs: [
      ['e2e/strangers.spec.ts', 'the API names the stranger, does not log in to it, and registers nothing'],
      ['e2e/strangers.spec.ts', 'a node with a second address is registered there'],
    ],
  },
  {
    never:
      '**Change hosts that are on record as one cluster, but are not**. Before a job or an SSH key rotation changes nodes, they [prove that they run together](../explanation/safety.md#the-right-hosts).',
    invariants: [33],
    proofs: [
      [
        'e2e/strangers.spec.ts',
        'a registered mixed pair with equal files, authkey and ring ids is refused, and no byte changes on any host',
      ],
      [
        'features/changes/one-cluster.spec.ts',
        'a twin that takes a node’s place after the plan stops the job before the reload',
      ],
    ],
  },
];
