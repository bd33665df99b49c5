import {
  allOf,
  DEVICE,
  disabled,
  enabled,
  masked,
  OWN_QNETD,
  REVERTED,
  SHARED_QNETD,
  stopped,
  type Damage,
} from './damage.ts';

/**
 * The state of a cluster or the arbiter before and after a job. A cluster that is `reporting` has an agent on each node, one that is
 * `overlapping` trusts two generations of the CA, one that is `moved` is served by its customer's own qnetd. An arbiter that is
 * `isolated` has a dedicated qnetd and no shared one; `firewalled` is one whose port admits only nodes;
 * `redirected` is one whose qnetd is also reached on port 443.
 */
export type Stage =
  | 'fresh'
  | 'prepared'
  | 'isolated'
  | 'firewalled'
  | 'redirected'
  | 'plain'
  | 'onboarded'
  | 'moved'
  | 'reporting'
  | 'restricted'
  | 'overlapping'
  | 'revoked';

/** What the options of a job depend on. */
export interface Place {
  /** The URL under which the hosts reach the service. */
  readonly reportTo: string;
  /** The next generation of the arbiter's CA, if the kind needs one. */
  readonly nextCaId: string;
  /** The customer that owns the clusters. */
  readonly customerId: string;
}

/** A job kind with its start and end stages. Its steps come from the service. */
export interface JobKindRow {
  readonly kind: string;
  /** The service's name for it, if different: a kind that is about clusters and arbiters has a row for each. */
  readonly asks?: string;
  readonly on: 'arbiter' | 'cluster';
  readonly from: Stage;
  readonly to: Stage;
  /** Whether it should end with a vote. */
  readonly givesVote: boolean;
  /** Whether there has to be a next generation of the CA. */
  readonly needsNextCa?: boolean;
  /** What is done to every host before the job. Such a job is only tried backwards. */
  readonly damage?: Damage;
  readonly options: (place: Place) => Readonly<Record<string, unknown>>;
}

/** Every kind that the service has (kinds.spec.ts), in the order of a cluster's life. */
const ON_SOUND_HOSTS: readonly JobKindRow[] = [
  { kind: 'prepare-arbiter', on: 'arbiter', from: 'fresh', to: 'prepared', givesVote: false, options: () => ({}) },
  { kind: 'prove-arbiter', on: 'arbiter', from: 'prepared', to: 'prepared', givesVote: false, options: () => ({}) },
  {
    kind: 'prepare-instance',
    asks: 'prepare-arbiter',
    on: 'arbiter',
    from: 'fresh',
    to: 'isolated',
    givesVote: false,
    options: ({ customerId }) => ({ customerId }),
  },
  {
    kind: 'retire-instance',
    on: 'arbiter',
    from: 'isolated',
    to: 'fresh',
    givesVote: false,
    options: ({ customerId }) => ({ customerId }),
  },
  {
    kind: 'firewall',
    on: 'arbiter',
    from: 'isolated',
    to: 'firewalled',
    givesVote: false,
    options: ({ customerId }) => ({ customerId }),
  },
  {
    kind: 'firewall-off',
    asks: 'firewall',
    on: 'arbiter',
    from: 'firewalled',
    to: 'isolated',
    givesVote: false,
    options: ({ customerId }) => ({ customerId, on: false }),
  },
  {
    kind: 'redirect',
    on: 'arbiter',
    from: 'isolated',
    to: 'redirected',
    givesVote: false,
    options: ({ customerId }) => ({ customerId, sources: ['10.77.0.0/16'] }),
  },
  {
    kind: 'redirect-off',
    asks: 'redirect',
    on: 'arbiter',
    from: 'redirected',
    to: 'isolated',
    givesVote: false,
    options: ({ customerId }) => ({ customerId, on: false }),
  },
  {
    kind: 'onboard',
    on: 'cluster',
    from: 'plain',
    to: 'onboarded',
    givesVote: true,
    options: () => ({}),
  },
  { kind: 'move', on: 'cluster', from: 'onboarded', to: 'moved', givesVote: true, options: () => ({ to: 'own' }) },
  // The way back, so that both kinds are covered: their steps on hosts are the same.
  {
    kind: 'reconcile',
    on: 'cluster',
    from: 'moved',
    to: 'onboarded',
    givesVote: true,
    options: () => ({ to: 'shared' }),
  },
  { kind: 'verify', on: 'cluster', from: 'onboarded', to: 'onboarded', givesVote: true, options: () => ({}) },
  {
    kind: 'install-agent',
    on: 'cluster',
    from: 'onboarded',
    to: 'reporting',
    givesVote: true,
    options: ({ reportTo }) => ({ reportTo }),
  },
  { kind: 'remove-agent', on: 'cluster', from: 'reporting', to: 'onboarded', givesVote: true, options: () => ({}) },
  { kind: 'restrict', on: 'cluster', from: 'onboarded', to: 'restricted', givesVote: true, options: () => ({}) },
  {
    kind: 'restrict-lift',
    asks: 'restrict',
    on: 'cluster',
    from: 'restricted',
    to: 'onboarded',
    givesVote: true,
    options: () => ({ lift: true }),
  },
  // Starts and ends at the same stage: only generated names differ.
  {
    kind: 'rotate',
    on: 'cluster',
    from: 'onboarded',
    to: 'onboarded',
    givesVote: true,
    options: () => ({}),
  },
  {
    kind: 'rotate-server',
    asks: 'rotate',
    on: 'arbiter',
    from: 'prepared',
    to: 'prepared',
    givesVote: false,
    options: () => ({}),
  },
  {
    kind: 'trust-ca',
    on: 'cluster',
    from: 'onboarded',
    to: 'overlapping',
    givesVote: true,
    needsNextCa: true,
    options: ({ nextCaId }) => ({ caId: nextCaId }),
  },
  {
    kind: 'distrust-ca',
    on: 'cluster',
    from: 'overlapping',
    to: 'onboarded',
    givesVote: true,
    needsNextCa: true,
    options: ({ nextCaId }) => ({ caId: nextCaId }),
  },
  // Also remove what the onboarding installed, to restore the cluster's original state.
  {
    kind: 'offboard',
    on: 'cluster',
    from: 'onboarded',
    to: 'plain',
    givesVote: false,
    options: () => ({ removePackages: true }),
  },
  // The first node's certificate is refused from then on, and its connection ended.
  {
    kind: 'revoke',
    on: 'cluster',
    from: 'onboarded',
    to: 'revoked',
    givesVote: false,
    options: () => ({ nodeId: 1, now: true }),
  },
];

const damaged = (name: string, like: string, damage: Damage, stage?: Stage): JobKindRow[] =>
  ON_SOUND_HOSTS.filter(({ kind }) => kind === like).map((row) => ({
    ...row,
    ...(stage && { from: stage, to: stage }),
    kind: name,
    asks: row.asks ?? row.kind,
    damage,
  }));

export const KINDS: readonly JobKindRow[] = [
  ...ON_SOUND_HOSTS,
  ...damaged('prepare-stopped', 'prepare-arbiter', stopped(SHARED_QNETD), 'prepared'),
  ...damaged('prepare-masked', 'prepare-arbiter', allOf(stopped(SHARED_QNETD), masked(SHARED_QNETD)), 'prepared'),
  ...damaged('prepare-instance-stopped', 'prepare-instance', stopped(OWN_QNETD), 'isolated'),
  ...damaged('retire-stopped', 'retire-instance', allOf(stopped(OWN_QNETD), disabled(OWN_QNETD))),
  ...damaged('onboard-enabled', 'onboard', enabled(DEVICE)),
  ...damaged('reconcile-stopped', 'reconcile', stopped(DEVICE), 'onboarded'),
  ...damaged('reconcile-masked', 'reconcile', allOf(stopped(DEVICE), disabled(DEVICE), masked(DEVICE)), 'onboarded'),
  ...damaged('reconcile-reverted', 'reconcile', REVERTED, 'onboarded'),
  ...damaged('move-disabled', 'move', disabled(DEVICE)),
  ...damaged('offboard-disabled', 'offboard', disabled(DEVICE)),
];

/**
 * The shortest sequence of jobs from one stage to another.
 * @returns an empty list for the same stage; null if there is no path
 */
export const wayBetween = (from: Stage, to: Stage, kinds = ON_SOUND_HOSTS): readonly JobKindRow[] | null => {
  if (from === to) return [];
  const elsewhere = kinds.filter((row) => row.from !== from);
  const ways = kinds.flatMap((row) => {
    const rest = row.from === from ? wayBetween(row.to, to, elsewhere) : null;
    return rest ? [[row, ...rest]] : [];
  });
  return ways.toSorted((one, other) => one.length - other.length)[0] ?? null;
};

/** @throws Error if there is no such kind */
export const kindNamed = (name: string): JobKindRow => {
  const found = KINDS.find(({ kind }) => kind === name);
  if (!found) throw new Error(`there is no kind "${name}"`);
  return found;
};

/** What a lane consists of. */
export interface Shape {
  readonly name: string;
  readonly nodes: number;
}

export const DUO: Shape = { name: 'duo', nodes: 2 };

/** The shape for jobs that only concern the arbiter. */
export const ARBITER: Shape = { name: 'arbiter', nodes: 0 };
