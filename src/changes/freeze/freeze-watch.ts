import { Injectable, Logger } from '@nestjs/common';
import { Repeat } from '../../platform/clock/loops.ts';
import { Database } from '../../platform/database/database.ts';
import { FreezeStore } from './freeze.store.ts';
import { ServiceFrozen } from './service-frozen.ts';

/** A freeze must stop the work of every process within a second. */
const CHECK_MS = 300;

/** Covers one piece of work. A freeze aborts its signal with a `ServiceFrozen`. */
export interface FreezeGuard extends Disposable {
  readonly signal: AbortSignal;
}

/** Interrupts work when a change freeze begins: at once in the process that began it, elsewhere by polling the database while there is work. */
@Injectable()
export class FreezeWatch {
  private readonly guarded = new Set<AbortController>();
  private readonly onRelease: (() => void)[] = [];
  private polling: Repeat | null = null;

  constructor(
    private readonly database: Database,
    private readonly freezes: FreezeStore,
  ) {}

  /** Watches for a freeze until the guard is disposed of. */
  guard(): FreezeGuard {
    const control = new AbortController();
    this.guarded.add(control);
    this.polling ??= this.poll();
    return {
      signal: control.signal,
      [Symbol.dispose]: () => this.leave(control),
    };
  }

  /** Checks the database now. @throws ServiceFrozen */
  async requireNone(): Promise<void> {
    const freeze = await this.freezes.find(this.database.read);
    if (!freeze.frozen) return;
    this.stopAll();
    throw new ServiceFrozen();
  }

  /** Stops all work of this process. */
  stopAll(): void {
    for (const control of this.guarded) control.abort(new ServiceFrozen());
  }

  /** Listeners hear only of releases in this process. Other processes notice at their next sweep, or are woken by the queue. */
  listen(listener: () => void): void {
    this.onRelease.push(listener);
  }

  notifyRelease(): void {
    for (const listener of this.onRelease) listener();
  }

  private poll(): Repeat {
    const polling = new Repeat({
      everyMs: CHECK_MS,
      what: 'checking for a change freeze',
      log: new Logger('freeze'),
      // If the database is down, nothing is logged here: each change on a host checks for a freeze as well, and fails.
      run: () => this.requireNone().catch(() => undefined),
    });
    polling.start();
    return polling;
  }

  private leave(control: AbortController): void {
    this.guarded.delete(control);
    if (this.guarded.size > 0) return;
    void this.polling?.stop();
    this.polling = null;
  }
}
