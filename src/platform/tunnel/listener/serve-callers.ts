import type { Socket } from 'node:net';
import type { Connection } from 'ssh2';
import { isUsable, openChannel, type Opened } from '../../ssh/channel-stream.ts';
import type { Link } from '../link/link.ts';
import type { ListenerAnswer, LoginRequest, ServiceNotices, ServiceRequests } from './messages.ts';

/* What each kind of caller may do. ssh2 refuses every request that has no listener here. */

/** A connection whose caller the service has admitted. */
export interface Call {
  readonly number: number;
  readonly client: Connection;
  readonly socket: Socket;
  readonly login: LoginRequest;
  readonly service: Link<ServiceRequests, ServiceNotices>;
  /** Lifts the limits of admission. */
  readonly establish: () => void;
  readonly fail: (thrown: unknown) => void;
}

export interface OfferedTunnel {
  open(signal: AbortSignal): Promise<Opened>;
  close(): void;
}

/**
 * A node may ask for one reverse forward. Its key decides whose tunnel that is; the address and port only go back to it.
 * @param tunnels by the numbers of their calls
 */
export const serveNode = (call: Call, tunnels: Map<number, OfferedTunnel>): void => {
  const { number, client, socket, login, service } = call;
  const register = async (accept: (() => void) | undefined): Promise<void> => {
    if ((await service.ask('tunnel', { login, call: number })) !== true) return void socket.destroy();
    accept?.();
    call.establish();
  };
  let hasAsked = false;
  client.on('request', (accept, reject, name, bound) => {
    if (name !== 'tcpip-forward' || hasAsked || socket.destroyed) return reject?.();
    hasAsked = true;
    const { bindAddr, bindPort } = bound;
    // The service may use the tunnel before its answer is here, and must not hear of the end before it has heard of the beginning.
    const registered = register(accept).catch(() => void socket.destroy());
    tunnels.set(number, {
      open: async (signal) => {
        await registered;
        return openChannel((answer) => client.forwardOut(bindAddr, bindPort, '127.0.0.1', 1, answer), signal);
      },
      close: () => void socket.destroy(),
    });
    socket.once('close', () => {
      tunnels.delete(number);
      void registered.then(() => service.tell('ended', number));
    });
  });
};

/** An invited host may run one command, and stays under the limits of admission. */
export const serveInvited = ({ client, socket, login, service, fail }: Call): void => {
  client.once('session', (accept) =>
    accept().once('exec', (start, _reject, { command }) => {
      const channel = start().on('error', () => socket.destroy());
      if (!isUsable(channel)) return void socket.destroy();
      const reply = (answer: ListenerAnswer | null): void => {
        if (!answer) return void socket.destroy();
        (answer.ok ? channel : channel.stderr).write(`${answer.text}\n`);
        channel.exit(answer.ok ? 0 : (answer.exitCode ?? 1));
        channel.end();
      };
      (service.ask('run', { login, command }) as Promise<ListenerAnswer | null>).then(reply).catch(fail);
    }),
  );
};
