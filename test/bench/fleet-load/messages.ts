import type { StatementCounts, StatementTime } from './statement-times.ts';

/** Messages between the benchmark's processes. */

/** One agent, as it was seeded: the `node`-th of the `cluster`-th cluster. */
export interface AgentSeed {
  readonly cluster: number;
  readonly node: number;
  readonly nodeId: string;
  readonly clusterId: string;
  readonly token: string;
}

/** Where the simulated hosts are reached: all of them behind one SSH server, each under its own address. */
export interface HostsPlace {
  readonly port: number;
  readonly hostKeyFingerprint: string;
}

export type GeneratorOrder =
  | { readonly kind: 'begin'; readonly url: string; readonly agentsFile: string }
  /** From now on latencies and processor time count. */
  | { readonly kind: 'measure' }
  | { readonly kind: 'end' };

export type GeneratorReport =
  | ({ readonly kind: 'hosts' } & HostsPlace)
  | { readonly kind: 'measuring' }
  | ({ readonly kind: 'ended' } & Generated);

export interface Generated {
  /** Since the start, including the warm-up: all of them must be stored. */
  readonly sent: number;
  readonly acknowledged: number;
  readonly failures: Readonly<Record<string, number>>;
  /** The number of each agent's last acknowledged report. */
  readonly sequences: Readonly<Record<string, number>>;
  /** For reports since `measure`: the time from when each was due until its response. */
  readonly pushMs: { readonly p50: number; readonly p99: number; readonly max: number };
  readonly measured: number;
  readonly looks: { readonly arbiter: number; readonly node: number };
  readonly cpuMs: number;
}

export type ServiceOrder =
  | { readonly kind: 'measure'; readonly profile: boolean }
  | { readonly kind: 'sample' }
  | { readonly kind: 'end'; readonly profileFile: string | null };

export interface ServiceReport {
  readonly kind: 'sample';
  readonly rssMb: number;
  readonly heapMb: number;
  readonly externalMb: number;
  readonly cpuMs: number;
  /** Event loop lag since `measure`, in milliseconds; a timer of 10 ms measures it, as for `nodejs_eventloop_lag_seconds`. */
  readonly lag: { readonly p50: number; readonly p99: number; readonly max: number };
  /** With `UMPIRE_BENCH_STATEMENTS`: the SQLite statements with the highest total time, and how many ran in all. */
  readonly statements: readonly StatementTime[];
  readonly statementCounts: StatementCounts;
}
