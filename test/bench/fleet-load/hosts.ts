import { createServer, type AddressInfo, type Socket } from 'node:net';
import ssh2, { type Connection, type ServerChannel } from 'ssh2';
import { SCRIPTS } from '../../../src/corosync/scripts.ts';
import { DAY_MS } from '../../../src/kernel/time.ts';
import type { ToolOutput } from '../../../src/kernel/tool-output.ts';
import { generateSshKey } from '../../../src/platform/crypto/ssh-keys.ts';
import { offeredHostKey } from '../../../src/platform/ssh/host-key.ts';
import { parsedPrivateKey } from '../../../src/platform/ssh/ssh2-connector.ts';
import { report, told } from '../../unit/corosync/facts/frames.ts';
import { linesOf } from '../../unit/corosync/tools/print-ss.ts';
import { asScript } from '../../unit/platform/ssh/hostile-server.ts';
import { addressOf, arbiterTools, nodeTools } from '../readings/fleet.ts';
import type { HostsPlace } from './messages.ts';
import { secondOfDay, type Host, type World } from './world.ts';

/** See `programOf`: this marks the end of the script. */
const END_OF_SCRIPT = 'exit "$umpire_status"\n}\n';
const NONCE = /[0-9a-f]{32}/;
const BOOT_ID = '215c192a-f621-428a-bf1c-848dee905409';

/** The arguments of an arbiter probe: the keys of its instances. */
const keysIn = (command: string): readonly string[] => command.split(NONCE).at(-1)?.match(/\w+/g) ?? [];

/** All arbiters and nodes behind one SSH server on every loopback address. The destination address identifies the host. */
export class SimulatedHosts {
  readonly looks = { arbiter: 0, node: 0 };
  readonly logins = { arbiter: 0, node: 0 };
  private readonly world: World;
  private readonly server = createServer();
  private readonly sockets = new Map<Socket, Host>();
  private silent: readonly Host['kind'][] = [];

  constructor(world: World) {
    this.world = world;
  }

  async listen(): Promise<HostsPlace> {
    const { privateKey } = await generateSshKey('fleet');
    const publicKey = parsedPrivateKey(privateKey)?.getPublicSSH();
    if (!publicKey) throw new Error('not a private key');
    // By default sshd sends no keepalives (`ClientAliveInterval`), but ssh2 does.
    const settings = { hostKeys: [privateKey.reveal()], keepaliveInterval: DAY_MS };
    this.server.on('connection', (socket) => {
      const host = this.world.hosts.get(socket.localAddress ?? '');
      if (!host || !socket.remoteAddress?.startsWith('127.')) return void socket.destroy();
      socket.setNoDelay(true);
      this.sockets.set(socket, host);
      socket.on('close', () => this.sockets.delete(socket));
      if (this.silent.includes(host.kind)) socket.cork();
      const protocol = new ssh2.Server(settings, (connection) => this.serve(connection, host));
      protocol.injectSocket(socket);
    });
    await new Promise<void>((resolve) => this.server.listen(0, '0.0.0.0', resolve));
    return {
      port: (this.server.address() as AddressInfo).port,
      hostKeyFingerprint: offeredHostKey(publicKey).fingerprint,
    };
  }

  /** From now on these hosts, and only these, send nothing, as if their packets were dropped. Their connections stay open. */
  silence(kinds: readonly Host['kind'][]): void {
    this.silent = kinds;
    for (const [socket, { kind }] of this.sockets) {
      if (kinds.includes(kind)) socket.cork();
      else socket.uncork();
    }
  }

  [Symbol.dispose](): void {
    this.server.close();
    for (const socket of this.sockets.keys()) socket.destroy();
  }

  private serve(connection: Connection, host: Host): void {
    connection.on('error', () => undefined);
    connection.on('authentication', (attempt) => attempt.accept());
    connection.on('ready', () => (this.logins[host.kind] += 1));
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
    channel.setEncoding('utf8');
    channel.on('data', (chunk: string) => {
      input += chunk;
      if (!input.endsWith(END_OF_SCRIPT)) return;
      channel.write(asScript(report(this.answer(host, command, input), nonce)));
      channel.exit(0);
      channel.end();
    });
  }

  private answer(host: Host, command: string, script: string): Readonly<Record<string, ToolOutput>> {
    if (script.includes(SCRIPTS.historyMark.text)) return { mark: told('\n') };
    if (host.kind === 'arbiter' && script.includes(SCRIPTS.lookLines.text)) {
      const [, , ...keys] = keysIn(command);
      return linesOf(Object.fromEntries(keys.map((key) => [key, this.toolsOf(host.arbiter, key).clients.stdout])));
    }
    if (script.includes(SCRIPTS.lookJournal.text)) return { journal: told('') };
    this.looks[host.kind] += 1;
    if (host.kind === 'arbiter')
      return Object.fromEntries(keysIn(command).flatMap((key) => this.sectionsOf(host.arbiter, key)));
    const { cluster, node } = host;
    const tools = nodeTools(cluster, node, this.world.conditionOf(cluster), secondOfDay(), this.world.qnetdOf(cluster));
    const boot = told(`${BOOT_ID} ${process.uptime().toFixed(2)}\n`);
    return { ...tools, ownAddresses: told(`${addressOf(cluster, node)}\n`), boot };
  }

  private sectionsOf(arbiter: number, key: string): [string, ToolOutput][] {
    return Object.entries(this.toolsOf(arbiter, key)).map(([name, output]) => [`${name}.${key}`, output]);
  }

  private toolsOf(arbiter: number, key: string): Record<'status' | 'clients', ToolOutput> {
    const clusters = this.world.clustersAt(arbiter, key);
    return arbiterTools(clusters.map((cluster) => ({ cluster, condition: this.world.conditionOf(cluster) })));
  }
}
