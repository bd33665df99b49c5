import { hostname } from 'node:os';
import { Injectable, type BeforeApplicationShutdown, type OnApplicationBootstrap } from '@nestjs/common';
import { Clock, MINUTE_MS, plus } from '../../kernel/time.ts';
import { Loops, type Repeat } from '../../platform/clock/loops.ts';
import { Keyring } from '../../platform/crypto/sealing.ts';
import { randomUUIDv7 } from '../../platform/crypto/random.ts';
import { Database } from '../../platform/database/database.ts';
import { SealingProcessesStore } from './sealing-processes.store.ts';

/** A process that has not reported for this long has ended. */
export const SILENT_MS = 3 * MINUTE_MS;

/** Once a minute, each process that shares the database with others records which key-encryption keys it has. */
@Injectable()
export class SharedKeys implements OnApplicationBootstrap, BeforeApplicationShutdown {
  private readonly id = randomUUIDv7();
  private readonly repeat: Repeat;

  constructor(
    private readonly database: Database,
    private readonly processes: SealingProcessesStore,
    private readonly keyring: Keyring,
    private readonly clock: Clock,
    loops: Loops,
  ) {
    this.repeat = loops.add('record-sealing-keys', () => this.record());
  }

  async onApplicationBootstrap(): Promise<void> {
    if (!this.repeat.runsHere) return;
    await this.repeat.now();
    this.repeat.start();
  }

  async beforeApplicationShutdown(): Promise<void> {
    if (!this.repeat.runsHere) return;
    await this.repeat.stop();
    await this.database.write((tx) => this.processes.forget(tx, this.id));
  }

  private async record(): Promise<void> {
    const seenAt = this.clock.now();
    const keyIds = this.keyring.all.map(({ id }) => id);
    const process = { id: this.id, host: hostname(), keyIds, seenAt };
    await this.database.write((tx) => this.processes.put(tx, process, plus(seenAt, -SILENT_MS)));
  }

  /** The hosts of other processes that lack this key, and so could not read what it seals. */
  async lacking(keyId: string): Promise<readonly string[]> {
    const others = await this.processes.others(this.database.read, this.id);
    return [...new Set(others.filter(({ keyIds }) => !keyIds.includes(keyId)).map(({ host }) => host))];
  }
}
