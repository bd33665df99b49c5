import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';
import ssh2, { type ServerChannel } from 'ssh2';
import { SCRIPTS } from '../../../src/corosync/scripts.ts';
import { DAY_MS } from '../../../src/kernel/time.ts';
import { generateSshKey } from '../../../src/platform/crypto/ssh-keys.ts';
import { offeredHostKey } from '../../../src/platform/ssh/host-key.ts';
import { parsedPrivateKey } from '../../../src/platform/ssh/ssh2-connector.ts';
import { argsIn, payloadIn, type HostPlace } from '../../features/ssh-hosts.ts';
import type { SimulatedArbiter } from '../../fleet/arbiter.ts';
import { SimulatedCluster } from '../../fleet/cluster.ts';
import { SimulatedFleet } from '../../fleet/fleet.ts';
import type { SimulatedHost } from '../../fleet/host.ts';
import { asScript } from '../../unit/platform/ssh/hostile-server.ts';
import { ROUND_TRIP_MS, SlowHost, type Costs } from './slow-hosts.ts';

/** See `programOf`. */
const BEFORE_SCRIPT = '\nexec 3<&-\n';
const AFTER_SCRIPT = '\n)\numpire_status=$?';
const END_OF_INPUT = 'exit "$umpire_status"\n}\n';
const BY_TEXT = new Map(Object.values(SCRIPTS).map((script) => [script.text, script]));

/** The whole round trip is spent on the way back. */
const delayOutput = (socket: Socket): void => {
  const write = socket.write.bind(socket);
  socket.write = (chunk: Uint8Array | string): boolean => {
    setTimeout(() => socket.writable && write(chunk), ROUND_TRIP_MS);
    return true;
  };
};

/** The simulated fleet for a service in another process: each host has an SSH server on a loopback address of its own. */
export class ReachableFleet extends SimulatedFleet implements Disposable {
  /** How often a node was read. */
  readings = 0;
  readonly #places = new Map<SimulatedHost, HostPlace>();
  readonly #servers: Server[] = [];
  readonly #sockets = new Map<Socket, SimulatedHost>();
  readonly #slowHosts = new Map<SimulatedHost, SlowHost>();

  /** None of its clusters is onboarded, and no qnetd runs. */
  static async start(arbiters: number, clusters: number): Promise<ReachableFleet> {
    const fleet = new ReachableFleet();
    for (let at = 1; at <= arbiters; at += 1) fleet.addArbiter(`127.250.0.${at}`);
    for (let at = 0; at < clusters; at += 1)
      fleet.addCluster(new SimulatedCluster(fleet, `cluster-${at}`, `127.${1 + Math.floor(at / 250)}.${at % 250}.`));
    for (const host of fleet.hosts.values()) await fleet.#listen(host);
    return fleet;
  }

  /** The first one. */
  get arbiter(): SimulatedArbiter {
    return this.arbiters[0] ?? assert.fail();
  }

  placeOf(host: SimulatedHost): HostPlace {
    return this.#places.get(host) ?? assert.fail();
  }

  /** For new connections, scripts and packets take time. */
  slowDown(costs: Costs): void {
    for (const host of this.hosts.values()) this.#slowHosts.set(host, new SlowHost(host, costs));
  }

  /** An arbiter without power sends nothing, and its connections stay open. */
  setPower(isOn: boolean): void {
    if (isOn) this.arbiter.powerOn();
    else this.arbiter.powerOff();
    for (const [socket, host] of this.#sockets) if (host === this.arbiter) socket[isOn ? 'uncork' : 'cork']();
  }

  [Symbol.dispose](): void {
    for (const server of this.#servers) server.close();
    for (const socket of this.#sockets.keys()) socket.destroy();
  }

  async #listen(host: SimulatedHost): Promise<void> {
    const { address } = host;
    const { privateKey } = await generateSshKey('host');
    const server = createServer({ noDelay: true }, (socket) => void this.#accept(socket, host, privateKey.reveal()));
    this.#servers.push(server);
    await once(server.listen(0, address), 'listening');
    const { fingerprint } = offeredHostKey(parsedPrivateKey(privateKey)?.getPublicSSH() ?? assert.fail());
    const { port } = server.address() as AddressInfo;
    this.#places.set(host, { address, sshPort: port, hostKeyFingerprint: fingerprint });
  }

  async #accept(socket: Socket, host: SimulatedHost, hostKey: string): Promise<void> {
    this.#sockets.set(socket, host);
    socket.on('close', () => this.#sockets.delete(socket)).on('error', () => undefined);
    if (host === this.arbiter && this.arbiter.isOff) socket.cork();
    const slow = this.#slowHosts.get(host);
    if (slow) {
      delayOutput(socket);
      // The handshake of TCP.
      await wait(ROUND_TRIP_MS);
    }
    // By default sshd sends no keepalives (`ClientAliveInterval`), but ssh2 does.
    const protocol = new ssh2.Server({ hostKeys: [hostKey], keepaliveInterval: DAY_MS }, (connection) => {
      connection.on('error', () => undefined);
      connection.on('authentication', (attempt) => void Promise.resolve(slow?.logIn()).then(() => attempt.accept()));
      connection.on('session', (accept) =>
        accept().on('exec', (acceptExec, _refuse, { command }) => this.#execute(slow ?? host, acceptExec(), command)),
      );
    });
    protocol.injectSocket(socket);
  }

  #execute(host: SimulatedHost, channel: ServerChannel, command: string): void {
    let input = '';
    channel.on('error', () => undefined);
    channel.setEncoding('utf8');
    channel.on('data', (chunk: string) => {
      input += chunk;
      if (input.endsWith(END_OF_INPUT)) void this.#answer(host, channel, command, input);
    });
  }

  async #answer(host: SimulatedHost, channel: ServerChannel, command: string, input: string): Promise<void> {
    const begin = input.indexOf(BEFORE_SCRIPT);
    const script = BY_TEXT.get(input.slice(begin + BEFORE_SCRIPT.length, input.lastIndexOf(AFTER_SCRIPT)));
    if (!script) throw new Error('the service has other scripts than this source tree');
    if (script === SCRIPTS.lookNode) this.readings += 1;
    const options = { timeoutMs: DAY_MS, payload: payloadIn(input.slice(0, begin)) };
    const { stdout, stderr, exitCode } = await host.run(script, argsIn(command), options);
    if (!channel.writable) return;
    channel.write(asScript(stdout));
    channel.stderr.write(stderr);
    channel.exit(exitCode);
    channel.end();
  }
}
