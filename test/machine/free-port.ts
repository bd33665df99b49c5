import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:net';

/** Below Linux's ephemeral range. A port in that range may go to any connection or `listen(0)` before its test uses it. */
const [FIRST, LAST] = [12_000, 32_000];

/** A loopback port on which nothing listens. */
export const freePort = async (): Promise<number> => {
  const port = randomInt(FIRST, LAST);
  const server = createServer().listen(port, '127.0.0.1');
  try {
    await once(server, 'listening');
  } catch (thrown) {
    if ((thrown as NodeJS.ErrnoException).code === 'EADDRINUSE') return freePort();
    throw thrown;
  }
  await once(server.close(), 'close');
  return port;
};
