import { BUDGET, TOO_MANY_BREAKS, type State } from './budget.ts';

export interface Kind {
  /** `all`: every other site waits meanwhile. */
  readonly where: 'any' | 'nat' | 'direct' | 'all';
  /** The range from which its duration is drawn, in seconds. */
  readonly seconds: readonly [number, number];
  /** Roughly how many more seconds pass until its site is ready for the next event. */
  readonly overhead: number;
  /** How often it makes a device of its site connect again, unless a job does that. */
  readonly breaks: number;
  /** How many of a hundred events are of this kind. */
  readonly share: number;
}

const ordinary = (seconds: Kind['seconds'], share: number, more: Partial<Kind> = {}): Kind => ({
  where: 'any',
  seconds,
  overhead: 75,
  breaks: 1,
  share,
  ...more,
});

const job = (share: number, more: Partial<Kind> = {}): Kind =>
  ordinary([0, 0], share, { overhead: 120, breaks: 0, ...more });

const everywhere = (seconds: Kind['seconds']): Kind => ordinary(seconds, 1, { where: 'all', overhead: 90, breaks: 0 });

/** It is repaired only after its message was due. Then the run waits for the message that it is over. */
const fault = (state: State, share: number, more: Partial<Kind> = {}): Kind => ({
  where: 'any',
  seconds: [BUDGET[state].due + 5, BUDGET[state].due + 30],
  overhead: 160,
  breaks: 0,
  share,
  ...more,
});

export const BREAKS_IN_A_ROW = TOO_MANY_BREAKS + 3;
export const SECONDS_BETWEEN_BREAKS = 70;

/** The ranges leave time to stop and to start, which counts towards the limits. */
export const KINDS = {
  'new address': ordinary([0, 0], 8, { where: 'nat' }),
  'line away': ordinary([5, 115], 7),
  'router restarts': ordinary([30, 115], 6, { where: 'nat' }),
  'node reboots': ordinary([20, 585], 7),
  'corosync restarts': ordinary([0, 110], 5),
  'device restarts': ordinary([0, 110], 4),
  'qnetd restarts': ordinary([0, 110], 3),
  'corosync is upgraded': ordinary([0, 0], 2, { overhead: 110 }),
  'device is upgraded': ordinary([0, 0], 2, { overhead: 110 }),
  'both nodes are patched': ordinary([40, 300], 2, { overhead: 190, breaks: 2 }),
  'certificates are rotated': job(6),
  'certificate of qnetd is rotated': job(3),
  'cluster moves and returns': job(4, { overhead: 180 }),
  'cluster moves with a firewall': job(1, { where: 'direct', overhead: 220 }),
  'qnetd is upgraded': everywhere([0, 0]),
  'arbiter reboots': everywhere([10, 105]),
  'server reboots': everywhere([10, 90]),
  'Umpire restarts': everywhere([0, 0]),
  'Umpire is upgraded': everywhere([0, 0]),

  'quorum is lost': fault('no-quorum', 4),
  'two votes': fault('two-votes', 3, { breaks: 2 }),
  'node crashes': fault('crashed', 9),
  'line stays away': fault('line-away', 3, { breaks: 1 }),
  'node stays off': fault('shut-down', 1),
  'corosync stays stopped': fault('corosync-stopped', 3),
  'device stays stopped': fault('device-stopped', 2, { breaks: 1 }),
  'qnetd stays stopped': fault('qnetd-stopped', 1),
  'arbiter stays off': fault('arbiter-off', 1, { where: 'all' }),
  'quorum is lost during a reboot': fault('no-quorum', 4, { overhead: 210 }),
  'node crashes while its device is stopped': fault('crashed', 3, { overhead: 200 }),
  'breaks keep coming': ordinary([20, 40], 1, { overhead: 1_350, breaks: BREAKS_IN_A_ROW }),
} as const satisfies Record<string, Kind>;

export type KindName = keyof typeof KINDS;

/** What CI has time for. */
export const QUICK_KINDS: readonly KindName[] = [
  'new address',
  'line away',
  'node reboots',
  'qnetd restarts',
  'quorum is lost',
  'node crashes',
  'line stays away',
];

/** Longer than anything but a clean shutdown may take. */
export const LONGEST_QUICK_SECONDS = 190;
