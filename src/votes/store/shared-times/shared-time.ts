import type { Instant } from '../../../kernel/time.ts';
import type { Session, Transaction } from '../../../platform/database/database.ts';
import type { Extension, SharedTimesStore, SharingTable } from './shared-times.store.ts';

/**
 * One stored time that stands for the times of many rows, which are only in memory. It is the earliest of them, so it never claims too much
 * for any row. So a row must be in memory for the whole time that it refers to the shared time.
 */
export class SharedTime {
  private readonly rows = new Map<string, Extension>();
  private storedAt: Instant | null = null;

  constructor(
    readonly id: string,
    private readonly table: SharingTable,
    private readonly store: SharedTimesStore,
  ) {}

  timeOf(rowId: string): Instant | undefined {
    return this.rows.get(rowId)?.at;
  }

  idsWhere(matches: (at: Instant) => boolean): string[] {
    return [...this.rows.values()].filter(({ at }) => matches(at)).map(({ id }) => id);
  }

  /** Whether `put` would change the stored time. */
  get hasMoved(): boolean {
    return this.rows.size > 0 && this.earliest() !== this.storedAt;
  }

  /**
   * Extends rows in memory. The database says which rows refer to this time, because another process may have written them.
   * @returns those that need `attach`: they do not refer to this time, or their own has gone back
   */
  async extend(session: Session, extensions: readonly Extension[]): Promise<Extension[]> {
    const toAttach = await this.unattached(session, extensions);
    this.remember(extensions);
    return toAttach;
  }

  /** Extends and attaches rows because of what the transaction stores. If that fails, they keep their times. */
  async extendOnCommit(tx: Transaction, extensions: readonly Extension[]): Promise<void> {
    const toAttach = new Set(await this.unattached(tx, extensions));
    this.remember([...toAttach]);
    await this.attach(tx, [...toAttach]);
    tx.afterCommit(() => this.remember(extensions.filter((one) => !toAttach.has(one))));
  }

  async attach(tx: Transaction, extensions: readonly Extension[]): Promise<void> {
    if (extensions.length === 0) return;
    await this.store.attach(tx, this.table, this.id, extensions);
    await this.put(tx);
  }

  /** Stores the times of these rows in the rows themselves. Ignores those that are not in memory. */
  async release(tx: Transaction, ids: readonly string[]): Promise<void> {
    const rows = ids.flatMap((id) => this.rows.get(id) ?? []);
    await this.store.release(tx, this.table, this.id, rows);
    tx.afterCommit(() => rows.forEach(({ id }) => this.rows.delete(id)));
  }

  async put(tx: Transaction): Promise<void> {
    const at = this.earliest();
    await this.store.put(tx, { id: this.id, at });
    tx.afterCommit(() => (this.storedAt = at));
  }

  private async unattached(session: Session, extensions: readonly Extension[]): Promise<Extension[]> {
    if (extensions.length === 0) return [];
    const ids = extensions.map(({ id }) => id);
    const referring = new Set(await this.store.referring(session, this.table, this.id, ids));
    return extensions.filter(({ id, at }) => !referring.has(id) || at < (this.timeOf(id) ?? Infinity));
  }

  private remember(extensions: readonly Extension[]): void {
    for (const { id, at, looks = 0 } of extensions)
      this.rows.set(id, { id, at, looks: looks + (this.rows.get(id)?.looks ?? 0) });
  }

  private earliest(): Instant {
    return [...this.rows.values()].reduce((first, { at }) => Math.min(first, at), Infinity) as Instant;
  }
}
