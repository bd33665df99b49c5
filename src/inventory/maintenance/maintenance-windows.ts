import { Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import { findFromEarlierAttempt, type Caller } from '../../kernel/caller.ts';
import { requireMatch, requireWritten } from '../../kernel/expected-version.ts';
import { invalid, notFound } from '../../kernel/refusal.ts';
import { Clock, iso, parseInstant, type Instant, type Period } from '../../kernel/time.ts';
import { randomUUIDv7 } from '../../platform/crypto/random.ts';
import { Database, type Transaction } from '../../platform/database/database.ts';
import { FindSubject } from './find-subject.ts';
import { HaWindowsStore, MaintenanceStore } from './maintenance.store.ts';
import type { MaintenanceWindowRow } from './maintenance-window.entity.ts';
import type { NewWindow } from './maintenance.schema.ts';
import { LONGEST_WINDOW_MS } from './rules/window.ts';
import { authorIn, reasonFor } from '../../kernel/own-words.ts';
import { valuesOf } from '../../audit/rules/values.ts';
import { createOnce, type Created } from '../../platform/database/create-once.ts';

@Injectable()
export class MaintenanceWindows {
  constructor(
    private readonly database: Database,
    private readonly windows: MaintenanceStore,
    private readonly haWindows: HaWindowsStore,
    private readonly findSubject: FindSubject,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /**
   * A window may begin in the past, but excuses no outage that began before the window was created.
   * @throws a problem: 400 for an impossible period, 404 for a subject outside the caller's scope, 409 `already_exists`
   */
  async plan(caller: Caller, asked: NewWindow): Promise<Created<MaintenanceWindowRow>> {
    return this.database.write(async (tx) => {
      const before = await findFromEarlierAttempt(caller, (scope, id) => this.windows.find(tx, scope, id));
      if (before) return { ...before, isNew: true };
      const createdAt = this.clock.now();
      const { reason, stopsCluster, allowsRenewals } = asked;
      const window: MaintenanceWindowRow = {
        id: caller.newResourceId ?? randomUUIDv7(),
        ...(await this.findSubject.run(tx, caller, asked)),
        ...periodOf(asked, createdAt),
        reason,
        stopsCluster: stopsCluster ?? false,
        allowsRenewals: allowsRenewals ?? false,
        ...authorIn(caller.scope),
        version: 1,
        createdAt,
        haNode: null,
        lockId: null,
        haRequest: null,
      };
      return createOnce(tx, {
        noun: 'maintenance window',
        twins: () => this.windows.twinsOf(tx, window),
        asked: { reason, stopsCluster, allowsRenewals },
        settingsOf: (twin) => ({ ...twin, reason: reasonFor(caller.scope, twin) }),
        insert: () => this.insert(tx, caller, window, asked),
      });
    });
  }

  private async insert(tx: Transaction, caller: Caller, window: MaintenanceWindowRow, { from, to }: NewWindow) {
    await this.windows.insert(tx, window);
    const { id: windowId, customerId, clusterId, arbiterId, reason, stopsCluster, allowsRenewals } = window;
    const terms = { from, to, stopsCluster, allowsRenewals };
    const data = { windowId, clusterId, arbiterId, ...terms, reason, ...authorIn(caller.scope) };
    await this.audit.record(tx, caller.actor, customerId, { kind: 'maintenance.planned', data });
    return window;
  }

  /**
   * Ends a window now. One that has begun stays on record with its new end; one that has not is deleted. One that is over stays as it is.
   * @throws a problem: 404, 412 and 428 as for every DELETE
   */
  async end(caller: Caller, windowId: string, ifMatch: string | undefined): Promise<void> {
    await this.database.write(async (tx) => {
      const window = await this.windows.find(tx, caller.scope, windowId);
      if (!window) throw notFound('maintenance window');
      const now = this.clock.now();
      if (window.to <= now) return;
      requireMatch(ifMatch, window.version);
      const hasBegun = window.from < now || window.haRequest !== null;
      if (window.haRequest)
        requireWritten(await this.haWindows.change(tx, window, { to: now, haRequest: 'dismissed' }));
      else requireWritten(hasBegun ? await this.windows.end(tx, window, now) : await this.windows.delete(tx, window));
      const { customerId, clusterId, arbiterId, reason, byCustomer } = window;
      const period = { from: iso(window.from), to: iso(window.to) };
      await this.audit.record(tx, caller.actor, customerId, {
        kind: hasBegun ? 'maintenance.ended' : 'maintenance.cancelled',
        data: { windowId, clusterId, arbiterId, reason, ...(byCustomer && { byCustomer }) },
        values: valuesOf(period, hasBegun ? { ...period, to: iso(now) } : null),
      });
    });
  }
}

/** @throws a problem: 400 for an impossible period */
export const periodOf = (asked: NewWindow, now: Instant): Period => {
  const from = parseInstant(asked.from);
  const to = parseInstant(asked.to);
  if (from === null || to === null || from >= to) throw invalid('window_backwards');
  if (to <= now) throw invalid('window_in_the_past');
  if (to - from > LONGEST_WINDOW_MS) throw invalid('window_too_long');
  return { from, to };
};
