import { once } from 'node:events';
import type { Duplex } from 'node:stream';
import ssh2, { type Client, type ConnectConfig } from 'ssh2';
import { generateSshKey, type SshKeyPair } from '../../../../src/platform/crypto/ssh-keys.ts';
import { ADMISSION_LIMITS, type AdmissionLimits } from '../../../../src/platform/tunnel/admission.ts';
import { TunnelServer } from '../../../../src/platform/tunnel/tunnel-server.ts';

export const HOST = '127.0.0.1';
export const TOKEN = 'a-token';

export interface TestServer extends AsyncDisposable {
  readonly server: TunnelServer;
  readonly port: number;
  readonly key: SshKeyPair;
  /** The key of the tunnel `one`. */
  readonly nodeKey: SshKeyPair;
  readonly faults: unknown[];
  /** What invited hosts have run. */
  readonly commands: string[];
}

export const startServer = async (limits: Partial<AdmissionLimits> = {}): Promise<TestServer> => {
  const key = await generateSshKey('');
  const nodeKey = await generateSshKey('');
  const faults: unknown[] = [];
  const commands: string[] = [];
  const server = new TunnelServer({
    key,
    limits: { ...ADMISSION_LIMITS, deadlineMs: 600_000, ...limits },
    onFault: (thrown) => void faults.push(thrown),
    callers: {
      tunnelOf: (fingerprint) => Promise.resolve(fingerprint === nodeKey.fingerprint ? 'one' : null),
      isInvited: (token) => Promise.resolve(token === TOKEN),
      answer: (_host, command) => Promise.resolve({ ok: true, text: String(commands.push(command)) }),
    },
  });
  const port = await server.listen(HOST, 0);
  return { server, port, key, nodeKey, faults, commands, [Symbol.asyncDispose]: () => server.close() };
};

/** @throws if the login is refused */
export const logIn = async (port: number, username: string, key: SshKeyPair, more: ConnectConfig = {}) => {
  const client = new ssh2.Client().on('error', () => undefined);
  client.connect({ host: HOST, port, username, privateKey: key.privateKey.reveal(), readyTimeout: 0, ...more });
  await once(client, 'ready');
  return client;
};

export const askForTunnel = (client: Client): Promise<boolean> =>
  new Promise((resolve) => client.forwardIn('localhost', 22, (failure) => resolve(!failure)));

/** A node whose sshd sends back what it gets. */
export const callIn = async ({ port, nodeKey }: Pick<TestServer, 'port' | 'nodeKey'>): Promise<Client> => {
  const client = await logIn(port, 'node', nodeKey);
  client.on('tcp connection', (_origin, accept) => {
    const channel = accept();
    channel.pipe(channel);
  });
  await askForTunnel(client);
  return client;
};

/** Resolves when it has closed, with or without an error. */
export const closing = (connection: Duplex | Client): Promise<void> =>
  new Promise((resolve) => {
    const emitter: NodeJS.EventEmitter = connection;
    emitter.on('error', () => undefined).once('close', () => resolve());
  });

export const echoOf = async (stream: Duplex): Promise<string> => {
  stream.write('hello');
  const [chunk] = (await once(stream, 'data')) as [Buffer];
  stream.destroy();
  return chunk.toString();
};

export const NO_ABORT = new AbortController().signal;
