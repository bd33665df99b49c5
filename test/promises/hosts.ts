import type { SafetyPromise } from './promise.ts';

export const HOSTS: readonly SafetyPromise[] = [
  {
    never:
      '**Log in to a host, or give it a key, only because a cluster lists its address**. From Umpire, a private address may lead to another customer. Either you name the host, or [the first node vouches for it](../explanation/safety.md#the-right-hosts).',
    invariants: [33],
    proofs: [
      ['features/inventory/discovery.spec.ts', 'passes over a stranger'],
      ['e2e/strangers.spec.ts', 'the API names the stranger, does not log in to it, and registers nothing'],
      ['e2e/strangers.spec.ts', 'a node with a second address is registered there'],
    ],
    more: [
      ['e2e/sites-access.spec.ts', '(invariants 1, 33)'],
      ['e2e/sites-access.spec.ts', 'refuses a customer’s line on the arbiter'],
      ['e2e/site-forms.spec.ts', 'the page invites a site'],
    ],
    mutations: [
      {
        what: 'takes any host for the node that has a key',
        file: 'src/inventory/clusters/rules/vouching.ts',
        from: "hostKeys.includes(shown) ? 'vouched' : 'stranger'",
        to: "'vouched'",
      },
    ],
  },
  {
    never:
      '**Change hosts that are on record as one cluster, but are not**. Before a job or an SSH key rotation changes nodes, they [prove that they run together](../explanation/safety.md#the-right-hosts).',
    invariants: [33],
    proofs: [
      ['unit/inventory/clusters/rules/ring-conflicts.spec.ts', 'hosts that are said to be one cluster'],
      [
        'e2e/strangers.spec.ts',
        'a registered mixed pair with equal files, authkey and ring ids is refused, and no byte changes on any host',
      ],
      [
        'features/changes/one-cluster.spec.ts',
        'a twin that takes a node’s place after the plan stops the job before the reload',
      ],
    ],
    mutations: [
      {
        what: 'accepts a host that hears any sender',
        file: 'src/inventory/clusters/rules/ring-conflicts.ts',
        from: '!other.heard.includes(sender.port))\n',
        to: 'other.heard.length === 0)\n',
      },
    ],
  },
  {
    never:
      '**Give the holder of a leaked command a place in a cluster, or approve a cluster in bulk that takes the name or a node of another**. Hosts are grouped only if [each vouches for the other](../explanation/security.md#a-leaked-command), and nothing changes before a person approves.',
    invariants: [33],
    proofs: [
      ['unit/onboardings/waiting.spec.ts', 'hosts that wait'],
      ['features/onboardings/waiting.spec.ts', 'are not registered under another name than the one that was listed'],
      ['e2e/leaked-command.spec.ts', 'A reusable command that has leaked'],
    ],
    mutations: [
      {
        what: 'groups a host with the one that it claims as its peer',
        file: 'src/onboardings/waiting/rules/groups.ts',
        from: 'vouchesFor(other, host) && vouchesFor(host, other)',
        to: 'vouchesFor(host, other)',
      },
      {
        what: 'lets a waiting cluster take the name of a registered one',
        file: 'src/onboardings/waiting/rules/holds.ts',
        from: 'joined ?? named',
        to: 'joined',
      },
    ],
  },
];
