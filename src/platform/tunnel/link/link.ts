import { addAbortListener } from 'node:events';
import type { Duplex } from 'node:stream';
import { parseJson } from '../../../kernel/json.ts';
import { LinkStream } from './link-stream.ts';

const PING_MS = 10_000;
/** Counted in pings and not in seconds, so that a side that was itself suspended does not blame the other. */
const MAX_SILENT_PINGS = 4;
/** More are answered with null. */
const MAX_OPEN_REQUESTS = 1_024;

export type Handlers<Inputs> = { readonly [Name in keyof Inputs]: (input: Inputs[Name]) => unknown };
type AnyHandlers = Readonly<Record<string, (input: never) => unknown>>;

/** A handler gets its input as it has arrived, so it must check it unless the other side is trusted. */
export interface LinkOptions {
  /** What the other side may ask. The result is the answer. */
  readonly requests?: AnyHandlers;
  /** What it may tell. These handlers do not wait, so there is no limit under which a notice could get lost. */
  readonly notices?: AnyHandlers;
  /** Without it, the other side can open no stream. @returns a stream, or a word for why there is none */
  readonly open?: (target: string, signal: AbortSignal) => Promise<Duplex | string>;
  /** Gets what a handler throws. */
  readonly onFault: (thrown: unknown) => void;
}

const call = (handlers: AnyHandlers | undefined, name: string, input: unknown): Promise<unknown> =>
  new Promise((resolve) =>
    resolve(handlers && Object.hasOwn(handlers, name) ? handlers[name]?.(input as never) : null),
  );

/**
 * Requests, notices and streams over one socket between two of Umpire's processes. The type parameters are the inputs of the other side's
 * handlers.
 */
export class Link<Requests, Notices = unknown> {
  /** Resolves when the socket has closed. Requests and streams have then ended too. */
  readonly closed: Promise<void>;
  private readonly socket: Duplex;
  private readonly options: LinkOptions;
  private readonly waiting = new Map<unknown, (output: unknown) => void>();
  private readonly streams = new Map<unknown, LinkStream>();
  private lastId = 0;
  private openRequests = 0;
  private silentPings = 0;

  constructor(socket: Duplex, options: LinkOptions) {
    this.socket = socket;
    this.options = options;
    const timer = setInterval(() => this.ping(), PING_MS).unref();
    const closing = new Promise((resolve) => (socket.closed ? resolve(null) : socket.once('close', resolve)));
    this.closed = closing.then(() => {
      clearInterval(timer);
      for (const stream of this.streams.values()) stream.destroy();
      for (const resolve of this.waiting.values()) resolve(null);
    });
    socket.on('error', () => this.close()).once('end', () => this.close());
    readLines(socket, (message) => this.receive(message));
  }

  get isOpen(): boolean {
    return !this.socket.destroyed;
  }

  /** @returns the other side's answer, unchecked; null if it gives none */
  ask<Name extends keyof Requests>(name: Name, input: Requests[Name], signal?: AbortSignal): Promise<unknown> {
    return this.request(['ask', ++this.lastId, name, input], signal);
  }

  tell<Name extends keyof Notices>(name: Name, input: Notices[Name]): void {
    writeLine(this.socket, ['tell', 0, name, input]);
  }

  /** @returns a stream, or the other side's word for why there is none; `lost` without an answer, `refused` if it has ended at once */
  async openStream(target: string, signal: AbortSignal): Promise<Duplex | string> {
    const id = ++this.lastId;
    const stream = this.addStream(id);
    const output = await this.request(['open', id, target], signal);
    if (output === true && !stream.destroyed) return stream;
    stream.destroy();
    if (output === true && this.isOpen) return 'refused';
    return typeof output === 'string' ? output : 'lost';
  }

  close(): void {
    this.socket.destroy();
  }

  private async request(message: readonly [string, number, ...unknown[]], signal?: AbortSignal): Promise<unknown> {
    if (!this.isOpen) return null;
    const { promise, resolve } = Promise.withResolvers<unknown>();
    using _waiting = signal && addAbortListener(signal, () => resolve(null));
    this.waiting.set(message[1], resolve);
    writeLine(this.socket, message);
    return await promise.finally(() => this.waiting.delete(message[1]));
  }

  private receive([kind, id, content, input]: readonly unknown[]): void {
    this.silentPings = 0;
    if (kind === 'ping') return;
    if (typeof id !== 'number') return this.close();
    if (kind === 'stream') return this.streams.get(id)?.receive(content);
    if (kind === 'answer') return this.waiting.get(id)?.(content);
    if (typeof content !== 'string') return this.close();
    if (kind === 'tell') call(this.options.notices, content, input).catch(this.options.onFault);
    else if (kind === 'ask') void this.answer(id, this.handle(content, input));
    else if (kind === 'open') void this.answer(id, this.connect(id, content));
    else this.close();
  }

  private async answer(id: number, work: Promise<unknown>): Promise<void> {
    const output = await work.catch((thrown: unknown) => void this.options.onFault(thrown));
    writeLine(this.socket, ['answer', id, output ?? null]);
  }

  private async handle(name: string, input: unknown): Promise<unknown> {
    if (this.openRequests >= MAX_OPEN_REQUESTS) return null;
    this.openRequests += 1;
    return call(this.options.requests, name, input).finally(() => (this.openRequests -= 1));
  }

  private async connect(id: number, target: string): Promise<true | string | null> {
    if (!this.options.open || this.streams.has(id)) return null;
    const closed = new AbortController();
    const stream = this.addStream(id).once('close', () => closed.abort());
    const opened = await this.options.open(target, closed.signal);
    if (typeof opened === 'string') return opened;
    addAbortListener(closed.signal, () => opened.destroy());
    opened.on('error', () => opened.destroy()).once('close', () => stream.end());
    opened.pipe(stream).pipe(opened);
    return true;
  }

  private addStream(id: number): LinkStream {
    const stream = new LinkStream((message) => writeLine(this.socket, ['stream', id, message]));
    this.streams.set(id, stream);
    return stream.once('close', () => this.streams.delete(id));
  }

  private ping(): void {
    this.silentPings += 1;
    if (this.silentPings > MAX_SILENT_PINGS) this.close();
    else writeLine(this.socket, ['ping']);
  }
}

const MAX_LINE_CHARACTERS = 2 ** 20;
/** For a reader that has stopped reading. */
const MAX_UNSENT_BYTES = 64 * 2 ** 20;

/** Reads one JSON array from each line. Anything else, and a line that is too long, closes the socket. */
const readLines = (socket: Duplex, onMessage: (message: readonly unknown[]) => void): void => {
  let begun = '';
  socket.setEncoding('utf8').on('data', (text: string) => {
    for (const [index, part] of text.split('\n').entries()) {
      if (index > 0) {
        const message = parseJson(begun);
        if (socket.destroyed || !Array.isArray(message)) return void socket.destroy();
        begun = '';
        onMessage(message);
      }
      begun += part;
      if (begun.length > MAX_LINE_CHARACTERS) return void socket.destroy();
    }
  });
};

/** The lines of one tick leave in one system call. */
const writeLine = (socket: Duplex, message: readonly unknown[]): void => {
  if (!socket.writable) return;
  if (socket.writableLength > MAX_UNSENT_BYTES) return void socket.destroy();
  if (socket.writableCorked === 0) {
    socket.cork();
    process.nextTick(() => socket.uncork());
  }
  socket.write(`${JSON.stringify(message)}\n`);
};
