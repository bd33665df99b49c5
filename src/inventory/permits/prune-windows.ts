import { Injectable } from '@nestjs/common';
import { isTrusted } from '../../kernel/clock-change.ts';
import { Clock, plus } from '../../kernel/time.ts';
import { Loops } from '../../platform/clock/loops.ts';
import { Database } from '../../platform/database/database.ts';
import { PermitsStore } from './permits.store.ts';
import { WINDOW_STORED_MS } from './rules/windows.ts';

/** Deletes the access windows that no node accepts any more. The audit log still has them. */
@Injectable()
export class PruneWindows {
  constructor(
    private readonly database: Database,
    private readonly store: PermitsStore,
    private readonly clock: Clock,
    loops: Loops,
  ) {
    loops.add('prune-windows', () => this.run());
  }

  private async run(): Promise<void> {
    if (!isTrusted(this.clock)) return;
    const before = plus(this.clock.now(), -WINDOW_STORED_MS);
    await this.database.write((tx) => this.store.deleteWindowsIssuedBefore(tx, before));
  }
}
