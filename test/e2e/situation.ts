import type { LabCluster, Lab } from '../lab/lab.ts';
import type { LabHost } from '../lab/host.ts';
import type { Advice } from './advice.ts';
import type { VoteView } from './client.ts';
import type { Imposter } from './imposter.ts';

/** The hosts of a cluster of two nodes, as a situation names them. */
export interface Scene {
  readonly lab: Lab;
  readonly cluster: LabCluster;
  readonly arbiter: LabHost;
  readonly one: LabHost;
  readonly two: LabHost;
}

/** Something that happens to a cluster, and what the service must report about it. */
export interface Situation {
  readonly name: string;
  readonly cause: (scene: Scene) => Promise<unknown>;
  /** Undoes the cause; a node that was off is on again, but may still be on its way back. */
  readonly heal: (scene: Scene) => Promise<unknown>;
  /**
   * Waits until the effect is observable, which starts the clock. By default it starts when the cause returns. A membership takes
   * seconds to change, and qnetd a few more to miss a client.
   */
  readonly fact?: (scene: Scene) => Promise<boolean>;
  readonly states: readonly VoteView['state'][];
  /** All of these, as `code` or `code@host`; `a|b` is either, where one follows the other as more views come in. */
  readonly findings: readonly string[];
  /** What the vote advises. `heal` does exactly that. */
  readonly advice?: Advice;
  /** The expected finding codes of the arbiter's instance, about this cluster or about itself. */
  readonly ofArbiter?: readonly string[];
  /** Rules of alerts that have to be open for the cluster, `rule@arbiter` for the instance, `a|b` for either; see `withoutDelays`. */
  readonly alerts: readonly string[];
  /** The time from the effect until the API shows it: `GET …/vote`, the fleet's summary, and the alerts. */
  readonly withinS: number;
}

/** What qnetd sees is reported within two probes, five seconds apart. */
export const SOON = 10;
/** A silent host times out five seconds into a probe, which may itself start five seconds later. */
export const SILENT = 13;

export const stdoutOf = async (host: LabHost, line: string): Promise<string> =>
  (await host.run(`timeout 3 ${line}`, { allowFailure: true })).stdout;

/** The part of qnetd's list that is about this cluster. */
const listed = async ({ arbiter, cluster }: Scene): Promise<string> => {
  const text = await stdoutOf(arbiter, 'corosync-qnetd-tool -lv');
  return text.split('Cluster "').find((part) => part.startsWith(`${cluster.name}":`)) ?? '';
};
export const lists = (pattern: RegExp) => async (scene: Scene) => pattern.test(await listed(scene));
export const lacks = (pattern: RegExp) => async (scene: Scene) => !pattern.test(await listed(scene));

/** A client that stays connected from the cause until it is healed. */
export const visits = (come: (scene: Scene) => Promise<Imposter>): Pick<Situation, 'cause' | 'heal'> => {
  let guest: Imposter | undefined;
  return { cause: async (scene) => (guest = await come(scene)), heal: async () => guest?.leave() };
};
