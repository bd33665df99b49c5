import { jobStep, type StepWork } from '../../engine/step.ts';
import { untilStable } from '../until-stable.ts';
import { placeOf } from '../../../corosync/qnetd/instance-place.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { ClustersStore } from '../../../inventory/clusters/clusters.store.ts';
import { error, type Finding } from '../../../kernel/finding.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Database } from '../../../platform/database/database.ts';
import { ReadVotes } from '../../../votes/read/read-votes.ts';
import { deviceFor, type Device } from '../../../votes/rules/arithmetic.ts';
import { evidenceIn } from '../../../votes/rules/evidence.ts';
import { unsettledNodes } from '../../../votes/rules/readiness.ts';

interface Input {
  readonly clusterId: string;
  /** The device that the job gives the cluster; missing if it stays the recorded one. */
  readonly device?: Device;
  /** People take its success as the permission to reboot a node. */
  readonly needsSettledNodes?: boolean;
}

/**
 * Waits until every node casts the device's vote and qnetd acknowledges each of them. Votes settle within 6 s after the last device has
 * started (measured); the wait also covers one lost connection of a device. The pauses grow because a host that refuses at once would
 * otherwise be asked a hundred times a second.
 */
export const confirmVote = jobStep({
  name: 'confirm-vote',
  title: 'Check the vote on the nodes and on the arbiter',
  needsNoWindow: true,
  uses: { database: Database, clusters: ClustersStore, arbiters: ArbitersStore, votes: ReadVotes },

  async do(
    { subject, input, hostOf, signal }: StepWork<Input>,
    { database, clusters, arbiters, votes },
  ): Promise<void> {
    const cluster = await clusters.find(database.read, EVERYTHING, input.clusterId);
    const instance = cluster && (await arbiters.findInstance(database.read, cluster.instanceId));
    if (!instance) throw new Error(`cluster ${input.clusterId} no longer exists`);
    // After a move, this is not the instance that the job started with.
    const qnetd = placeOf(instance);
    const device = input.device ?? cluster.device ?? deviceFor(cluster.nodes.length);
    const check = async () => {
      const { state, findings, views } = await votes.readNow(cluster, { hostOf, qnetd }, device);
      if (state !== 'ok') return notConfirmed(subject, state, findings);
      return input.needsSettledNodes ? (unsettledNodes(evidenceIn(views))[0] ?? null) : null;
    };
    await untilStable(check, { patienceMs: 40_000, pauseMs: 10, longestPauseMs: 250, signal });
  },

  undo: null,
});

const notConfirmed = (subject: string, state: string, findings: readonly Finding[]): Finding =>
  error('vote_not_confirmed', subject, {
    reason: 'not-ok',
    state,
    codes: findings.map(({ code }) => code),
    detail: findings
      .slice(0, 3)
      .map(({ message }) => message)
      .join(' '),
  });
