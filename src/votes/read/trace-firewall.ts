import { Injectable } from '@nestjs/common';
import { portTraffic, type PortTraffic } from '../../corosync/qnetd/port-traffic.ts';
import { SCRIPTS } from '../../corosync/scripts.ts';
import type { QnetdInstance } from '../../inventory/arbiters/arbiter.entity.ts';
import { ClustersStore } from '../../inventory/clusters/clusters.store.ts';
import type { FirewallTrace } from '../../inventory/clusters/rules/firewall-trace.ts';
import type { HostSession } from '../../inventory/hosts/host-session.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { Database } from '../../platform/database/database.ts';
import { evaluateTrace } from '../rules/firewall/trace.ts';
import { testPort } from './test-port.ts';
import { votePortOf } from '../../inventory/arbiters/rules/vote-address.ts';
import { nullIfFailed } from './null-if-failed.ts';

/** A node's test takes five seconds. */
const TEST_SECONDS = 6;
/** Without a test, it takes two of the device's own attempts. */
const RETRY_SECONDS = 15;
const SPARE_MS = 10 * SECOND_MS;

/** A qnetd with a firewall, and the arbiter on which it runs. */
export interface TracedPort {
  readonly instance: QnetdInstance;
  /** The address at which nodes reach the arbiter. */
  readonly address: string;
  readonly arbiter: HostSession;
}

/** Finds out whether Umpire's firewall drops nodes: they try to connect, while the arbiter observes its port. Changes nothing. */
@Injectable()
export class TraceFirewall {
  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
  ) {}

  /**
   * @param nodes null for one that cannot be reached, as is common after its site got a new address
   * @returns a trace for each of them
   */
  async run(target: TracedPort, nodes: readonly (HostSession | null)[]): Promise<FirewallTrace[]> {
    const { instance, address, arbiter } = target;
    const port = votePortOf(instance);
    // All logins come first, so that the tests and the observation begin together.
    const [observer, ...testers] = await Promise.all([arbiter, ...nodes].map(opened));
    if (!observer) return nodes.map(() => ({ result: 'unknown' }));
    const seconds = testers.includes(null) ? RETRY_SECONDS : TEST_SECONDS;
    const [traffic, isShared, tests] = await Promise.all([
      observe(observer, instance, seconds),
      this.servesSeveralCustomers(instance),
      Promise.all(testers.map(async (node) => node && testPort(node, { address, port }))),
    ]);
    return tests.map((test) => evaluateTrace(test, traffic, isShared));
  }

  private async servesSeveralCustomers({ id, customerId, redirect }: QnetdInstance): Promise<boolean> {
    // Packets are observed before they are redirected, so those of other customers are among them.
    if (redirect !== null) return true;
    if (customerId !== null) return false;
    const served = await this.clusters.atInstance(this.database.read, EVERYTHING, id);
    return new Set(served.flatMap(({ nodes }) => nodes.map((node) => node.customerId))).size > 1;
  }
}

const opened = async (session: HostSession | null): Promise<HostSession | null> =>
  session && session.open().then(() => session, nullIfFailed);

const observe = async (arbiter: HostSession, instance: QnetdInstance, seconds: number): Promise<PortTraffic | null> => {
  const args = [instance.port, seconds, votePortOf(instance)].map(String);
  const options = { args, timeoutMs: seconds * SECOND_MS + SPARE_MS };
  return arbiter.read(SCRIPTS.watchPort, options).then(portTraffic, nullIfFailed);
};
