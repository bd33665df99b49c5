import { lookup } from 'node:dns/promises';
import { addAbortListener } from 'node:events';
import type { Duplex } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import type { SshKeyPair } from '../crypto/ssh-keys.ts';
import { ADMISSION_LIMITS, type AdmissionLimits } from './admission.ts';
import { LiveTunnels } from './live-tunnels.ts';
import { ServeListener, type ListenerServices } from './serve-listener.ts';
import { ServerKey } from './server-key.ts';
import type { StartedListener } from './start-listener.ts';
import { TunnelFailure, type TunnelHub, type TunnelState } from './tunnel-hub.ts';

/** The pause before a new listener doubles while it fails to start. A job waits 45 s for a tunnel. */
const RESTART_MS = { first: 1_000, longest: 16_000 };

const listenAnswer = z.union([
  z.object({ port: z.int(), formerPorts: z.array(z.int()).default([]), uid: z.int().optional() }),
  z.object({ code: z.string().regex(/^\w{1,32}$/) }),
]);

export interface Listening {
  readonly port: number;
  /** Those of the former ports that were free. */
  readonly formerPorts: readonly number[];
  /** Whether the listener runs as another user than the service. */
  readonly isSeparate: boolean;
}

export interface TunnelServerOptions extends Pick<ListenerServices, 'callers' | 'onOwnKey' | 'onFault'> {
  readonly key: SshKeyPair;
  readonly startListener: () => Promise<StartedListener>;
  /** The listener has ended, and a new one will be started. */
  readonly onListenerEnd: () => void;
  readonly limits?: AdmissionLimits;
}

const ENDED_EARLY =
  'The tunnel listener has ended before it could listen. Its errors are above, or in "journalctl -u umpire-listener".';

const cannotListen = (port: number, code: string | undefined): Error => {
  const inContainer = ` In a container, set it to 0.0.0.0:2222, and publish that port with ${port}:2222.`;
  return new Error(
    `The tunnel server cannot listen on port ${port} (${code}). Choose another port in UMPIRE_TUNNEL_ADDRESS, or set UMPIRE_TUNNEL_LISTEN.${code === 'EACCES' ? inContainer : ''}`,
  );
};

/** The server that nodes call. It has the key and knows the tunnels, but leaves SSH to the listener, a process that it keeps running. */
export class TunnelServer implements TunnelHub {
  readonly live = new LiveTunnels();
  private readonly closing = new AbortController();
  private key: ServerKey;
  private formerPorts: readonly number[] = [];
  private link: ServeListener['link'] | null = null;
  private listenerEnded: Promise<unknown> = Promise.resolve();
  private restarts: Promise<void> = Promise.resolve();

  constructor(private readonly options: TunnelServerOptions) {
    this.key = new ServerKey(options.key);
  }

  /**
   * @param name undefined for all addresses
   * @param formerPorts further ports, which it does without if they are taken
   */
  async listen(name: string | undefined, port: number, formerPorts: readonly number[] = []): Promise<Listening> {
    this.formerPorts = formerPorts;
    // The listener may open no connection, not even to a name server.
    const found = name === undefined ? name : await lookup(name).catch((cause: NodeJS.ErrnoException) => cause);
    if (found instanceof Error) throw cannotListen(port, found.code);
    const listening = await this.start(found?.address, port);
    this.restarts = this.restartWhenEnded(found?.address, listening.port);
    return listening;
  }

  /** Uses this key for new connections. Open ones stay. @returns false if it did already */
  async offer(key: SshKeyPair): Promise<boolean> {
    if (key.fingerprint === this.key.fingerprint) return false;
    this.key = new ServerKey(key);
    await this.link?.ask('offer', this.key.publicKey);
    return true;
  }

  states(ids: readonly string[]): Promise<TunnelState[]> {
    return Promise.resolve(ids.map((id) => this.live.reportedStateOf(id)));
  }

  async open(id: string, signal: AbortSignal): Promise<Duplex> {
    if (!this.link?.isOpen) throw new TunnelFailure('tunnel_server_unreachable');
    return this.live.open(id, signal);
  }

  async close(): Promise<void> {
    this.closing.abort();
    await this.restarts;
    await this.listenerEnded;
  }

  private async start(host: string | undefined, port: number): Promise<Listening> {
    const { startListener, limits = ADMISSION_LIMITS } = this.options;
    const { socket, ended } = await startListener();
    const { link } = new ServeListener(socket, { ...this.options, key: () => this.key, live: this.live });
    const onClosing = addAbortListener(this.closing.signal, () => link.close());
    this.link = link;
    this.listenerEnded = ended.finally(() => onClosing[Symbol.dispose]());
    await link.ask('offer', this.key.publicKey);
    const { data } = listenAnswer.safeParse(
      await link.ask('listen', { host, port, formerPorts: this.formerPorts, limits }),
    );
    if (data && 'port' in data)
      return { port: data.port, formerPorts: data.formerPorts, isSeparate: data.uid !== process.getuid?.() };
    link.close();
    await this.listenerEnded;
    throw data ? cannotListen(port, data.code) : new Error(ENDED_EARLY);
  }

  private async restartWhenEnded(host: string | undefined, port: number): Promise<void> {
    const { signal } = this.closing;
    for (let failures = 0; ;) {
      await this.listenerEnded;
      if (!signal.aborted && failures === 0) this.options.onListenerEnd();
      const pauseMs = Math.min(RESTART_MS.first * 2 ** failures, RESTART_MS.longest);
      await sleep(pauseMs, undefined, { signal }).catch(() => undefined);
      if (signal.aborted) return;
      try {
        await this.start(host, port);
        failures = 0;
      } catch (thrown) {
        failures += 1;
        if (!signal.aborted) this.options.onFault(thrown);
      }
    }
  }
}
