import type { State } from './budget.ts';

/** What a sentence says about the hosts. */
export interface Claim {
  readonly words: RegExp;
  /** It is true of hosts in one of these states. */
  readonly states: readonly State[];
  /** No single host is at fault. */
  readonly isAboutCluster?: true;
}

const AWAY: readonly State[] = ['crashed', 'shut-down', 'line-away', 'site-dark'];

/** The first that matches counts. A first sentence that is not here blames something that the run never does. */
const CLAIMS: readonly Claim[] = [
  { words: /use different qnetds/, states: ['two-votes'], isAboutCluster: true },
  {
    words: /keeps having short outages|a bad connection to the arbiter/,
    states: ['repeated-breaks'],
    isAboutCluster: true,
  },
  { words: /no longer configured as it must be/, states: ['wrong-clock'], isAboutCluster: true },
  { words: /lost its quorum|has probably stopped|has too few votes/, states: ['no-quorum'] },
  { words: /shut down/, states: ['shut-down'] },
  { words: /\b(is|are) down\b/, states: ['crashed', 'shut-down'] },
  { words: /reach neither Umpire nor the arbiter/, states: ['line-away', 'site-dark'] },
  { words: /not connected to qnetd|cannot connect to qnetd/, states: ['line-away', 'site-dark'] },
  { words: /Umpire cannot reach [^,]*(\.$|, because .* tunnels? (is|are) not connected)/, states: AWAY },
  { words: /Corosync is not running/, states: ['corosync-stopped'] },
  { words: /quorum device is not running/, states: ['device-stopped'] },
  { words: /has a qnetd that is not running/, states: ['qnetd-stopped'] },
  { words: /arbiter.* does not answer/, states: ['arbiter-off'] },
];

export const claimOf = (sentence: string): Claim | undefined => CLAIMS.find(({ words }) => words.test(sentence));

export const saysClusterRuns = (sentence: string): boolean =>
  /(?<!whether the )cluster (is running|(still )?has its quorum)/.test(sentence);

/** What a sentence says about a stop or a crash that is over. */
export interface PastClaim {
  readonly sentence: string;
  readonly kind: 'no_quorum' | 'node_down';
  readonly nodes: readonly string[];
  /** `up to`: only bounds of its start are known. */
  readonly isUpperBound: boolean;
  readonly shortestMs: number;
  readonly longestMs: number;
}

const NO_QUORUM = /^The cluster had no quorum for (?<upTo>up to )?(?<count>\d+) (?<unit>second|minute)s?\.$/;
const CRASHED =
  /^(?<nodes>.+) was down for (?<upTo>up to )?(?<count>\d+) (?<unit>second|minute)s? after a crash or a reset\.$/;

export const pastClaimOf = (sentence: string): PastClaim | undefined => {
  const words = (NO_QUORUM.exec(sentence) ?? CRASHED.exec(sentence))?.groups;
  if (words === undefined) return undefined;
  const unitMs = words['unit'] === 'minute' ? 60_000 : 1_000;
  const count = Number(words['count']);
  return {
    sentence,
    kind: words['nodes'] === undefined ? 'no_quorum' : 'node_down',
    nodes: words['nodes']?.split(/, | and /) ?? [],
    isUpperBound: words['upTo'] !== undefined,
    // A bound is rounded up.
    shortestMs: (words['upTo'] === undefined ? count - 0.5 : count - 1) * unitMs,
    longestMs: (words['upTo'] === undefined ? count + 0.5 : count) * unitMs,
  };
};

export const saysClusterKeptRunning = (text: string): boolean => text.includes('The cluster kept running.');
