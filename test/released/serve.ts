import { dirname, join } from 'node:path';
import type { Instant } from '../../src/kernel/time.ts';

/*
 * serve.ts MAIN TIME SOCKET: the built service on a unix socket, with a clock that stands still at TIME. Ends when the
 * process that started it closes the channel, or is gone.
 */
const [main = '', time = '', socket = ''] = process.argv.slice(2);
const internals = join(dirname(main), 'internals.js');
const { createApp, readConfig } = (await import(internals)) as typeof import('../../src/internals.ts');

const read = readConfig(process.env);
if (!read.ok) throw new Error(read.problems.join('\n'));
// A worker would probe the hosts, fail to reach them, and change what is stored.
const config = { ...read.config, role: 'api' } as const;
const umpire = await createApp(config, { clock: { now: () => Number(time) as Instant } });
await umpire.app.listen(socket);
process.once('disconnect', () => void umpire.close().finally(() => process.exit()));
process.send?.('listening');
