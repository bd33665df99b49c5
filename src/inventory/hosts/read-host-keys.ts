import { Injectable } from '@nestjs/common';
import { THE_SERVICE } from '../../kernel/actor.ts';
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
  ) {}

  async run(): Promise<void> {
    const unread = await this.hosts.unreadHostKeys(this.database.read, this.last, AT_ONCE);
    this.last = unread.length < AT_ONCE ? '' : (unread.at(-1)?.id ?? '');
    await Promise.all(unread.map((hostKey) => this.readOne(hostKey)));
  }

  private async readOne(hostKey: HostKey): Promise<void> {
    const { version } = hostKey;
    const credentialId = await this.hosts.credentialIdOfHost(this.database.read, hostKey.id);
    const seen = await this.hostKeys.withPresentedKey({ ...hostKey, version: version + 1 }, credentialId);
    if (seen.fingerprint === null) return;
    await this.database.write(async (tx) => {
      if (await this.hosts.updateHostKey(tx, seen, version)) await this.hostKeys.record(tx, THE_SERVICE, seen);
    });
  }
}
