import type { Instant } from '../../kernel/time.ts';
import type { Session, Transaction } from '../../platform/database/database.ts';
import type { SharedTime } from './shared-times/shared-time.ts';
import type { Extension } from './shared-times/shared-times.store.ts';
import type { SharedTimes } from './shared-times/shared-times.ts';
import type { Source } from './source.ts';
import type { VotesStore } from './votes.store.ts';

/** What a batch of readings changes in the rows that are already stored. */
export class RepeatedReadings {
  private readonly repeated = new Map<string, Required<Extension> & { readonly time: SharedTime | null }>();
  private readonly replaced: { readonly id: string; readonly time: SharedTime | null }[] = [];
  private readonly toAttach = new Map<SharedTime, readonly Extension[]>();

  constructor(
    private readonly times: SharedTimes,
    private readonly votes: VotesStore,
  ) {}

  /** The content of this row was read again. */
  add({ kind }: Source, id: string, at: Instant): void {
    const looks = (this.repeated.get(id)?.looks ?? 0) + 1;
    this.repeated.set(id, { id, at, looks, time: this.times.forReadings(kind) });
  }

  /** A new row follows this one, whose time is therefore final. */
  addReplaced({ kind }: Source, id: string): void {
    this.replaced.push({ id, time: this.times.forReadings(kind) });
  }

  /** @returns whether some of the repeats need `store` as well */
  async extendInMemory(session: Session): Promise<boolean> {
    for (const [time, rows] of Map.groupBy(this.repeated.values(), (row) => row.time))
      if (time) this.toAttach.set(time, await time.extend(session, rows));
    return this.unshared().length > 0 || [...this.toAttach.values()].some((rows) => rows.length > 0);
  }

  async store(tx: Transaction): Promise<void> {
    await this.votes.extendReadings(tx, this.unshared());
    for (const [time, rows] of this.toAttach) await time.attach(tx, rows);
    for (const { time, id } of this.replaced) await time?.release(tx, [id]);
  }

  private unshared(): Required<Extension>[] {
    return [...this.repeated.values()].filter(({ time }) => time === null);
  }
}
