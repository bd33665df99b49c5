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
  /** Roughly how many of a hundred events are of this kind. */
  readonly share: number;
  /** Umpire refuses jobs on restricted nodes, and on those with a wrong clock. */
  readonly isJob?: true;
  /** It is over before Umpire can know of it. */
  readonly isUnseen?: true;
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
  ordinary([0, 0], share, { overhead: 120, breaks: 0, isJob: true, ...more });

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

const unseen = (seconds: Kind['seconds'], share: number, overhead: number): Kind =>
  ordinary(seconds, share, { overhead, isUnseen: true });

/** After a power cut, the second node needs so much longer than the first. */
export const RETURN_APART_SECONDS = 25;
export const BREAKS_IN_A_ROW = TOO_MANY_BREAKS + 3;
export const SECONDS_BETWEEN_BREAKS = 70;

/** The ranges leave time to stop and to start, which counts towards the limits. */
export const KINDS = {
  'new address': ordinary([0, 0], 4, { where: 'nat' }),
  'line away': ordinary([5, 115], 4),
  'router restarts': ordinary([30, 115], 4, { where: 'nat' }),
  'node reboots': ordinary([20, 585], 4),
  'corosync restarts': ordinary([0, 110], 3),
  'device restarts': ordinary([0, 110], 3),
  'qnetd restarts': ordinary([0, 110], 3),
  'corosync is upgraded': ordinary([0, 0], 2, { overhead: 110 }),
  'device is upgraded': ordinary([0, 0], 2, { overhead: 110 }),
  'both nodes are patched': ordinary([40, 300], 2, { overhead: 190, breaks: 2 }),
  'certificates are rotated': job(7),
  'certificate of qnetd is rotated': job(3),
  'cluster moves and returns': job(4, { overhead: 180 }),
  'cluster moves with a firewall': job(1, { where: 'direct', overhead: 220 }),
  'qnetd is upgraded': everywhere([0, 0]),
  'arbiter reboots': everywhere([10, 105]),
  'server reboots': everywhere([10, 90]),
  'Umpire restarts': everywhere([0, 0]),
  'Umpire is upgraded': everywhere([0, 0]),

  'quorum is lost': fault('no-quorum', 4),
  'two votes': fault('two-votes', 2, { breaks: 2 }),
  'node crashes': fault('crashed', 7),
  'line stays away': fault('line-away', 3, { breaks: 1 }),
  'node stays off': fault('shut-down', 1),
  'corosync stays stopped': fault('corosync-stopped', 3),
  'device stays stopped': fault('device-stopped', 2, { breaks: 1 }),
  'qnetd stays stopped': fault('qnetd-stopped', 1),
  'arbiter stays off': fault('arbiter-off', 1, { where: 'all' }),
  'quorum is lost during a reboot': fault('no-quorum', 4, { overhead: 210 }),
  'node crashes while its device is stopped': fault('crashed', 3, { overhead: 200 }),
  'breaks keep coming': ordinary([20, 40], 1, { overhead: 1_350, breaks: BREAKS_IN_A_ROW }),

  'switch restarts': unseen([30, 100], 3, 90),
  'power is cut': unseen([20, 90], 3, 90 + RETURN_APART_SECONDS),
  'power stays away': unseen([185, 200], 1, 160 + RETURN_APART_SECONDS),
  'UPS shuts both nodes down': unseen([30, 90], 2, 90),
  'node dies while the site is offline': unseen([20, 55], 2, 130),
  'node is reset': unseen([5, 20], 2, 90),
} as const satisfies Record<string, Kind>;

export type KindName = keyof typeof KINDS;

/** Which events a run draws. */
export interface Selection {
  /** Unless the run asks for another number. */
  readonly events: number;
  readonly kinds: readonly KindName[];
  /** Each of these plays at a site of its own, all at once, while the service is stopped. */
  readonly whileStopped: readonly KindName[];
  /** Shortens the events of a kind. */
  readonly longestSeconds: (kind: Kind) => number;
}

const WHILE_STOPPED: readonly KindName[] = [
  'switch restarts',
  'power is cut',
  'UPS shuts both nodes down',
  'node dies while the site is offline',
  'node is reset',
  'line away',
];

/** Longer than anything but a clean shutdown may take. */
const LONGEST_SHORT_SECONDS = 190;

export const SELECTIONS = {
  all: {
    events: 100,
    kinds: Object.keys(KINDS) as KindName[],
    whileStopped: WHILE_STOPPED,
    longestSeconds: () => Infinity,
  },
  /** What a release has time for on real daemons. */
  quick: {
    events: 10,
    kinds: [
      'new address',
      'line away',
      'node reboots',
      'qnetd restarts',
      'quorum is lost',
      'node crashes',
      'line stays away',
      'switch restarts',
      'power is cut',
    ],
    whileStopped: ['UPS shuts both nodes down'],
    longestSeconds: ({ isUnseen }) => (isUnseen ? 40 : LONGEST_SHORT_SECONDS),
  },
} as const satisfies Record<string, Selection>;

export type SelectionName = keyof typeof SELECTIONS;
