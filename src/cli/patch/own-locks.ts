import { once } from 'node:events';
import { createServer } from 'node:net';
import { hostname } from 'node:os';
import { Option } from 'commander';
import type { RebootLock } from '../../../client/umpire.ts';
import { EXIT, Stop } from '../exit.ts';
import type { Session } from '../session.ts';
import { ownName } from '../this-machine.ts';

export const usualOwner = (): string => `${ownName() ?? 'umpire'}@${hostname()}`;

export const ownerOption = (): Option =>
  new Option('--owner <name>', 'whose locks they are; the customer can read it').default(usualOwner(), 'USER@HOST');

/** In one request, so that none is missed which changes its state meanwhile. */
export const heldLocks = async (
  { umpire }: Session,
  whose: { clusterId?: string; customerId?: string | undefined },
): Promise<RebootLock[]> => {
  const locks = await Array.fromAsync(umpire.rebootLocks.all({ ...whose, from: new Date().toISOString() }));
  return locks.filter(({ endedAt }) => endedAt === null);
};

/**
 * To the service, two runs of one user on one machine are the same owner. So each first listens at an address that stands for the
 * cluster. Unlike a file, that is free again however the process ends.
 * @throws Stop if another run has it
 */
export const claimCluster = async (clusterId: string): Promise<AsyncDisposable> => {
  const address =
    process.platform === 'linux'
      ? { path: `\0umpire-patch-${clusterId}` }
      : { host: '127.0.0.1', port: 20_000 + (Number.parseInt(clusterId.slice(-4), 16) % 10_000) };
  const server = createServer((socket) => socket.destroy());
  await once(server.listen(address), 'listening').catch((thrown: NodeJS.ErrnoException) => {
    if (thrown.code !== 'EADDRINUSE') throw thrown;
    const message = 'Another "umpire patch" on this machine is working on this cluster. Let it finish, or stop it.';
    throw new Stop(EXIT.no, 'patch_under_way', message);
  });
  return server;
};
