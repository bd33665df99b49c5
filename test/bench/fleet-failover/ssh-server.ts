import { once } from 'node:events';
import { createServer, type Server, type Socket } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';
import ssh2, { type ServerChannel } from 'ssh2';
import { SCRIPTS } from '../../../src/corosync/scripts.ts';
import { DAY_MS } from '../../../src/kernel/time.ts';
import type { ToolOutput } from '../../../src/kernel/tool-output.ts';
import type { Payload, Script } from '../../../src/platform/ssh/script.ts';
import { argsIn, payloadIn } from '../../features/ssh-hosts.ts';
import { asScript } from '../../unit/platform/ssh/hostile-server.ts';

export const SSH_PORT = 22_022;

export interface ScriptCall {
  readonly script: Script;
  readonly args: readonly string[];
  readonly payload: Payload;
}

export interface SimulatedHost {
  readonly address: string;
  logIn(): Promise<void>;
  run(call: ScriptCall): Promise<ToolOutput>;
}

/** See `programOf`. */
const BEFORE_SCRIPT = '\nexec 3<&-\n';
const AFTER_SCRIPT = '\n)\numpire_status=$?';
const END_OF_INPUT = 'exit "$umpire_status"\n}\n';
const BY_TEXT = new Map(Object.values(SCRIPTS).map((script) => [script.text, script]));

/** One host on its loopback address, behind a line with a delay. */
export class SshServer {
  roundTripMs = 0;
  #isOff = false;
  readonly #host: SimulatedHost;
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();

  constructor(host: SimulatedHost, hostKey: string) {
    this.#host = host;
    this.#server = createServer({ noDelay: true }, (socket) => void this.#accept(socket, hostKey));
  }

  async listen(): Promise<void> {
    await once(this.#server.listen(SSH_PORT, this.#host.address), 'listening');
  }

  /** It sends nothing any more, and its connections stay open. */
  powerOff(): void {
    this.#isOff = true;
  }

  close(): void {
    this.#server.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  async #accept(socket: Socket, hostKey: string): Promise<void> {
    this.#sockets.add(socket);
    socket.on('close', () => this.#sockets.delete(socket)).on('error', () => undefined);
    this.#delayOutput(socket);
    // The handshake of TCP.
    await wait(this.roundTripMs);
    const protocol = new ssh2.Server({ hostKeys: [hostKey], keepaliveInterval: DAY_MS }, (connection) => {
      connection.on('error', () => undefined);
      connection.on('authentication', (attempt) => void this.#host.logIn().then(() => attempt.accept()));
      connection.on('session', (accept) =>
        accept().on('exec', (acceptExec, _refuse, { command }) => this.#execute(acceptExec(), command)),
      );
    });
    protocol.injectSocket(socket);
  }

  /** The whole round trip is spent on the way back. */
  #delayOutput(socket: Socket): void {
    const write = socket.write.bind(socket);
    socket.write = (chunk: Uint8Array | string): boolean => {
      if (!this.#isOff) setTimeout(() => socket.writable && write(chunk), this.roundTripMs);
      return true;
    };
  }

  #execute(channel: ServerChannel, command: string): void {
    let input = '';
    channel.on('error', () => undefined);
    channel.setEncoding('utf8');
    channel.on('data', (chunk: string) => {
      input += chunk;
      if (input.endsWith(END_OF_INPUT)) void this.#answer(channel, command, input);
    });
  }

  async #answer(channel: ServerChannel, command: string, input: string): Promise<void> {
    const begin = input.indexOf(BEFORE_SCRIPT);
    const script = BY_TEXT.get(input.slice(begin + BEFORE_SCRIPT.length, input.lastIndexOf(AFTER_SCRIPT)));
    if (!script) throw new Error('the service has other scripts than this source tree');
    const call = { script, args: argsIn(command), payload: payloadIn(input.slice(0, begin)) };
    const { stdout, stderr, exitCode } = await this.#host.run(call);
    if (!channel.writable) return;
    channel.write(asScript(stdout));
    channel.stderr.write(stderr);
    channel.exit(exitCode);
    channel.end();
  }
}
