import { Injectable } from '@nestjs/common';
import { mayDo } from '../access/rules/permission.ts';
import type { Caller } from '../kernel/caller.ts';
import { error, type Finding } from '../kernel/finding.ts';
import { inOneLine } from '../kernel/one-line.ts';
import { conflict, forbidden, Refusal, unauthenticated } from '../kernel/refusal.ts';
import { customerOf } from '../kernel/scope.ts';
import { Clock, SECOND_MS } from '../kernel/time.ts';
import { EventLoopYielder } from '../platform/clock/event-loop-yielder.ts';
import type { FleetToApply } from './apply.schema.ts';
import { compareFleet } from './compare-fleet.ts';
import { Comparison, type Difference, type RecordChange } from './comparison.ts';
import { ListJobs } from './list-jobs.ts';
import { ReadFleetState } from './read-fleet-state.ts';
import { UseCases } from './use-cases.ts';

/** After this, a request begins no further change. Proxies and Ansible give up on an answer after 30 to 60 s. */
const MAX_WORK_SECONDS = 15;

const SIGNS = { add: '+', change: '~', job: '!' };

const lineOf = ({ action, what, details }: Difference): string =>
  inOneLine(`${SIGNS[action]} ${what}${details ? `: ${details}` : ''}`);

export interface AppliedFleet {
  readonly changes: readonly Difference[];
  readonly outline: readonly string[];
  readonly remaining: number;
  readonly findings: readonly Finding[];
}

const answerOf = ({ findings }: Comparison, changes: readonly Difference[], remaining = 0): AppliedFleet => ({
  changes,
  outline: changes.map(lineOf),
  remaining,
  findings,
});

/** Makes the records match a fleet file. It stores nothing of its own, so the next request finishes one that was interrupted. */
@Injectable()
export class ApplyFleet {
  /** The end of the latest request of each customer, and of the provider. */
  private readonly latest = new Map<string | null, Promise<unknown>>();

  constructor(
    private readonly state: ReadFleetState,
    private readonly use: UseCases,
    private readonly listJobs: ListJobs,
    private readonly clock: Clock,
  ) {}

  /** @throws a refusal: 400 for the file, 403 for a missing scope and 409 `fleet_changed`, all before any change; or that of a change */
  async run(asker: Caller, asked: FleetToApply): Promise<AppliedFleet> {
    // The id that an Idempotency-Key reserves can serve only one new record.
    const caller = { ...asker, newResourceId: null };
    if (asked.dryRun) {
      const { fleet, jobs } = await this.compare(caller, asked);
      return answerOf(fleet, [...fleet.changes, ...jobs]);
    }
    // Two requests at once would both add what is missing.
    const whose = customerOf(caller.scope);
    const applying = Promise.resolve(this.latest.get(whose)).then(() => this.apply(caller, asked));
    this.latest.set(
      whose,
      applying.then(
        () => null,
        () => null,
      ),
    );
    return applying;
  }

  private async compare(caller: Caller, { fleet: file, confirmed }: FleetToApply) {
    const fleet = new Comparison(caller, await this.state.run(caller), this.use);
    compareFleet(fleet, file, this.clock.now());
    await fleet.check();
    const jobs = fleet.jobs.toSorted((a, b) => Number(a.moveTo !== undefined) - Number(b.moveTo !== undefined));
    const lines = new Set(confirmed);
    const unseen = confirmed && [...fleet.changes, ...jobs].find((change) => !lines.has(lineOf(change)));
    if (unseen) throw conflict(error('fleet_changed', unseen.entry, { what: unseen.what }));
    return { fleet, jobs };
  }

  private async apply(caller: Caller, asked: FleetToApply): Promise<AppliedFleet> {
    const { fleet, jobs } = await this.compare(caller, asked);
    const { changes } = fleet;
    const lacking = changes.find(({ needs }) => !mayDo(caller.scopes, needs));
    if (lacking) throw forbidden('missing_scope', { scope: lacking.needs });
    const began = this.clock.now();
    const yielder = new EventLoopYielder();
    for (const [made, change] of changes.entries()) {
      if (made > 0 && this.clock.now() - began > MAX_WORK_SECONDS * SECOND_MS)
        return answerOf(fleet, changes.slice(0, made), changes.length - made);
      await yielder.yieldIfDue();
      if (!(await caller.isStillValid())) throw unauthenticated('token_invalid', { reason: 'unknown-or-revoked' });
      await change.apply().catch((thrown: unknown) => {
        throw thrown instanceof Refusal ? explained(thrown, change, fleet) : thrown;
      });
    }
    return answerOf(fleet, [...changes, ...(await this.listJobs.run(caller.scope, jobs))]);
  }
}

/** The refusal of the single request, with how far the file has come. */
const explained = (refusal: Refusal, { entry, what }: RecordChange, { findings }: Comparison): Refusal =>
  refusal.withFindings([
    ...findings,
    ...(refusal.findings.length > 0 ? refusal.findings : [refusal.asFinding(what)]),
    error('fleet_change_failed', entry, { what }),
  ]);
