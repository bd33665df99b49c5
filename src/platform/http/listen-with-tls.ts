import { once } from 'node:events';
import type { Server as HttpServer } from 'node:http';
import type { Socket } from 'node:net';
import { createServer, type Server } from 'node:tls';
import { Logger } from '@nestjs/common';
import { readKeyPair, type TlsConfig } from '../config/tls-config.ts';
import type { ConnectionLimit } from './connection-limit.ts';

const HANDSHAKE_MS = 20_000;

/** Reads the files for each connection, so a renewed certificate needs no restart. While they are unusable, the earlier pair stays. */
const followRenewals = (server: Server, config: TlsConfig): void => {
  const log = new Logger('tls');
  let seen = '';
  server.prependListener('connection', () => {
    const pair = readKeyPair(config);
    const state = typeof pair === 'string' ? pair : pair.cert;
    if (state === seen) return;
    seen = state;
    try {
      if (typeof pair === 'string') throw new Error(pair);
      server.setSecureContext(pair);
    } catch (thrown) {
      log.warn(`the earlier certificate stays in use: ${(thrown as Error).message}`);
    }
  });
};

/** Hands decrypted connections to the HTTP server, so that its limits and its shutdown apply to them too. */
export const listenWithTls = async (
  http: HttpServer,
  config: TlsConfig,
  anonymous: ConnectionLimit,
): Promise<Server> => {
  const pair = readKeyPair(config);
  if (typeof pair === 'string') throw new Error(pair);
  const server = createServer({ ...pair, noDelay: true, handshakeTimeout: HANDSHAKE_MS, ALPNProtocols: ['http/1.1'] });
  server.on('connection', (socket: Socket) => anonymous.add(socket));
  server.on('secureConnection', (socket) => (http.listening ? http.emit('connection', socket) : socket.destroy()));
  server.on('tlsClientError', (_, socket) => socket.destroy());
  followRenewals(server, config);
  await once(server.listen(config.listen), 'listening');
  return server;
};
