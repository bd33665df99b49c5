import type { Socket } from 'node:net';
import type { Connection } from 'ssh2';
import { channelStream, isUsable, openChannel } from '../ssh/channel-stream.ts';
import type { LiveTunnel, LiveTunnels } from './live-tunnels.ts';
import { CALLS_OF } from './tunnel-hub.ts';

/* What each kind of caller may do. ssh2 refuses every request that has no listener here. */

/** A connection whose caller has proven its key. */
export interface Call {
  readonly client: Connection;
  readonly socket: Socket;
  readonly source: string;
  /** Lifts the limits of admission. */
  readonly establish: () => void;
  readonly fail: (thrown: unknown) => void;
}

export interface Answer {
  readonly ok: boolean;
  /** For standard output, or else for standard error. */
  readonly text: string;
}

/** A node may ask for one reverse forward. Its key decides whose tunnel that is; the address and port only go back to it. */
export const serveNode = ({ client, socket, source, establish }: Call, id: string, live: LiveTunnels): void => {
  let hasAsked = false;
  client.on('request', (accept, reject, name, bound) => {
    if (name !== 'tcpip-forward' || hasAsked || socket.destroyed) return reject?.();
    hasAsked = true;
    const { bindAddr, bindPort } = bound;
    const tunnel: LiveTunnel = {
      source,
      open: (signal) => openChannel((answer) => client.forwardOut(bindAddr, bindPort, '127.0.0.1', 1, answer), signal),
      close: () => void socket.destroy(),
    };
    accept?.();
    establish();
    socket.once('close', () => live.lose(id, tunnel));
    live.add(id, tunnel);
  });
};

/** An invited host may run one command, and stays under the limits of admission. */
export const serveInvited = (call: Call, answer: (command: string) => Promise<Answer>): void => {
  call.client.once('session', (accept) =>
    accept().once('exec', (start, _reject, { command }) => {
      const channel = start().on('error', () => call.socket.destroy());
      if (!isUsable(channel)) return void call.socket.destroy();
      answer(command)
        .then(({ ok, text }) => {
          (ok ? channel : channel.stderr).write(`${text}\n`);
          channel.exit(ok ? 0 : 1);
          channel.end();
        })
        .catch(call.fail);
    }),
  );
};

/** Another process of Umpire may ask for the states of tunnels, and open streams through them. */
export const serveProcess = ({ client, establish }: Call, live: LiveTunnels): void => {
  const closed = new AbortController();
  establish();
  client.once('close', () => closed.abort());
  client.on('session', (accept) =>
    accept().once('exec', (start, _reject, { command }) => {
      const answer = (word: string): string =>
        word.startsWith(CALLS_OF) ? (live.callFailureOf(word.slice(CALLS_OF.length)) ?? 'none') : live.stateOf(word);
      start().end(command.split(' ').map(answer).join(' '));
    }),
  );
  client.on('tcpip', (accept, reject, { destIP: id }) => {
    live.open(id, closed.signal).then(
      (toNode) => {
        if (closed.signal.aborted) return void toNode.destroy();
        const toProcess = channelStream(accept());
        toNode.on('close', () => toProcess.end()).on('error', () => toProcess.destroy());
        toProcess.on('close', () => toNode.destroy()).on('error', () => toNode.destroy());
        toNode.pipe(toProcess).pipe(toNode);
      },
      () => reject(),
    );
  });
};
