import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { generateSshKey } from '../../src/platform/crypto/ssh-keys.ts';
import { TunnelServer } from '../../src/platform/tunnel/tunnel-server.ts';

/*
 * What 1,000 idle tunnels cost the tunnel server in memory and processor time. The nodes are simulated in another process, and send
 * keepalives as often as the real ones. It fails above 60 MB or 5 % of a core.
 */

const TUNNELS = 1_000;
const IDLE_MS = 60_000;
const GOALS = { megabytes: 60, percentOfCore: 5 };

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

const cpuMs = (): number => {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
};

const server = new TunnelServer({
  key: await generateSshKey(''),
  callers: {
    tunnelOf: (fingerprint) => Promise.resolve(fingerprint),
    isInvited: () => Promise.resolve(false),
    answer: () => Promise.resolve({ ok: false, text: '' }),
  },
  onFault: (thrown) => console.error(thrown),
});
const port = await server.listen('127.0.0.1', 0);
collectGarbage();
const before = { bytes: process.memoryUsage.rss(), cpuMs: cpuMs() };

const nodes = fork(new URL('./tunnels/nodes.ts', import.meta.url), [String(port), String(TUNNELS)]);
await once(nodes, 'message');
const connectedCpuMs = cpuMs();
await sleep(IDLE_MS);

// Without a forced collection, because the service has none either.
const result = {
  connected: server.live.ids().filter((id) => server.live.stateOf(id) === 'connected').length,
  megabytes: Math.round((process.memoryUsage.rss() - before.bytes) / 1e6),
  percentOfCore: Number(((100 * (cpuMs() - connectedCpuMs)) / IDLE_MS).toFixed(2)),
  cpuMsToConnectAll: Math.round(connectedCpuMs - before.cpuMs),
};
nodes.kill();
await server.close();

console.table(result);
mkdirSync('bench-results', { recursive: true });
writeFileSync('bench-results/tunnels.json', `${JSON.stringify({ ...result, goals: GOALS }, null, 2)}\n`);
const isCheap = result.megabytes <= GOALS.megabytes && result.percentOfCore <= GOALS.percentOfCore;
process.exitCode = result.connected === TUNNELS && isCheap ? 0 : 1;
