import { Inject, Injectable } from '@nestjs/common';
import type { QnetdInstance } from '../../../inventory/arbiters/arbiter.entity.ts';
import type { ArbiterView } from '../../rules/views.ts';
import type { Clock } from '../../../kernel/time.ts';
import { CLOCK } from '../../../platform/clock/clock.ts';
import { JudgeVotes } from '../../evaluate/evaluate-votes.ts';
import { NewestViews } from '../../store/newest-views.ts';

export interface InstanceView {
  readonly instance: QnetdInstance;
  /** Null before the first reading. */
  readonly view: ArbiterView | null;
  readonly isFresh: boolean;
}

/** The newest views of qnetd instances. */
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
}
