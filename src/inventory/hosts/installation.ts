import { Injectable } from '@nestjs/common';
import { Clock } from '../../kernel/time.ts';
import { randomUUIDv7 } from '../../platform/crypto/random.ts';
import { isUniqueViolation } from '../../platform/database/constraint.ts';
import { Database } from '../../platform/database/database.ts';
import { HostsStore } from './hosts.store.ts';

/** The id by which hosts tell this installation from others that manage them: see `scripts/change.sh`. */
@Injectable()
export class Installation {
  private known: Promise<string> | null = null;

  constructor(
    private readonly database: Database,
    private readonly store: HostsStore,
    private readonly clock: Clock,
  ) {}

  /** Created on first use, then kept in the database. */
  id(): Promise<string> {
    this.known ??= this.find().catch((thrown: unknown) => {
      // A temporary failure of the database must not be cached.
      this.known = null;
      throw thrown;
    });
    return this.known;
  }

  private async find(): Promise<string> {
    const row = await this.store.findInstallation(this.database.read);
    if (row) return row.id;
    const id = randomUUIDv7();
    try {
      await this.database.write((tx) => this.store.insertInstallation(tx, id, this.clock.now()));
      return id;
    } catch (thrown) {
      // Another process of this installation was faster.
      const first = isUniqueViolation(thrown) ? await this.store.findInstallation(this.database.read) : null;
      if (!first) throw thrown;
      return first.id;
    }
  }
}
