import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import ssh2 from 'ssh2';
import { expect, vi } from 'vitest';
import type { IssuedInvitation, Restore, Tunnel, TunnelKeys as KeysView } from '../../../client/umpire.ts';
import { keysIn, TunnelKeys } from '../../../src/inventory/tunnels/tunnel-keys.ts';
import { quoted } from '../../../src/kernel/shell-word.ts';
import type { Config } from '../../../src/platform/config/config.ts';
import type { SshKeyPair } from '../../../src/platform/crypto/ssh-keys.ts';
import { command } from '../../../src/platform/ssh/command.ts';
import { Ssh2Connector } from '../../../src/platform/ssh/ssh2-connector.ts';
import type { ConnectOptions, FinishedCommand, SshConnection, SshTarget } from '../../../src/platform/ssh/ssh.ts';
import type { TestApp } from '../app.ts';
import type { Start } from '../each-database.ts';
import { CallingNode, logInToCallingNode } from '../inventory/tunnels/calling-node.ts';
import { freePort } from '../../machine/free-port.ts';

export const SLOWLY = { timeout: 60_000, interval: 50 };

type Intercept = (run: () => Promise<FinishedCommand>, signal: AbortSignal | undefined) => Promise<FinishedCommand>;

/** A service whose tunnel server is on, and nodes that call it. Its scripts run on them, with their folder in place of `/etc` and `/run`. */
export class CallingFleet implements AsyncDisposable {
  app!: TestApp;
  customerId = '';
  /** Runs around each script. */
  intercept: Intercept = (run) => run();
  readonly #nodes: CallingNode[] = [];

  private constructor(private readonly startApp: Start) {}

  static async start(startApp: Start, config: Partial<Config> = {}): Promise<CallingFleet> {
    const fleet = new CallingFleet(startApp);
    const address = { host: '127.0.0.1', port: await freePort() };
    const tunnels = { address, key: 'first', server: { runs: 'here', ...address } } as const;
    fleet.app = await startApp({ config: { tunnels, ...config }, login: fleet.logIn });
    fleet.customerId = await fleet.app.customer('Acme');
    return fleet;
  }

  readonly logIn = async (target: SshTarget, options: ConnectOptions): Promise<SshConnection> => {
    const node = this.#nodes.find(({ fingerprint }) => fingerprint === target.hostKey);
    if (!node) return logInToCallingNode(target);
    const login = await new Ssh2Connector(this.app.clock).connect({ ...target, user: node.sshd.target.user }, options);
    // As a plain command, because a script would need sudo if the tests do not run as root.
    login.script = (script, args, { payload = {}, ...how }) => {
      const values = Object.entries(payload).map(([name, value]) => `${name}=${quoted(String(value))}\n`);
      const stdin = values.join('') + script.text.replaceAll(/\/(etc|run)\/umpire/g, (path) => node.path(path));
      return this.intercept(() => login.run(command('sh', '-s', '--', ...args), { ...how, stdin }), how.signal);
    };
    return login;
  };

  /** Starts the stopped service again. */
  async resume(changed: Partial<Config> = {}): Promise<void> {
    const { config, clock } = this.app;
    const { dataDirectory } = config;
    this.app = await this.startApp({ dataDirectory, clock, config: { ...config, ...changed }, login: this.logIn });
  }

  async invite(nodes = 1, proxy?: string): Promise<IssuedInvitation> {
    const asked = { customerId: this.customerId, nodes, proxy };
    return (await this.app.admin.post('/v1/invitations').send(asked).expect(201)).body;
  }

  async enrol(name: string, line?: string): Promise<CallingNode> {
    const node = await CallingNode.start(name);
    this.#nodes.push(node);
    expect(await node.paste(line ?? (await this.invite()).lines[0]!)).toMatchObject({ exitCode: 0 });
    return node;
  }

  async tunnelOf(node: CallingNode): Promise<Tunnel> {
    const { items } = (await this.app.admin.get('/v1/tunnels').expect(200)).body as { items: Tunnel[] };
    return items.find(({ fingerprint }) => fingerprint === node.fingerprint) ?? expect.fail('no such tunnel');
  }

  async disconnect(node: CallingNode): Promise<void> {
    await node.run('systemctl stop');
    await vi.waitFor(async () => expect((await this.tunnelOf(node)).state).toBe('absent'), SLOWLY);
  }

  /** Proves that the node accepts the key that the server has now. */
  async reconnect(node: CallingNode): Promise<void> {
    await this.disconnect(node);
    await node.run('systemctl restart');
    await vi.waitFor(
      async () => expect((await this.tunnelOf(node)).state, node.read('journal')).toBe('connected'),
      SLOWLY,
    );
  }

  async keys(): Promise<SshKeyPair[]> {
    return keysIn(await this.app.umpire.app.get(TunnelKeys).all(this.app.database.read));
  }

  /** Lets the service do all that it can. @returns how far it is then */
  async settle(): Promise<KeysView> {
    await this.app.tick('replace-tunnel-keys');
    return (await this.app.admin.get('/v1/tunnel-keys').expect(200)).body;
  }

  async request(what: 'replacement' | 'retry' | 'switch', body?: object): Promise<KeysView> {
    await this.app.admin.post(`/v1/tunnel-keys/${what}`).send(body).expect(202);
    return this.settle();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.app.close();
    for (const node of this.#nodes) await node[Symbol.asyncDispose]();
  }
}

/** A restore suspends the tunnels that no registered node uses. */
export const keepSuspended = async ({ admin }: TestApp): Promise<void> => {
  const { suspended } = (await admin.get('/v1/restore').expect(200)).body as Restore;
  await admin
    .post('/v1/restore/keep')
    .send({ ids: suspended.map(({ id }) => id) })
    .expect(204);
};

export const publicKeysOf = (keys: readonly SshKeyPair[]): string[] => keys.map(({ publicKey }) => publicKey);

export const trustedBy = (node: CallingNode): string[] =>
  node
    .read('etc/umpire-tunnel/known_hosts')
    .trim()
    .split('\n')
    .map((line) => line.replace(/^umpire /, ''));

/** Whether the node's ssh would log in to a server that has this key. */
export const accepts = async (node: CallingNode, key: SshKeyPair): Promise<boolean> => {
  const server = new ssh2.Server({ hostKeys: [key.privateKey.reveal()] }, (client) =>
    client.on('error', () => undefined).on('authentication', (context) => context.reject(['publickey'])),
  );
  const listener = server.listen(0, '127.0.0.1');
  await once(listener, 'listening');
  const { port } = listener.address() as AddressInfo;
  const { output } = await node.run(`ssh -n -F ${node.path('etc/umpire-tunnel/ssh_config')} -p ${port} umpire`);
  server.close();
  expect(output).toMatch(/Permission denied|Host key verification failed/);
  return output.includes('Permission denied');
};
