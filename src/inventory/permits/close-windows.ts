import { setTimeout as wait } from 'node:timers/promises';
import { addAbortListener } from 'node:events';
import { Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import { CustomersStore } from '../../customers/customers.store.ts';
import type { Actor } from '../../kernel/actor.ts';
import { error, type Finding } from '../../kernel/finding.ts';
import { notFound } from '../../kernel/refusal.ts';
import { Clock, iso, SECOND_MS, plus } from '../../kernel/time.ts';
import { randomUUIDv7, randomNonceText } from '../../platform/crypto/random.ts';
import { Database, type Session, type Transaction } from '../../platform/database/database.ts';
import type { HostAddress } from '../../kernel/names.ts';
import type { Scope } from '../../kernel/scope.ts';
import { sideBySide } from '../../platform/side-by-side.ts';
import type { GatePermits } from '../../platform/ssh/gate-request.ts';
import { SshFailure } from '../../platform/ssh/ssh-failure.ts';
import type { Node } from '../clusters/cluster.entity.ts';
import { ClustersStore } from '../clusters/clusters.store.ts';
import { hostFailure } from '../hosts/host-session.ts';
import { ReachHosts } from '../hosts/reach-hosts.ts';
import { PermitsStore } from './permits.store.ts';
import { Permits } from './permits.ts';
import {
  allOpenWindows,
  openWindows,
  bestWindow,
  closedEarly,
  closings,
  type AccessWindow,
  WINDOW_STORED_MS,
} from './rules/windows.ts';
import { WINDOW_PROBE } from './window-probe.ts';
import { isTrusted } from '../../kernel/clock-change.ts';
import { Loops } from '../../platform/clock/loops.ts';

/** A job that is running in a window. */
export interface WindowUse {
  /** If the window closed now, its devices might stay held until the next one. */
  readonly isInHandOver: boolean;
  readonly finding: Finding;
}

type FindUses = (session: Session, customerId: string | null) => Promise<WindowUse[]>;

/** A hand-over takes a few seconds. One that hangs must not keep a window open. */
const HAND_OVER_MS = 40 * SECOND_MS;
const RECHECK_MS = 250;

const PROBE_MS = 15 * SECOND_MS;
/** A person waits for the answer. */
const DEADLINE_MS = 45 * SECOND_MS;
const AT_ONCE = 32;

interface Probe {
  readonly node: Node;
  readonly permits: GatePermits;
}

type Unconfirmed = Pick<Node, 'customerId' | 'clusterId' | 'address'> & { readonly finding: Finding };

/** Closes windows in the records. From then on, each script tells its node. */
@Injectable()
export class CloseWindows {
  private findUses: FindUses = () => Promise.resolve([]);

  constructor(
    private readonly database: Database,
    private readonly store: PermitsStore,
    private readonly permits: Permits,
    private readonly customers: CustomersStore,
    private readonly clusters: ClustersStore,
    private readonly reach: ReachHosts,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
    loops: Loops,
  ) {
    loops.add('prune-windows', () => this.prune());
  }

  consider(findUses: FindUses): void {
    this.findUses = findUses;
  }

  /**
   * Lets a hand-over that has begun end first.
   * @param customerId null for all. Otherwise a window for all stays open for the other customers.
   * @returns how many were open, and a warning for each job that was running in them
   */
  async all(actor: Actor, customerId: string | null): Promise<{ closed: number; findings: Finding[] }> {
    const deadline = performance.now() + HAND_OVER_MS;
    for (;;) {
      const closing = await this.database.write(async (tx) => {
        await this.store.holdSigners(tx);
        if (customerId !== null && !(await this.customers.hold(tx, customerId))) throw notFound('customer');
        const { windows } = await this.permits.stored(tx);
        const now = this.clock.now();
        const open = customerId === null ? allOpenWindows(windows, now) : openWindows(windows, customerId, now);
        const uses = open.length === 0 ? [] : await this.findUses(tx, customerId);
        if (uses.some(({ isInHandOver }) => isInHandOver) && performance.now() < deadline) return null;
        for (const window of open) await this.one(tx, actor, window, customerId ?? window.customerId);
        return { closed: open.length, findings: uses.map(({ finding }) => finding) };
      });
      if (closing) return closing;
      await wait(RECHECK_MS);
    }
  }

  async one(tx: Transaction, actor: Actor, window: AccessWindow, customerId = window.customerId): Promise<void> {
    const { id, text, signature, signerName, signerFingerprint, issuedAt, until } = window;
    const closedAt = this.clock.now();
    if (customerId === window.customerId) await this.store.closeWindow(tx, id, closedAt);
    else {
      const copy = { text, signature, signerName, signerFingerprint, issuedAt, endsAt: until };
      await this.store.insertPermit(tx, { ...copy, id: randomUUIDv7(), kind: 'window', customerId, closedAt });
    }
    const data = { permitId: id, signer: signerName, fingerprint: signerFingerprint, until: iso(until) };
    await this.audit.record(tx, actor, customerId, { kind: 'access-window.closed', data });
    tx.afterCommit(() => this.permits.forget());
  }

  /** Deletes the windows that no node accepts any more. The audit log still has them. */
  private async prune(): Promise<void> {
    if (!isTrusted(this.clock)) return;
    const before = plus(this.clock.now(), -WINDOW_STORED_MS);
    await this.database.write((tx) => this.store.deleteWindowsIssuedBefore(tx, before));
  }

  /** Tells the nodes at once that windows are closed. The same call tries to use such a window, so a node confirms by refusing it. */
  async deliver(scope: Scope): Promise<{ confirmed: number; unconfirmed: Unconfirmed[] }> {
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
