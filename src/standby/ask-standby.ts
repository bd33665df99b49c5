import { Injectable } from '@nestjs/common';
import { answer } from '../corosync/facts/sections.ts';
import { ASK_STANDBY, SCRIPTS } from '../corosync/scripts.ts';
import { OwnStandby, type ServerPair } from '../failover/own-standby.ts';
import { ReadHosts } from '../inventory/hosts/read-hosts.ts';
import type { Result } from '../kernel/finding.ts';
import { MINUTE_MS } from '../kernel/time.ts';
import { Loops } from '../platform/clock/loops.ts';
import { KeptConnections } from '../votes/read/kept-connections.ts';

/**
 * Stops this server if its standby has taken over while it was only cut off (invariant 32). Nothing may delay that: no change freeze, no
 * lease, and no backup on its way to the standby. So it has a loop and a connection of its own.
 */
@Injectable()
export class AskStandby {
  constructor(
    private readonly own: OwnStandby,
    private readonly hosts: ReadHosts,
    private readonly connections: KeptConnections,
    loops: Loops,
  ) {
    loops.add('ask-standby', (stop) => this.run(stop));
  }

  stopThisServer({ arbiter }: ServerPair, stop: AbortSignal): Promise<Result<unknown>> {
    return this.hosts.one(arbiter, stop, (host) => host.wait(ASK_STANDBY, ['replaced'], MINUTE_MS));
  }

  /** `UpdateCopy` meets the same failures, and reports them. */
  private async run(stop: AbortSignal): Promise<void> {
    await this.connections.closeIdle();
    const pair = await this.own.pair();
    if (!pair) return;
    const args = [await this.own.serverId(pair.arbiter)];
    const read = await this.connections.read(pair.standby, stop, (host) => host.read(SCRIPTS.lookCopy, { args }));
    if (read.ok && answer(read.value, 'answer') === 'took-over') await this.stopThisServer(pair, stop);
  }
}
