import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import { AuditStore } from '../../../audit/audit.store.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import type { Arbiter, QnetdInstance } from '../../../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { votePortOf, type Redirect } from '../../../inventory/arbiters/rules/redirect.ts';
import { voteAddressOf } from '../../../inventory/arbiters/rules/vote-address.ts';
import { theJob } from '../../../kernel/actor.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Database } from '../../../platform/database/database.ts';
import { planned, StepFailure, type Step, type StepWork } from '../../engine/step.ts';
import { takenSources } from './rules/decide.ts';

interface Change {
  readonly before: Redirect | null;
  readonly after: Redirect | null;
}

interface OnHost extends Change {
  readonly address: string;
  readonly port: number;
}

export const setRedirect = (host: Arbiter, { port, redirect: before }: QnetdInstance, after: Redirect | null) =>
  planned<OnHost>('set-redirect', host.name, host.id, { address: voteAddressOf(host), port, before, after });

const apply = async ({ host, input }: StepWork<OnHost>, redirect: Redirect | null): Promise<void> => {
  await host().change(SCRIPTS.setRedirect, {
    args: [String(input.port), input.address, redirect ? String(redirect.port) : ''],
    payload: { PAYLOAD_SOURCES: redirect?.sources.join('\n') ?? '' },
  });
};

/** Loads or removes the redirect of a qnetd, now and at boot. */
@Injectable()
export class SetRedirect implements Step<OnHost> {
  readonly name = 'set-redirect';

  do(work: StepWork<OnHost>): Promise<void> {
    return apply(work, work.input.after);
  }

  /** Rules that were only loaded again stay: whatever has made the step fail would make its undo fail too. */
  async undo(work: StepWork<OnHost>): Promise<void> {
    const { before, after } = work.input;
    if (!isDeepStrictEqual(before, after)) await apply(work, before);
  }
}

export const recordRedirect = (subject: string, input: Change) => planned('record-redirect', subject, null, input);

/** Records which port the nodes are to dial. */
@Injectable()
export class RecordRedirect implements Step<Change> {
  readonly name = 'record-redirect';

  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly audit: AuditStore,
  ) {}

  do(work: StepWork<Change>): Promise<void> {
    return this.store(work, work.input.after);
  }

  undo(work: StepWork<Change>): Promise<void> {
    return this.store(work, work.input.before);
  }

  private store({ job, subject }: StepWork<Change>, redirect: Redirect | null): Promise<void> {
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
