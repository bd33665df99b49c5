import { subscribe } from 'node:diagnostics_channel';
import type { Socket } from 'node:net';
import { built } from './built.ts';
import './steady-clock.ts';

/* The built service, which does its periodic work on request, so that nobody has to wait for the next minute. It reports its SSH logins. */
const { createApp } = await built<typeof import('../../../src/create-app.ts')>('src/create-app.js');
const { readConfig } = await built<typeof import('../../../src/platform/config/config.ts')>(
  'src/platform/config/config.js',
);
const { Loops } = await built<typeof import('../../../src/platform/clock/loops.ts')>('src/platform/clock/loops.js');
const { WatchRenewals } = await built<typeof import('../../../src/renewal/watch-renewals.ts')>(
  'src/renewal/watch-renewals.js',
);
const { PruneHistory } = await built<typeof import('../../../src/votes/store/prune-history.ts')>(
  'src/votes/store/prune-history.js',
);

subscribe('net.client.socket', (message) => {
  const { socket } = message as { readonly socket: Socket };
  socket.once('connect', () => {
    if (socket.remotePort === 22) process.send?.(['login', socket.remoteAddress]);
  });
});

const read = readConfig(process.env);
if (!read.ok) throw new Error(read.problems.join('\n'));
const umpire = await createApp(read.config);

const doDueWork = async (): Promise<void> => {
  for (const name of ['test-arbiters', 'scan-certificates', 'check-conformance'] as const)
    await umpire.app.get(Loops).run(name);
  await umpire.app.get(WatchRenewals).pass();
  await umpire.app.get(PruneHistory).run();
  process.send?.(['done']);
};

process.on('message', () => void doDueWork());
process.once('SIGTERM', () => void umpire.close().then(() => process.exit(0)));
process.stdout.write(`listening on ${await umpire.listen()}\n`);
