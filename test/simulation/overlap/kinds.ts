/** What a fault takes for itself. Two that would take the same cannot overlap. */
type Part = 'power' | 'both powers' | 'daemons' | 'sshd' | 'key' | 'tunnel' | 'line' | 'link' | 'qnetd' | 'calendar';

export interface Kind {
  readonly at: 'node' | 'site' | 'arbiter' | 'Umpire';
  readonly takes: Part;
  /** The ranges of its duration, in seconds: some need no message, and some do. A long one often does not fit, so it may be there twice. */
  readonly seconds: readonly (readonly [number, number])[];
  /** How often it is drawn, compared with the others at such a place. */
  readonly share: number;
  /** Only behind NAT. */
  readonly needsTunnel?: true;
}

const BREAK = [
  [5, 115],
  [115, 500],
] as const;

export const KINDS = {
  'node crashes': {
    at: 'node',
    takes: 'power',
    seconds: [
      [5, 40],
      [40, 400],
    ],
    share: 5,
  },
  'node is shut down': {
    at: 'node',
    takes: 'power',
    seconds: [
      [20, 200],
      [200, 660],
      [690, 780],
      [690, 780],
    ],
    share: 4,
  },
  'corosync stops': { at: 'node', takes: 'daemons', seconds: BREAK, share: 3 },
  'device stops': { at: 'node', takes: 'daemons', seconds: BREAK, share: 4 },
  'sshd stops': { at: 'node', takes: 'sshd', seconds: BREAK, share: 3 },
  'key is refused': { at: 'node', takes: 'key', seconds: BREAK, share: 3 },
  'tunnel stops': { at: 'node', takes: 'tunnel', seconds: BREAK, share: 2, needsTunnel: true },

  'line is away': { at: 'site', takes: 'line', seconds: BREAK, share: 4 },
  'address changes': { at: 'site', takes: 'line', seconds: [[0, 0]], share: 1, needsTunnel: true },
  'link is cut': { at: 'site', takes: 'link', seconds: BREAK, share: 2 },
  'switch is off': { at: 'site', takes: 'both powers', seconds: BREAK, share: 2 },
  'power is cut': { at: 'site', takes: 'both powers', seconds: BREAK, share: 2 },
  'qnetd stops': { at: 'site', takes: 'qnetd', seconds: BREAK, share: 4 },
  'cluster has maintenance': { at: 'site', takes: 'calendar', seconds: [[60, 400]], share: 2 },
  // Only in stored plans.
  'node has maintenance': { at: 'site', takes: 'calendar', seconds: [[60, 400]], share: 0 },

  'arbiter is shut down': { at: 'arbiter', takes: 'power', seconds: BREAK, share: 3 },
  'arbiter crashes': { at: 'arbiter', takes: 'power', seconds: BREAK, share: 2 },
  'sshd of arbiter stops': { at: 'arbiter', takes: 'sshd', seconds: BREAK, share: 1 },
  'arbiter refuses key': { at: 'arbiter', takes: 'key', seconds: BREAK, share: 1 },
  'arbiter has maintenance': { at: 'arbiter', takes: 'calendar', seconds: [[60, 400]], share: 1 },

  'Umpire stalls': { at: 'Umpire', takes: 'power', seconds: [[5, 25]], share: 2 },
  'Umpire restarts': { at: 'Umpire', takes: 'power', seconds: [[0, 60]], share: 2 },
  'server reboots': { at: 'Umpire', takes: 'power', seconds: [[10, 90]], share: 1 },
  'Umpire is cut off': { at: 'Umpire', takes: 'power', seconds: BREAK, share: 2 },
} as const satisfies Record<string, Kind>;

export type KindName = keyof typeof KINDS;
