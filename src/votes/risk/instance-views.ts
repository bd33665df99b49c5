import { Inject, Injectable } from '@nestjs/common';
import type { QnetdInstance } from '../../inventory/arbiters/arbiter.entity.ts';
import type { ClusterWithNodes } from '../../inventory/clusters/clusters.store.ts';
import type { ArbiterView } from '../rules/views.ts';
import type { Clock } from '../../kernel/time.ts';
import { CLOCK } from '../../platform/clock/clock.ts';
import { JudgeVotes, sourcesOf } from '../judge-votes.ts';
import { NewestViews } from '../newest-views.ts';

export interface InstanceView {
  readonly instance: QnetdInstance;
  /** Null before the first reading. */
  readonly view: ArbiterView | null;
  readonly isFresh: boolean;
}

/** The newest views of qnetd instances and nodes. */
@Injectable()
export class InstanceViews {
  constructor(
    private readonly newest: NewestViews,
    private readonly judge: JudgeVotes,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  async ofInstance(instance: QnetdInstance): Promise<InstanceView> {
    const source = { kind: 'arbiter', instanceId: instance.id, arbiterId: instance.arbiterId } as const;
    const newest = await this.newest.of(source);
    const view = newest && { ...newest.sight, at: newest.lastAt };
    return { instance, view, isFresh: view !== null && this.judge.isFresh(source, view.at, this.clock.now()) };
  }

  /** Whether any node last reported `two_node` as active. */
  async isTwoNode(cluster: ClusterWithNodes): Promise<boolean> {
    for (const source of sourcesOf(cluster).nodes.filter(({ kind }) => kind === 'node')) {
      const sight = (await this.newest.of(source))?.sight;
      const quorum = sight && 'quorum' in sight ? sight.quorum : null;
      if (quorum?.kind === 'known' && quorum.value.flags.includes('2Node')) return true;
    }
    return false;
  }
}
