import { Inject, Injectable } from '@nestjs/common';
import type { QnetdInstance } from '../../../inventory/arbiters/arbiter.entity.ts';
import type { ArbiterView } from '../../rules/views.ts';
import type { Clock } from '../../../kernel/time.ts';
import { CLOCK } from '../../../platform/clock/clock.ts';
import { EvaluateVotes } from '../../evaluate/evaluate-votes.ts';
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
    private readonly evaluate: EvaluateVotes,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  async ofInstance(instance: QnetdInstance): Promise<InstanceView> {
    const source = { kind: 'arbiter', instanceId: instance.id, arbiterId: instance.arbiterId } as const;
    const newest = await this.newest.of(source);
    const view = newest && { ...newest.content, at: newest.lastAt };
    return { instance, view, isFresh: view !== null && this.evaluate.isFresh(source, view.at, this.clock.now()) };
  }
}
