import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import { AuditStore } from '../../../audit/audit.store.ts';
import { planned, StepFailure, type Step, type StepWork } from '../../engine/step.ts';
import { takenSources } from './rules/decide.ts';
import type { RedirectChange } from '../../steps/port/set-redirect.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { votePortOf, type Redirect } from '../../../inventory/arbiters/rules/redirect.ts';
import { theJob } from '../../../kernel/actor.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Database } from '../../../platform/database/database.ts';

export const recordRedirect = (subject: string, input: RedirectChange) =>
  planned('record-redirect', subject, null, input);

/** Records which port the nodes are to dial. */
@Injectable()
export class RecordRedirect implements Step<RedirectChange> {
  readonly name = 'record-redirect';

  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly audit: AuditStore,
  ) {}

  do(work: StepWork<RedirectChange>): Promise<void> {
    return this.store(work, work.input.after);
  }

  undo(work: StepWork<RedirectChange>): Promise<void> {
    return this.store(work, work.input.before);
  }

  private store({ job, subject }: StepWork<RedirectChange>, redirect: Redirect | null): Promise<void> {
    return this.database.write(async (tx) => {
      // A job for another customer may have declared the same address since this one was planned.
      await this.arbiters.hold(tx, job.arbiterId);
      const all = await this.arbiters.instancesOf(tx, EVERYTHING, job.arbiterId);
      const instance = all.find(({ id }) => id === job.instanceId);
      if (!instance || isDeepStrictEqual(instance.redirect, redirect)) return;
      const { id: instanceId, arbiterId, customerId, port } = instance;
      const [taken] = redirect ? takenSources(subject, instanceId, redirect, all) : [];
      if (taken) throw new StepFailure(taken);
      await this.arbiters.storeRedirect(tx, instanceId, redirect);
      const votePort = votePortOf({ port, redirect });
      await this.audit.record(tx, theJob(job.id), customerId, {
        kind: 'instance.redirected',
        data: { instanceId, arbiterId, port, votePort, sources: redirect?.sources ?? [] },
      });
    });
  }
}
