import { setTimeout as sleep } from 'node:timers/promises';
import type { HostAddress } from '../../kernel/names.ts';
import type { OfferedHostKey } from './host-key.ts';
import { keyOf, type SshPlace } from './route.ts';
import { SpareLogins } from './spare-logins.ts';
import { SshFailure, type SshFailureCode } from './ssh-failure.ts';
import type { ConnectOptions, ScanOptions, Ssh, SshConnection, SshTarget } from './ssh.ts';

/**
 * How long a limit needs to be left alone, by how it shows. `ufw limit` rejects the sixth connection in 30 s, and the usual rule for
 * iptables drops the fourth in 60 s. Both count the failed attempts too.
 */
const QUIET_MS: Partial<Record<SshFailureCode, number>> = {
  ssh_connection_refused: 31_000,
  ssh_connection_lost: 31_000,
  ssh_connect_timeout: 61_000,
};

/** `MaxStartups` turns connections away at random, and only while others are logging in. */
const TURNED_AWAY_MS: readonly number[] = [500, 1_000, 2_000, 4_000];

/** Connections count towards a limit for this long. */
const WINDOW_MS = 60_000;
/** With fewer connections than this, a failure is no limit: if a spare login shows that the host is up, and if there is none. */
const BURST = { proven: 2, unproven: 4 };
/** How long a login stays open after use: to show that the host is up, or to be used again. */
const SPARE_MS = { burst: 15_000, limited: 60_000 };
const LIMIT_REMEMBERED_MS = 3_600_000;

type Wait = (ms: number, signal: AbortSignal | undefined) => Promise<void>;

interface History {
  /** When the host has accepted connections. Waiting would not help one that refuses the key. */
  answered: number[];
  /** No connection is tried before this. */
  quietUntil: number;
  limitedUntil: number;
}

/**
 * Copes with hosts that limit the rate of connections. It waits such a limit out once, and from then on uses logins to that host again.
 * Other hosts get a new login each time, so that a plan shows whether one is possible.
 */
export class PacedSsh implements Ssh, AsyncDisposable {
  private readonly histories = new Map<string, History>();
  private readonly spares = new SpareLogins();
  private sweptAt = 0;

  constructor(
    private readonly ssh: Ssh,
    private readonly wait: Wait = (ms, signal) => sleep(ms, undefined, { signal }),
  ) {}

  async connect(target: SshTarget, options: ConnectOptions): Promise<SshConnection> {
    const host = keyOf(target);
    const logIn = () => this.paced(target, options.signal, () => this.spares.open(this.ssh, target, options));
    const mayReuse = this.isLimited(host) && !options.isNewLogin;
    const spare = mayReuse ? await this.spares.take(host, target, options.signal) : null;
    const login = spare ?? (await (options.isNewLogin ? this.spares.replace(host, target, logIn) : logIn()));
    return this.spares.lend(host, login, options.onCommand, () => this.spareMs(host));
  }

  readHostKey(address: HostAddress, port: number, options: ScanOptions): Promise<OfferedHostKey> {
    const place = { address, port, route: options.route };
    return this.paced(place, options.signal, () => this.ssh.readHostKey(address, port, options));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.spares.closeAll();
  }

  private async paced<T>(place: SshPlace, signal: AbortSignal | undefined, dial: () => Promise<T>): Promise<T> {
    const host = keyOf(place);
    const attempt = async (pauses = TURNED_AWAY_MS): Promise<T> => {
      try {
        const result = await dial();
        this.historyOf(host).answered.push(performance.now());
        return result;
      } catch (thrown) {
        const code = thrown instanceof SshFailure ? thrown.code : null;
        const [pauseMs, ...later] = pauses;
        if (code !== 'ssh_turned_away' || pauseMs === undefined) throw thrown;
        await this.pause(place, pauseMs, signal);
        return attempt(later);
      }
    };
    await this.pause(place, this.historyOf(host).quietUntil - performance.now(), signal);
    try {
      return await attempt();
    } catch (thrown) {
      const history = this.historyOf(host);
      const connections = history.answered.length;
      const isWaiting = history.quietUntil > performance.now();
      const quietMs = thrown instanceof SshFailure ? QUIET_MS[thrown.code] : undefined;
      if (quietMs === undefined || !(isWaiting || (await this.looksLimited(host, thrown as SshFailure, signal)))) {
        if (quietMs !== undefined) history.answered = [];
        throw thrown;
      }
      const now = performance.now();
      Object.assign(history, { answered: [], quietUntil: now + quietMs, limitedUntil: now + LIMIT_REMEMBERED_MS });
      await this.pause(place, quietMs, signal);
      history.quietUntil = 0;
      return attempt().catch((again: unknown) => {
        if (!(again instanceof SshFailure) || !(again.code in QUIET_MS) || connections === 0) throw again;
        throw new SshFailure(again.code, place.address, { ...again.finding.params, connections });
      });
    }
  }

  /** A host that is down, or has restarted, must be reported at once. */
  private async looksLimited(host: string, { code }: SshFailure, signal: AbortSignal | undefined): Promise<boolean> {
    const connections = this.historyOf(host).answered.length;
    if (connections < BURST.proven) return false;
    const isUp = await this.spares.showHostUp(host, signal);
    return isUp ?? (code === 'ssh_connection_refused' && connections >= BURST.unproven);
  }

  private async pause({ address }: SshPlace, ms: number, signal: AbortSignal | undefined): Promise<void> {
    if (ms > 0) await this.wait(ms, signal).catch(() => Promise.reject(new SshFailure('ssh_aborted', address)));
  }

  private isLimited(host: string): boolean {
    return this.historyOf(host).limitedUntil > performance.now();
  }

  private spareMs(host: string): number {
    if (this.isLimited(host)) return SPARE_MS.limited;
    return this.historyOf(host).answered.length >= BURST.proven ? SPARE_MS.burst : 0;
  }

  private historyOf(host: string): History {
    const now = performance.now();
    if (now - this.sweptAt > WINDOW_MS) this.sweep(now);
    const history = this.histories.getOrInsert(host, { answered: [], quietUntil: 0, limitedUntil: 0 });
    history.answered = history.answered.filter((at) => now - at < WINDOW_MS);
    return history;
  }

  private sweep(now: number): void {
    this.sweptAt = now;
    for (const [host, { answered, limitedUntil }] of this.histories)
      if (limitedUntil < now && answered.every((at) => now - at >= WINDOW_MS)) this.histories.delete(host);
  }
}
