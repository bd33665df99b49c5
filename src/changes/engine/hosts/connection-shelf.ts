import { Injectable, type OnApplicationShutdown } from '@nestjs/common';
import type { HostRef } from '../../../inventory/hosts/reach-hosts.ts';
import { ReachHosts } from '../../../inventory/hosts/reach-hosts.ts';
import type { HostConnections } from '../../../platform/ssh/host-connections.ts';
import type { CommandObserver } from '../../../platform/ssh/transcript.ts';

/** How long connections stay open for their job to start. */
const WAIT_MS = 10_000;

/** The connections of one job, opened for its plan. When the job starts, its commands get another observer. */
export interface JobConnections {
  readonly hosts: HostConnections<string>;
  observe(observer: CommandObserver): void;
  /** From now on, a login waits for a route that has just broken. A short gap must not undo a job, but a plan answers at once. */
  waitForRoutes(): void;
  /** Makes one more host reachable by its id. */
  add(host: HostRef): void;
}

/**
 * Keeps a job's connections between the request that planned it and its run, which a worker of this process usually starts a moment later.
 * A worker in another process opens its own.
 */
@Injectable()
export class ConnectionShelf implements OnApplicationShutdown {
  private readonly waiting = new Map<string, { connections: JobConnections; timer: NodeJS.Timeout }>();

  constructor(private readonly reach: ReachHosts) {}

  /** Each connection is opened when it is first needed. */
  open(hosts: readonly HostRef[], observer: CommandObserver): JobConnections {
    let current = observer;
    let isPatient = false;
    const known = [...hosts];
    return {
      hosts: this.reach.connections(known, {
        onCommand: (record) => current(record),
        isPatient: () => isPatient,
        opensAhead: true,
      }),
      waitForRoutes: () => (isPatient = true),
      observe: (next) => (current = next),
      add: (host) => void known.push(host),
    };
  }

  put(jobId: string, connections: JobConnections): void {
    // Two attempts at one request plan the same job.
    void this.take(jobId)?.hosts.closeAll();
    const timer = setTimeout(() => void this.take(jobId)?.hosts.closeAll(), WAIT_MS);
    timer.unref();
    this.waiting.set(jobId, { connections, timer });
  }

  /** The caller has to close them. */
  take(jobId: string): JobConnections | null {
    const found = this.waiting.get(jobId);
    if (!found) return null;
    clearTimeout(found.timer);
    this.waiting.delete(jobId);
    return found.connections;
  }

  async onApplicationShutdown(): Promise<void> {
    const left = [...this.waiting.keys()].map((jobId) => this.take(jobId));
    await Promise.all(left.flatMap((connections) => (connections ? [connections.hosts.closeAll()] : [])));
  }
}
