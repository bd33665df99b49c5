import { isDeepStrictEqual } from 'node:util';
import { AuditStore } from '../../../audit/audit.store.ts';
import { jobStep, StepFailure, type ServicesOf, type StepWork } from '../../engine/step.ts';
import { takenSources } from './rules/decide.ts';
import type { RedirectChange } from '../../steps/port/set-redirect.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { votePortOf, type Redirect } from '../../../inventory/arbiters/rules/vote-address.ts';
import { theJob } from '../../../kernel/actor.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Database } from '../../../platform/database/database.ts';

const USES = { database: Database, arbiters: ArbitersStore, audit: AuditStore };
type Services = ServicesOf<typeof USES>;

/** Records which port the nodes are to dial. */
export const recordRedirect = jobStep({
  name: 'record-redirect',
  title: 'Record the port that nodes dial',
  undoTitle: 'Restore the previous record',
  needsNoWindow: true,
  uses: USES,

  do(work: StepWork<RedirectChange>, services): Promise<void> {
    return store(services, work, work.input.after);
  },

  undo(work: StepWork<RedirectChange>, services): Promise<void> {
    return store(services, work, work.input.before);
  },
});

const store = (
  { database, arbiters, audit }: Services,
  { job, subject }: StepWork<RedirectChange>,
  redirect: Redirect | null,
): Promise<void> =>
  database.write(async (tx) => {
    // A job for another customer may have declared the same address since this one was planned.
    await arbiters.hold(tx, job.arbiterId);
    const all = await arbiters.instancesOf(tx, EVERYTHING, job.arbiterId);
    const instance = all.find(({ id }) => id === job.instanceId);
    if (!instance || isDeepStrictEqual(instance.redirect, redirect)) return;
    const { id: instanceId, arbiterId, customerId, port } = instance;
    const [taken] = redirect ? takenSources(subject, instanceId, redirect, all) : [];
    if (taken) throw new StepFailure(taken);
    await arbiters.storeRedirect(tx, instanceId, redirect);
    const votePort = votePortOf({ port, redirect });
    await audit.record(tx, theJob(job.id), customerId, {
      kind: 'instance.redirected',
      data: { instanceId, arbiterId, port, votePort, sources: redirect?.sources ?? [] },
    });
  });
