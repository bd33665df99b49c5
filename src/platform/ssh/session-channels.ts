import type { Client, ClientChannel } from 'ssh2';
import { withinMs } from '../clock/within.ts';

/** As ssh2 chooses them (1.17, `Channel.js`). Its channels assume these sizes. */
const WINDOW_BYTES = 2 * 1024 * 1024;
const PACKET_BYTES = 32 * 1024;

type OnOpen = (refusal: Error | undefined, channel: ClientChannel) => void;

/** The two halves of `Client.exec`, which ssh2 does not offer apart (1.17, `openChannel` and `reqExec` in `client.js`). */
interface ClientInternals {
  readonly _chanMgr: { add(onOpen: OnOpen & { type: 'session' }): number };
  readonly _protocol: {
    session(ownId: number, windowBytes: number, packetBytes: number): void;
    exec(hostsId: number, line: string, wantsReply: boolean): void;
  };
}

interface ChannelInternals {
  readonly incoming: { readonly state: string };
  readonly outgoing: { readonly id: number };
  readonly _callbacks: ((hasFailed: boolean) => void)[];
}

const internalsOf = (channel: ClientChannel): ChannelInternals => channel as unknown as ChannelInternals;
const isRefusal = (channel: ClientChannel | Error): boolean => channel instanceof Error && 'reason' in channel;
const isOpen = (channel: ClientChannel): boolean => internalsOf(channel).incoming.state === 'open';

/**
 * The session channels of one login. A command takes three round trips: for its channel, for its line, and for its input, which sshd
 * accepts only after the line (`channel_set_fds` in channels.c). The first is saved if the channel is opened while the command before it
 * runs. Nothing runs on the host for such a channel, and any command takes it, so `MaxSessions` allows as many commands as without it.
 */
export class SessionChannels {
  readonly #client: ClientInternals;
  #spare: Promise<ClientChannel | Error> | null = null;
  /** Ends with the first refusal, because sshd logs each one. */
  #opensAhead: boolean;
  #openChannels = 0;
  /** Resolves when the next channel closes, with false if the whole connection has. */
  #nextClose = Promise.withResolvers<boolean>();

  constructor(client: Client, opensAhead: boolean) {
    this.#client = client as unknown as ClientInternals;
    this.#opensAhead = opensAhead;
    client.once('close', () => this.#nextClose.resolve(false));
  }

  /**
   * @param waitMs how long to wait for a free session, if other commands of this login have all that `MaxSessions` allows
   * @returns a channel in which nothing has run, or why the host gave none
   */
  async take(waitMs: number): Promise<ClientChannel | Error> {
    const until = performance.now() + waitMs;
    for (;;) {
      const nextClose = this.#nextClose;
      let channel = await this.#spareOrNew();
      // sshd frees a closed session only after all packets that it has read together, so it may have counted the one that has just ended.
      if (isRefusal(channel)) channel = await this.#spareOrNew();
      const wasBusy = this.#openChannels > 0 || nextClose !== this.#nextClose;
      const leftMs = until - performance.now();
      if (!isRefusal(channel) || !wasBusy || leftMs <= 0) return channel;
      if (!this.#spare && !(await withinMs(leftMs, nextClose.promise).catch(() => false))) return channel;
    }
  }

  /** @param onAnswer called before any output of the line is read */
  exec(channel: ClientChannel, line: string, onAnswer: (hasFailed: boolean) => void): void {
    if (!isOpen(channel)) return onAnswer(true);
    const { outgoing, _callbacks: callbacks } = internalsOf(channel);
    callbacks.push(onAnswer);
    this.#client._protocol.exec(outgoing.id, line, true);
    if (this.#opensAhead) this.#spare ??= this.#open();
  }

  async #spareOrNew(): Promise<ClientChannel | Error> {
    while (this.#spare) {
      const opening = this.#spare;
      this.#spare = null;
      const spare = await opening;
      if (spare instanceof Error) this.#opensAhead = false;
      else if (isOpen(spare)) return spare;
    }
    return this.#open();
  }

  #open(): Promise<ClientChannel | Error> {
    const { promise, resolve } = Promise.withResolvers<ClientChannel | Error>();
    const onOpen: OnOpen = (refusal, channel) => resolve(refusal ?? discardingOutput(this.#counted(channel)));
    const id = this.#client._chanMgr.add(Object.assign(onOpen, { type: 'session' as const }));
    this.#client._protocol.session(id, WINDOW_BYTES, PACKET_BYTES);
    return promise;
  }

  #counted(channel: ClientChannel): ClientChannel {
    this.#openChannels += 1;
    return channel.once('close', () => {
      this.#openChannels -= 1;
      this.#nextClose.resolve(true);
      this.#nextClose = Promise.withResolvers();
    });
  }
}

/** Otherwise a host could fill our memory through a channel that nobody reads yet. */
const discardingOutput = (channel: ClientChannel): ClientChannel => {
  channel.stderr.resume();
  return channel.on('error', () => undefined).resume();
};
