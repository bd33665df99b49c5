import { addAbortListener } from 'node:events';
import { Inject, Injectable } from '@nestjs/common';
import { error, type Finding } from '../../kernel/finding.ts';
import type { HostAddress } from '../../kernel/names.ts';
import type { Scope } from '../../kernel/scope.ts';
import { SECOND_MS, type Clock } from '../../kernel/time.ts';
import { CLOCK } from '../../platform/clock/clock.ts';
import { randomNonceText } from '../../platform/crypto/random.ts';
import { Database } from '../../platform/database/database.ts';
import { sideBySide } from '../../platform/side-by-side.ts';
import type { GatePermits } from '../../platform/ssh/gate-request.ts';
import { SshFailure } from '../../platform/ssh/ssh-failure.ts';
import type { Node } from '../clusters/cluster.entity.ts';
import { ClustersStore } from '../clusters/clusters.store.ts';
import { hostFailure } from '../hosts/host-session.ts';
import { ReachHosts } from '../hosts/reach-hosts.ts';
import { PermitsStore } from './permits.store.ts';
import { Permits } from './permits.ts';
import { bestWindow, closedEarly, closings } from './rules/windows.ts';
import { WINDOW_PROBE } from './window-probe.ts';

const PROBE_MS = 15 * SECOND_MS;
/** A person waits for the answer. */
const DEADLINE_MS = 45 * SECOND_MS;
const AT_ONCE = 32;

interface Probe {
  readonly node: Node;
  readonly permits: GatePermits;
}

type Unconfirmed = Pick<Node, 'customerId' | 'clusterId' | 'address'> & { readonly finding: Finding };

/** Tells the nodes at once that windows are closed. The same call tries to use such a window, so a node confirms by refusing it. */
@Injectable()
export class DeliverClosing {
  constructor(
    private readonly database: Database,
    private readonly store: PermitsStore,
    private readonly permits: Permits,
    private readonly clusters: ClustersStore,
    private readonly reach: ReachHosts,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  async run(scope: Scope): Promise<{ confirmed: number; unconfirmed: Unconfirmed[] }> {
    const probes = await this.probes(scope);
    const deadline = AbortSignal.timeout(DEADLINE_MS);
    const unconfirmed: Unconfirmed[] = [];
    await sideBySide(probes, AT_ONCE, async (probe) => {
      const finding = await this.send(probe, deadline);
      if (finding) unconfirmed.push({ ...probe.node, finding });
    });
    return { confirmed: probes.length - unconfirmed.length, unconfirmed };
  }

  private async probes(scope: Scope): Promise<Probe[]> {
    const session = this.database.read;
    const ids = (await this.store.restrictedClusters(session, scope)).map(({ id }) => id);
    const { windows } = await this.permits.stored();
    return (await this.clusters.findAll(session, scope, ids)).flatMap(({ customerId, restriction, nodes }) => {
      const window = restriction && bestWindow(closedEarly(windows, customerId, this.clock.now()), [restriction]);
      if (!window) return [];
      return nodes.map((node) => ({ node, permits: { window, closed: closings(windows, customerId) } }));
    });
  }

  /** @returns null if the node has refused the window */
  private async send({ node, permits }: Probe, signal: AbortSignal): Promise<Finding | null> {
    try {
      signal.throwIfAborted();
      await using connections = this.reach.connections([node]);
      using _closing = addAbortListener(signal, () => void connections.closeAll());
      const connection = await connections.to(node.id);
      await connection.script(WINDOW_PROBE, [randomNonceText(), '-'], { timeoutMs: PROBE_MS, permits });
      return error('window_still_open', node.address);
    } catch (thrown) {
      if (thrown instanceof SshFailure && thrown.code === 'window_needed') return null;
      return hostFailure(signal.aborted ? new SshFailure('ssh_connect_timeout', node.address as HostAddress) : thrown);
    }
  }
}
