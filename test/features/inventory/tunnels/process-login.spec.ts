import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { writeBackup } from '../../../../src/backups/make-backup.ts';
import { TunnelKeys } from '../../../../src/inventory/tunnels/tunnel-keys.ts';
import type { TunnelConfig } from '../../../../src/platform/config/tunnel-config.ts';
import { generateSshKey } from '../../../../src/platform/crypto/ssh-keys.ts';
import { callIn, HOST, logIn } from '../../../unit/platform/tunnel/callers.ts';
import { startApp, type TestApp } from '../../app.ts';
import { tokenIn } from './calling-node.ts';
import { freePort } from '../../../machine/free-port.ts';

describe('a copy of the database with its key file', () => {
  let app: TestApp;
  let tunnels: TunnelConfig;
  let privatePort: number;

  beforeAll(async () => {
    const address = { host: HOST, port: await freePort() };
    privatePort = await freePort();
    const forProcesses = { host: HOST, port: privatePort };
    tunnels = { address, key: 'first', server: { runs: 'here', ...address, forProcesses } };
    app = await startApp({ config: { tunnels } });
    const customerId = await app.customer('ACME');
    const { lines } = (await app.admin.post('/v1/invitations').send({ customerId }).expect(201)).body;
    const nodeKey = await generateSshKey('');
    const ask = async (command: string): Promise<string> => {
      const invited = await logIn(address.port, tokenIn(lines[0]), nodeKey);
      return new Promise((resolve) => invited.exec(command, (_failure, channel) => resolve(text(channel))));
    };
    await ask('enrol pve-1 192.168.1.11 22 none');
    await callIn({ port: address.port, nodeKey });
    await ask('wait');
  });
  afterAll(() => app.close());

  const startCopy = async (port: number) => {
    const dataDirectory = mkdtempSync(join(tmpdir(), 'umpire-test-'));
    await writeBackup(app.config, join(dataDirectory, 'umpire.sqlite'));
    const server = { runs: 'elsewhere' as const, host: HOST, port };
    const config = { kekFile: app.config.kekFile, tunnels: { ...tunnels, server } };
    const copy = await startApp({ dataDirectory, clock: app.clock, config });
    return { ...copy, [Symbol.asyncDispose]: () => copy.close() };
  };
  const tunnelsSeenBy = async ({ admin }: TestApp) => (await admin.get('/v1/tunnels').expect(200)).body.items;
  const logins = async () =>
    (await app.admin.get('/v1/audit/events?kind=tunnel.process-logged-in').expect(200)).body.items;

  it('opens no tunnel through the public port, and its attempt is logged', async () => {
    await using copy = await startCopy(tunnels.address.port);
    const key = await copy.umpire.app.get(TunnelKeys).get('first');
    await expect(logIn(tunnels.address.port, 'umpire', key)).rejects.toThrow(/authentication methods failed/);
    expect(app.logged()).toContain(`a login from ${HOST} with the tunnel server's own key was refused`);
    expect(await tunnelsSeenBy(copy)).toMatchObject([{ state: 'absent' }]);
    expect(copy.logged()).toContain(`no login to the tunnel server at ${HOST}, port ${tunnels.address.port}`);
    expect(await logins()).toEqual([]);
  });

  it('is on record when it logs in at the private port, as every other process is', async () => {
    await using copy = await startCopy(privatePort);
    expect(await tunnelsSeenBy(copy)).toMatchObject([{ state: 'connected' }]);
    expect(await logins()).toMatchObject([{ customerId: null, data: { remoteAddress: HOST } }]);
    expect(app.logged()).toContain(`a process at ${HOST} has logged in`);
  });
});
