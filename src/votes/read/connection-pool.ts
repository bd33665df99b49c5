import { hasElapsed } from '../../kernel/clock-change.ts';
import type { HostRef } from '../../inventory/hosts/reach-hosts.ts';
import { MINUTE_MS, type Clock, type Instant } from '../../kernel/time.ts';
import type { HostConnections } from '../../platform/ssh/host-connections.ts';
import { EventLoopYielder } from '../../platform/clock/event-loop-yielder.ts';

const isCheckedOften = (everyMs: number): boolean => everyMs <= 2 * MINUTE_MS;

/**
 * How long an unused connection stays open. Logging in costs the host more than a check, so connections outlast the time between two
 * checks. But a host that is checked once an hour is not worth some hundred kilobytes of memory in the meantime.
 * @param everyMs the time between two regular checks
 */
const idleMs = (everyMs: number): number => (isCheckedOften(everyMs) ? 1.5 * everyMs : MINUTE_MS / 2);

/**
 * The most connections that stay open. Those that the next regular check uses again are worth their memory, because a login costs several
 * checks. But when an arbiter fails in a fleet of ten thousand clusters with agents, their nodes are checked only a few times.
 */
const maxOpen = (everyMs: number): number => (isCheckedOften(everyMs) ? 8_000 : 2_000);

interface Pooled {
  readonly connections: HostConnections<string>;
  readonly usedAt: Instant;
}

/** A host whose record was corrected gets a new connection. */
const keyOf = ({ id, via, address, sshPort, credentialId, hostKeyId }: HostRef): string =>
  [id, via, address, sshPort, credentialId, hostKeyId].join(' ');

/** Keeps SSH connections open between regular checks. */
export class ConnectionPool {
  private readonly pooled = new Map<string, Pooled>();
  private readonly open: (host: HostRef) => HostConnections<string>;
  private readonly clock: Clock;
  private readonly idleMs: number;
  private readonly maxOpen: number;

  /** @param everyMs the time between two regular checks of the least often checked hosts */
  constructor(open: (host: HostRef) => HostConnections<string>, clock: Clock, everyMs: number) {
    this.open = open;
    this.clock = clock;
    this.idleMs = idleMs(everyMs);
    this.maxOpen = maxOpen(everyMs);
  }

  to(host: HostRef): HostConnections<string> {
    const connections = this.pooled.get(keyOf(host))?.connections ?? this.open(host);
    this.pooled.set(keyOf(host), { connections, usedAt: this.clock.now() });
    return connections;
  }

  /** Call this after a check: it closes the connection if too many are open. */
  async release(host: HostRef): Promise<void> {
    if (this.pooled.size > this.maxOpen) await this.close(host);
  }

  async close(host: HostRef): Promise<void> {
    const pooled = this.pooled.get(keyOf(host));
    this.pooled.delete(keyOf(host));
    await pooled?.connections.closeAll();
  }

  async closeIdle(): Promise<void> {
    const now = this.clock.now();
    const idle = [...this.pooled].filter(([, { usedAt }]) => hasElapsed(usedAt, this.idleMs, now));
    for (const [key] of idle) this.pooled.delete(key);
    const closing: Promise<void>[] = [];
    const yielder = new EventLoopYielder();
    for (const [, { connections }] of idle) {
      await yielder.yieldIfDue();
      closing.push(connections.closeAll());
    }
    await Promise.all(closing);
  }

  async closeAll(): Promise<void> {
    await Promise.all([...this.pooled.values()].map(({ connections }) => connections.closeAll()));
  }
}
