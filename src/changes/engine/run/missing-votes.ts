import { setTimeout as wait } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { glanceAt } from '../hosts/gather-facts.ts';
import type { OpenSessions } from '../hosts/job-sessions.ts';
import type { JobTarget } from '../job-kind.ts';
import { JobTools } from '../job-tools.ts';
import type { Job } from '../records/job.entity.ts';
import { hasVote } from '../../rules/gates/step-gates.ts';
import { withMissingVotes, type VotelessNode } from '../../rules/jobs/after-undo.ts';
import type { Node } from '../../../inventory/clusters/cluster.entity.ts';
import type { Finding } from '../../../kernel/finding.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import type { Instant } from '../../../kernel/time.ts';
import { sideBySide } from '../../../platform/side-by-side.ts';
import { VotesStore } from '../../../votes/store/votes.store.ts';

/** A device that has lost its connection tries again within 8 s (measured). */
const RECONNECTS_MS = 12_000;
const PAUSE_MS = 500;
const AT_ONCE = 24;

interface Voter extends Pick<Node, 'id' | 'address' | 'name'> {
  /** If not, this node may have been off or out of reach before the job. */
  readonly wasHealthy: boolean;
}

/** Checks after an undo that the nodes have the votes that they had before the job. */
@Injectable()
export class MissingVotes {
  constructor(
    private readonly tools: JobTools,
    private readonly votes: VotesStore,
  ) {}

  /** @returns the job's finding with the nodes that lack their vote; null if there are none */
  async afterUndo(job: Job, target: JobTarget, sessions: OpenSessions): Promise<Finding | null> {
    const { cluster, instance, arbiter } = target;
    // Only a job that changes hosts has locked its target.
    if ((cluster ?? instance).jobId !== job.id || job.startedAt === null) return null;
    const isOpen = ({ id }: Voter): boolean => !cluster || sessions.nodes.some((node) => node.id === id);
    const voters = (await this.votersAt(job.startedAt, target)).filter(isOpen);
    const until = performance.now() + RECONNECTS_MS;
    const found = await sideBySide(voters, AT_ONCE, (voter) => this.check(voter, sessions, until));
    const voteless = found.filter((node) => node !== null);
    return voteless.length === 0 ? null : withMissingVotes(job.finding, (cluster ?? arbiter).name, voteless);
  }

  private async votersAt(to: Instant, { cluster, served }: JobTarget): Promise<Voter[]> {
    const voters: Voter[] = [];
    for (const { id, nodes } of (cluster ? [cluster] : served).filter(({ state }) => state === 'onboarded')) {
      const { items } = await this.votes.transitions(
        this.tools.database.read,
        EVERYTHING,
        id,
        { to, asSeen: false },
        { limit: 1, after: null },
      );
      const presence = items[0]?.presence;
      if (presence === 'present' || presence === 'degraded')
        voters.push(...nodes.map((node) => ({ ...node, wasHealthy: presence === 'present' })));
    }
    return voters;
  }

  private async check(voter: Voter, { of, signal }: OpenSessions, until: number): Promise<VotelessNode | null> {
    const { id, address, wasHealthy } = voter;
    const name = voter.name ?? address;
    for (;;) {
      const found = await glanceAt(of(id), address, this.tools.clock);
      signal.throwIfAborted();
      if (hasVote({ found })) return null;
      const quorum = 'facts' in found ? found.facts.quorum.kind : 'unknown';
      if (quorum !== 'known') return wasHealthy ? { name, isSeen: quorum === 'down' } : null;
      if (performance.now() > until) return { name, isSeen: true };
      await wait(PAUSE_MS, undefined, { signal });
    }
  }
}
