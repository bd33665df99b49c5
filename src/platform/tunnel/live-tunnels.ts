import { EventEmitter, once } from 'node:events';
import type { Duplex } from 'node:stream';
import type { Opened } from '../ssh/channel-stream.ts';
import { failureIn, type CallFailure, type TunnelState } from './tunnel-hub.ts';

/** A node whose tunnel is refused or stalls calls again at least every 40 s. */
const RECENT_MS = 90_000;
/** The server notices a silent loss after 45 s, so the node may have called again before that. */
const UNNOTICED_MS = 60_000;

/** Anybody can call, so the record has a fixed size. */
const MAX_SOURCES = 4_096;
const MAX_PER_SOURCE = 8;

interface Calls {
  readonly failure: CallFailure;
  readonly firstAt: number;
  readonly lastAt: number;
}

/** Sets an entry as the newest one, and drops the oldest if there are too many. */
const setNewest = <Value>(map: Map<string, Value>, key: string, value: Value, limit: number): void => {
  map.delete(key);
  map.set(key, value);
  const [oldest = key] = map.keys();
  if (map.size > limit) map.delete(oldest);
};

/** Remembers calls that did not become a tunnel, by their source address. A caller that has not logged in has no other identity. */
export class FailedCalls {
  private readonly bySource = new Map<string, Map<string, Calls>>();

  /** @param fingerprint of the key that was refused */
  record(source: string, failure: CallFailure, fingerprint = ''): void {
    const now = performance.now();
    const calls = this.bySource.get(source) ?? new Map<string, Calls>();
    const firstAt = calls.get(fingerprint)?.firstAt ?? now;
    setNewest(calls, fingerprint, { failure, firstAt, lastAt: now }, MAX_PER_SOURCE);
    setNewest(this.bySource, source, calls, MAX_SOURCES);
  }

  /**
   * How calls from the address of a lost tunnel fail now. A key that was refused before the loss belongs to another host, such as one whose
   * tunnel was deleted.
   */
  since(source: string, lostAt: number): CallFailure | null {
    const recent = [...(this.bySource.get(source)?.values() ?? [])].filter(
      ({ failure, firstAt, lastAt }) =>
        performance.now() - lastAt < RECENT_MS && (failure === 'stalls' ? lastAt : firstAt) > lostAt - UNNOTICED_MS,
    );
    return recent.at(-1)?.failure ?? null;
  }
}

/** On a bad connection, a node replaces its own tunnel at most every 30 s. Two hosts do it every few seconds. */
const CONTESTED = { replacements: 5, withinMs: 120_000 };

/** A node that answers keepalives but no request for a stream must not hold its caller for ever. */
const OPEN_MS = 45_000;

/** A line that fails in the middle never says that it has ended. */
const SETUP_MS = 60_000;

/** The connection of a node. */
export interface LiveTunnel {
  /** Where it comes from, as `sourceOf` names it. */
  readonly source: string;
  open(signal: AbortSignal): Promise<Opened>;
  close(): void;
}

interface Entry {
  tunnel: LiveTunnel | null;
  replacedAt: readonly number[];
  lost?: { readonly source: string; readonly at: number };
}

/** Which node is connected. It is known only in memory: nothing listens for a node, and nothing is stored. */
export class LiveTunnels {
  readonly failedCalls = new FailedCalls();
  private readonly entries = new Map<string, Entry>();
  private readonly setupsBegunAt = new Map<string, number>();
  private readonly arrivals = new EventEmitter().setMaxListeners(0);

  /** A node's new tunnel replaces its old one at once. */
  add(id: string, tunnel: LiveTunnel): void {
    const before = this.entries.get(id);
    const replacedAt = [...(before?.replacedAt ?? []), ...(before?.tunnel ? [performance.now()] : [])];
    this.entries.set(id, { tunnel, replacedAt: replacedAt.slice(-CONTESTED.replacements) });
    before?.tunnel?.close();
    this.arrivals.emit(id);
  }

  lose(id: string, tunnel: LiveTunnel): void {
    const entry = this.entries.get(id);
    if (entry?.tunnel !== tunnel) return;
    this.entries.set(id, { ...entry, tunnel: null, lost: { source: tunnel.source, at: performance.now() } });
  }

  /** Closes a tunnel that was deleted. */
  remove(id: string): void {
    this.entries.get(id)?.tunnel?.close();
    this.entries.delete(id);
    this.endSetup(id);
  }

  ids(): string[] {
    return [...this.entries.keys()];
  }

  stateOf(id: string): TunnelState {
    const entry = this.entries.get(id);
    if (!entry?.tunnel) return 'absent';
    const recent = entry.replacedAt.filter((at) => performance.now() - at < CONTESTED.withinMs);
    return recent.length < CONTESTED.replacements ? 'connected' : 'contested';
  }

  /** An invitation command is running on the node, and will restart its tunnel. */
  beginSetup(id: string): void {
    this.setupsBegunAt.set(id, performance.now());
  }

  endSetup(id: string): void {
    this.setupsBegunAt.delete(id);
  }

  /** A tunnel that is about to be restarted counts as absent, so that nobody who waits for it starts a job too early. */
  reportedStateOf(id: string): TunnelState {
    const begunAt = this.setupsBegunAt.get(id);
    return begunAt !== undefined && performance.now() - begunAt < SETUP_MS ? 'absent' : this.stateOf(id);
  }

  /** @returns null unless the tunnel was lost while this process ran, and its site has tried in vain since */
  callFailureOf(id: string): CallFailure | null {
    const lost = this.entries.get(id)?.lost;
    return lost ? this.failedCalls.since(lost.source, lost.at) : null;
  }

  /** Waits until the node is connected, or the signal aborts. */
  async arrival(id: string, signal: AbortSignal): Promise<void> {
    if (this.stateOf(id) === 'absent') await once(this.arrivals, id, { signal }).catch(() => undefined);
  }

  /** @throws TunnelFailure */
  async open(id: string, signal: AbortSignal): Promise<Duplex> {
    const limited = AbortSignal.any([signal, AbortSignal.timeout(OPEN_MS)]);
    while (!limited.aborted) {
      const state = this.stateOf(id);
      const tunnel = this.entries.get(id)?.tunnel;
      if (state !== 'connected' || !tunnel) throw failureIn(state, this.callFailureOf(id));
      const opened = await tunnel.open(limited);
      if (opened === 'refused') throw failureIn('connected');
      if (opened !== 'lost') return opened;
      if (limited.aborted) break;
      tunnel.close();
      this.lose(id, tunnel);
    }
    throw failureIn('absent');
  }
}
