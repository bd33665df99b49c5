import { Injectable } from '@nestjs/common';
import { ArbitersStore } from '../../inventory/arbiters/arbiters.store.ts';
import { instanceSymptoms } from '../rules/instance-symptoms.ts';
import type { AlertRuleName } from '../rules/rule.ts';
import type { AlertSubject } from '../rules/symptom.ts';
import { SECOND_MS, type Instant } from '../../kernel/time.ts';
import type { Session } from '../../platform/database/database.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { InstanceStateRow } from '../../votes/store/vote.entity.ts';
import { VotesStore } from '../../votes/store/votes.store.ts';
import type { AlertSource, SubjectStatus } from '../alert-source.ts';
import { WatchedStore } from '../watched.store.ts';

/** The state of each prepared qnetd instance. */
@Injectable()
export class InstancesSource implements AlertSource {
  readonly everyMs = 2 * SECOND_MS;
  readonly rules: readonly AlertRuleName[] = ['imposter', 'arbiter_unreachable', 'arbiter_degraded'];

  readonly schedule;

  constructor(
    private readonly watched: WatchedStore,
    private readonly votes: VotesStore,
    private readonly arbiters: ArbitersStore,
  ) {
    this.schedule = watched.scheduleOf('instance_states', 'instance_id');
  }

  async due(session: Session, now: Instant, limit: number): Promise<readonly AlertSubject[]> {
    const rows = await this.watched.due(session, InstanceStateRow, now, limit);
    return rows.map(({ instanceId: id }) => ({ kind: 'instance', id }));
  }

  async statusOf(session: Session, { id }: AlertSubject): Promise<SubjectStatus | null> {
    const row = await this.votes.findInstanceState(session, id);
    const instance = row && (await this.arbiters.findInstance(session, id));
    if (!row || instance?.state !== 'prepared') return null;
    const arbiter = await this.arbiters.find(session, EVERYTHING, row.arbiterId);
    const symptoms = instanceSymptoms({
      ...row,
      condition: row.state,
      arbiterName: arbiter?.name ?? row.arbiterId,
      ownPort: instance.customerId === null ? null : instance.port,
    });
    return { customerId: null, clusterId: null, arbiterId: row.arbiterId, jobId: null, symptoms };
  }
}
