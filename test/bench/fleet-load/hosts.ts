import { createServer, type AddressInfo } from 'node:net';
import ssh2, { type Connection, type ServerChannel } from 'ssh2';
import { SCRIPTS } from '../../../src/corosync/scripts.ts';
import type { ToolOutput } from '../../../src/kernel/tool-output.ts';
import { generateSshKey } from '../../../src/platform/crypto/ssh-keys.ts';
import { offeredHostKey } from '../../../src/platform/ssh/host-key.ts';
import { parsedPrivateKey } from '../../../src/platform/ssh/user-key.ts';
import { report, told } from '../../unit/corosync/facts/frames.ts';
import { addressOf, arbiterTools, nodeTools } from '../readings/fleet.ts';
import type { HostsPlace } from './messages.ts';
import { clustersOf, conditionNow, hostsByAddress, secondOfDay, type Host } from './world.ts';

/** See `scriptInput`: this marks the end of the script. */
const END_OF_SCRIPT = 'exit "$umpire_status"\n}\n';
const NONCE = /[0-9a-f]{32}/;
/** The last argument of an arbiter probe: each of these has a single instance. */
const INSTANCE = /\w+(?='?$)/;

/** All arbiters and nodes behind one SSH server on every loopback address. The destination address identifies the host. */
export class SimulatedHosts {
  readonly looks = { arbiter: 0, node: 0 };
  private readonly hosts: ReadonlyMap<string, Host>;
  private readonly clusters: number;

  constructor(clusters: number) {
    this.clusters = clusters;
    this.hosts = hostsByAddress(clusters);
  }

  async listen(): Promise<HostsPlace> {
    const { privateKey } = await generateSshKey('fleet');
    const publicKey = parsedPrivateKey(privateKey)?.getPublicSSH();
    if (!publicKey) throw new Error('not a private key');
    const server = createServer((socket) => {
      const host = this.hosts.get(socket.localAddress ?? '');
      if (!host || !socket.remoteAddress?.startsWith('127.')) return void socket.destroy();
      socket.setNoDelay(true);
      const protocol = new ssh2.Server({ hostKeys: [privateKey.reveal()] }, (connection) =>
        this.serve(connection, host),
      );
      protocol.injectSocket(socket);
    });
    await new Promise<void>((resolve) => server.listen(0, '0.0.0.0', resolve));
    return {
      port: (server.address() as AddressInfo).port,
      hostKeyFingerprint: offeredHostKey(publicKey).fingerprint,
    };
  }

  private serve(connection: Connection, host: Host): void {
    connection.on('error', () => undefined);
    connection.on('authentication', (attempt) => attempt.accept());
    connection.on('session', (accept) =>
      accept().on('exec', (acceptExec, _refuse, { command }) => {
        const channel = acceptExec();
        channel.on('error', () => undefined);
        this.carryOut(channel, host, command);
      }),
    );
  }

  private carryOut(channel: ServerChannel, host: Host, command: string): void {
    const nonce = NONCE.exec(command)?.[0] ?? '';
    let input = '';
    channel.on('data', (chunk: Buffer) => {
      input += chunk.toString('latin1');
      if (!input.endsWith(END_OF_SCRIPT)) return;
      const isMark = input.includes(SCRIPTS.historyMark.text);
      if (!isMark) this.looks[host.kind] += 1;
      const sections = isMark ? { mark: told('\n') } : this.answer(host, INSTANCE.exec(command)?.[0] ?? '');
      channel.write(report(sections, nonce));
      channel.exit(0);
      channel.end();
    });
  }

  private answer(host: Host, instance: string): Readonly<Record<string, ToolOutput>> {
    if (host.kind === 'arbiter') {
      const clusters = clustersOf(host.instance, this.clusters);
      const tools = arbiterTools(clusters.map((cluster) => ({ cluster, condition: conditionNow(cluster) })));
      return Object.fromEntries(Object.entries(tools).map(([name, output]) => [`${name}.${instance}`, output]));
    }
    const { cluster, node } = host;
    const tools = nodeTools(cluster, node, conditionNow(cluster), secondOfDay());
    return { ...tools, ownAddresses: told(`${addressOf(cluster, node)}\n`) };
  }
}
