import type { State } from './budget.ts';

/** What a sentence says about the hosts. */
export interface Claim {
  readonly words: RegExp;
  /** It is true of hosts in one of these states. */
  readonly states: readonly State[];
  /** No single host is at fault. */
  readonly isAboutCluster?: true;
}

const AWAY: readonly State[] = ['crashed', 'shut-down', 'line-away'];

/** The first that matches counts. A first sentence that is not here blames something that the run never does. */
const CLAIMS: readonly Claim[] = [
  { words: /use different qnetds/, states: ['two-votes'], isAboutCluster: true },
  {
    words: /keeps having short outages|a bad line to the arbiter/,
    states: ['repeated-breaks'],
    isAboutCluster: true,
  },
  { words: /lost its quorum|has probably stopped|has too few votes/, states: ['no-quorum'] },
  { words: /shut down/, states: ['shut-down'] },
  { words: /\b(is|are) down\b/, states: ['crashed', 'shut-down'] },
  { words: /reach neither Umpire nor the arbiter/, states: ['line-away'] },
  { words: /not connected to qnetd|cannot connect to qnetd/, states: ['line-away'] },
  { words: /Umpire cannot reach [^,]*(\.$|, because .* tunnels? (is|are) not connected)/, states: AWAY },
  { words: /Corosync is not running/, states: ['corosync-stopped'] },
  { words: /quorum device is not running/, states: ['device-stopped'] },
  { words: /has a qnetd that is not running/, states: ['qnetd-stopped'] },
  { words: /arbiter.* does not answer/, states: ['arbiter-off'] },
];

export const claimOf = (sentence: string): Claim | undefined => CLAIMS.find(({ words }) => words.test(sentence));

export const saysClusterRuns = (sentence: string): boolean =>
  /cluster (is running|(still )?has its quorum)/.test(sentence);
