import { Inject, Injectable } from '@nestjs/common';
import { THE_SERVICE } from '../../kernel/actor.ts';
import type { Clock } from '../../kernel/time.ts';
import { CLOCK } from '../../platform/clock/clock.ts';
import { Database } from '../../platform/database/database.ts';
import type { HostKey } from './host-key.entity.ts';
import { HostKeys } from './host-keys.ts';
import { HostsStore } from './hosts.store.ts';

const AT_ONCE = 100;

/** Reads the keys of hosts that were unreachable when they were registered, so that a user can confirm them. */
@Injectable()
export class ReadHostKeys {
  /** The last host of the previous run. Hosts take turns, so that unreachable ones do not keep others waiting. */
  private last = '';

  constructor(
    private readonly database: Database,
    private readonly hosts: HostsStore,
    private readonly hostKeys: HostKeys,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  async run(): Promise<void> {
    const unread = await this.hosts.unreadHostKeys(this.database.read, this.last, AT_ONCE);
    this.last = unread.length < AT_ONCE ? '' : (unread.at(-1)?.id ?? '');
    await Promise.all(unread.map((hostKey) => this.readOne(hostKey)));
  }

  private async readOne(hostKey: HostKey): Promise<void> {
    const { version } = hostKey;
    const fingerprint = await this.hostKeys.read(hostKey);
    if (fingerprint === null) return;
    await this.database.write(async (tx) => {
      const seen = { ...hostKey, fingerprint, seenAt: this.clock.now(), version: version + 1 };
      if (await this.hosts.updateHostKey(tx, seen, version)) await this.hostKeys.record(tx, THE_SERVICE, seen);
    });
  }
}
