import { Inject, Injectable } from '@nestjs/common';
import { answer } from '../corosync/facts/sections.ts';
import { SCRIPTS } from '../corosync/scripts.ts';
import type { Node } from '../inventory/clusters/cluster.entity.ts';
import type { ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { hostFailure } from '../inventory/hosts/host-session.ts';
import type { Finding } from '../kernel/finding.ts';
import { SECOND_MS, type Clock } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { EvaluateVotes } from '../votes/evaluate/evaluate-votes.ts';
import { ReadingSessions } from '../votes/read/reading-sessions.ts';
import { NewestViews } from '../votes/store/newest-views.ts';
import { nodeSource } from '../votes/store/source.ts';
import { Watchers } from '../votes/store/watchers/watchers.ts';
import type { NodeReport } from './rules/evidence/evidence.ts';
import { reportIn } from './rules/evidence/read-report.ts';
import { singleFailures } from './rules/failures.ts';
import type { ReadingProblem, Reading } from './rules/next-state.ts';

/** The script gives up after six seconds. */
const READ_MS = 8 * SECOND_MS;

const problemOf = ({ code }: Finding): ReadingProblem => {
  if (code === 'ssh_output_too_large') return 'too_large';
  return code === 'signature_needed' || code === 'window_needed' ? 'refused' : 'node_absent';
};

/** Asks the nodes of a Proxmox VE cluster about its guests, over the connections in which their votes are read. */
@Injectable()
export class ReadGuests {
  constructor(
    private readonly sessions: ReadingSessions,
    private readonly views: NewestViews,
    private readonly votes: EvaluateVotes,
    private readonly watchers: Watchers,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  async run(cluster: ClusterWithNodes): Promise<Reading> {
    const at = this.clock.now();
    const results = await Promise.all(cluster.nodes.map((node) => this.ofNode(node)));
    if (this.watchers.owns(cluster.arbiterId)) await this.sessions.release(cluster.nodes);
    else await this.sessions.close(cluster.nodes);
    const { views } = await this.votes.run(cluster);
    return { at, results, failures: singleFailures(views, 'healthy', cluster.nodes) };
  }

  /** A node that did not answer for its vote is not waited for. */
  private async ofNode(node: Node): Promise<NodeReport | ReadingProblem> {
    const view = await this.views.of(nodeSource(node));
    if (view && 'unreachable' in view.content) return 'node_absent';
    try {
      const sections = await this.sessions.to(node).read(SCRIPTS.lookGuests, { timeoutMs: READ_MS });
      const report = reportIn(answer(sections, 'guestFacts') ?? '', this.clock.now());
      return typeof report === 'string' || report.node.name === node.name ? report : 'unreadable';
    } catch (thrown) {
      return problemOf(hostFailure(thrown));
    }
  }
}
