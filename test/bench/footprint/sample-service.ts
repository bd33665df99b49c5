import { subscribe } from 'node:diagnostics_channel';
import type { Socket } from 'node:net';
import { built } from './built.ts';
import './steady-clock.ts';

/* The built service, which does its periodic work on request, so that nobody has to wait for the next minute. It reports its SSH logins. */
const { createApp } = await built<typeof import('../../../src/create-app.ts')>('src/create-app.js');
const { readConfig } = await built<typeof import('../../../src/platform/config/config.ts')>(
  'src/platform/config/config.js',
);
const { WatchCertificates } = await built<typeof import('../../../src/certificates/watch-certificates.ts')>(
  'src/certificates/watch-certificates.js',
);
const { WatchConformance } = await built<typeof import('../../../src/conformance/watch-conformance.ts')>(
  'src/conformance/watch-conformance.js',
);
const { TestArbiters } = await built<typeof import('../../../src/failover/test-arbiters.ts')>(
  'src/failover/test-arbiters.js',
);
const { WatchRenewals } = await built<typeof import('../../../src/renewal/watch-renewals.ts')>(
  'src/renewal/watch-renewals.js',
);
const { PruneHistory } =
  await built<typeof import('../../../src/votes/prune-history.ts')>('src/votes/prune-history.js');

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
  await umpire.app.get(TestArbiters).testDue();
  await umpire.app.get(WatchCertificates).scanNow();
  await umpire.app.get(WatchConformance).checkDue();
  await umpire.app.get(WatchRenewals).pass();
  await umpire.app.get(PruneHistory).run();
  process.send?.(['done']);
};

process.on('message', () => void doDueWork());
process.once('SIGTERM', () => void umpire.close().then(() => process.exit(0)));
process.stdout.write(`listening on ${await umpire.listen()}\n`);
