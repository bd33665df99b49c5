import type { Duplex } from 'node:stream';
import { Inject, Injectable, Logger, type OnApplicationShutdown, type OnModuleInit } from '@nestjs/common';
import type { HostAddress } from '../../kernel/names.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import type { Endpoint, ServerHere, TunnelConfig, ListenAddress } from '../../platform/config/tunnel-config.ts';
import type { SshKeyPair } from '../../platform/crypto/ssh-keys.ts';
import { Database } from '../../platform/database/database.ts';
import { throttled } from '../../platform/log/throttled.ts';
import type { Route } from '../../platform/ssh/route.ts';
import { SshFailure } from '../../platform/ssh/ssh-failure.ts';
import type { LiveTunnels } from '../../platform/tunnel/live-tunnels.ts';
import { ProcessServer, type ProcessRefusal } from '../../platform/tunnel/processes/process-server.ts';
import { startListener } from '../../platform/tunnel/start-listener.ts';
import { TunnelFailure, type TunnelHub, type TunnelState } from '../../platform/tunnel/tunnel-hub.ts';
import { TunnelServer } from '../../platform/tunnel/tunnel-server.ts';
import { Routes, type OwnedRoute, type RouteSource } from '../hosts/routes.ts';
import type { SshEndpoint } from '../hosts/rules/ssh-endpoint.ts';
import { EnrolHosts } from './enrol-hosts.ts';
import { TunnelKeys } from './tunnel-keys.ts';
import { TunnelsStore } from './tunnels.store.ts';
import { AuditStore } from '../../audit/audit.store.ts';
import { THE_SERVICE } from '../../kernel/actor.ts';
import { TunnelClient } from '../../platform/tunnel/processes/tunnel-client.ts';

const RETRY_MS = 1_000;

const SAME_USER =
  'the tunnel listener runs as the same user as Umpire itself, so a flaw in it could expose the key file and the database. ' +
  'Only the installed system service gives it a user of its own';
const PROCESS_REFUSALS: Readonly<Record<ProcessRefusal, string>> = {
  'public address': 'its address is public. Set UMPIRE_TUNNEL_SERVER to an address in a private network',
  'wrong key': "it has not proven the tunnel server's key. All processes need the same version and UMPIRE_TUNNEL_KEY",
};

const ownKeyRefused = (remoteAddress: string): string =>
  `a login from ${remoteAddress} with the tunnel server's own key was refused. Somebody has a backup and the key file`;

/** This process's access to the tunnels: it runs the tunnel server, or connects to the process that does. */
@Injectable()
export class TunnelAccess implements RouteSource, OnModuleInit, OnApplicationShutdown {
  private readonly log = new Logger('tunnels');
  private hub: TunnelHub | null = null;
  private processServer: ProcessServer | null = null;

  constructor(
    private readonly database: Database,
    private readonly store: TunnelsStore,
    private readonly keys: TunnelKeys,
    private readonly enrolment: EnrolHosts,
    private readonly audit: AuditStore,
    private readonly routes: Routes,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  async onModuleInit(): Promise<void> {
    this.routes.register(this);
    if (this.config.tunnels) await this.start(this.config.tunnels);
  }

  /** Not earlier, because jobs still need their tunnels while they stop. */
  async onApplicationShutdown(): Promise<void> {
    await this.processServer?.close();
    await this.hub?.close();
  }

  /** null unless this process runs the server. */
  get live(): LiveTunnels | null {
    return this.hub instanceof TunnelServer ? this.hub.live : null;
  }

  /** Makes the server of this process use the stored key, which any process may have replaced. Open tunnels stay. */
  async offerCurrentKey(): Promise<void> {
    if (!(this.hub instanceof TunnelServer) || !this.config.tunnels) return;
    const key = await this.keys.get(this.config.tunnels.key);
    this.processServer?.offer(key);
    if (await this.hub.offer(key)) this.log.log(`the tunnel server now has the key ${key.fingerprint}`);
  }

  async states(ids: readonly string[]): Promise<TunnelState[]> {
    return this.hub ? this.hub.states(ids) : ids.map(() => 'absent');
  }

  /** A tunnel leads to its one host, whatever the address and port. */
  async find(id: string): Promise<OwnedRoute | null> {
    const tunnel = await this.store.find(this.database.read, EVERYTHING, id);
    if (!tunnel) return null;
    const route: Route = { id, retryMs: RETRY_MS, open: (address, _port, signal) => this.open(id, address, signal) };
    return { customerId: tunnel.customerId, hostKey: tunnel.fingerprint, route };
  }

  async placeOf(customerId: string, hostKey: string): Promise<Required<SshEndpoint> | null> {
    const tunnel = await this.store.withKey(this.database.read, hostKey);
    if (tunnel?.customerId !== customerId) return null;
    return { address: tunnel.address, sshPort: tunnel.sshPort, via: tunnel.id };
  }

  /** @returns the id of the tunnel that the host with this key may open */
  private async admit(fingerprint: string): Promise<string | null> {
    const tunnel = await this.store.withKey(this.database.read, fingerprint);
    return tunnel && !tunnel.isSuspended ? tunnel.id : null;
  }

  private async open(id: string, address: HostAddress, signal: AbortSignal): Promise<Duplex> {
    if (!this.hub) throw new SshFailure('tunnel_server_unreachable', address);
    return this.hub.open(id, signal).catch((thrown: unknown) => {
      if (!(thrown instanceof TunnelFailure)) throw thrown;
      throw new SshFailure(thrown.code, address, thrown.calls ? { calls: thrown.calls } : {});
    });
  }

  private async start({ address, server: place, key: name }: TunnelConfig): Promise<void> {
    // Both are created now, so that each backup from now on has them.
    const key = { first: await this.keys.get('first'), second: await this.keys.get('second') }[name];
    if (place.runs === 'here') await this.startServer(address, place, key);
    else this.hub = this.connect(place, () => this.keys.get(name));
  }

  /** Nodes learn of a new port through their tunnels, so the old one stays open for them. If ports are mapped, only the operator can do that. */
  private async formerPorts(address: Endpoint, place: ServerHere): Promise<number[]> {
    const called = await this.store.calledPorts(this.database.read);
    if (called.includes(null)) await this.database.write((tx) => this.store.fillCalledPorts(tx, address.port));
    return place.port === address.port
      ? called.filter((port) => port !== null).filter((port) => port !== place.port)
      : [];
  }

  private async startServer(address: Endpoint, place: ServerHere, key: SshKeyPair): Promise<void> {
    const warn = throttled((line) => this.log.warn(line));
    const server: TunnelServer = new TunnelServer({
      key,
      callers: {
        tunnelOf: (fingerprint) => this.admit(fingerprint),
        isInvited: (token) => this.enrolment.isInvited(token),
        answer: (host, command) => this.enrolment.answer(host, command, address, server.live),
      },
      startListener: () => startListener(place.listenerSocket),
      onListenerEnd: () =>
        this.log.warn('the tunnel listener has ended; a new one is started, and the nodes reconnect'),
      onOwnKey: (remoteAddress) => warn(ownKeyRefused(remoteAddress)),
      onFault: (thrown) => this.log.error(thrown),
    });
    this.hub = server;
    const former = await this.formerPorts(address, place);
    const { port, formerPorts, isSeparate } = await server.listen(place.host, place.port, former);
    this.log.log(`the tunnel server listens on port ${port}, with the key ${key.fingerprint}`);
    for (const one of former)
      if (formerPorts.includes(one)) this.log.log(`it also listens on port ${one}, which some nodes still use`);
      else this.log.warn(`some nodes still use port ${one}, but the tunnel server cannot listen there`);
    if (isSeparate) this.log.log('the tunnel listener runs as another user than Umpire itself');
    else this.log.warn(SAME_USER);
    if (place.forProcesses) this.processServer = await this.serveProcesses(server, key, place.forProcesses);
  }

  /** With several processes, the others log in to the one that runs the tunnel server. Such a login opens every tunnel, so each is recorded. */
  private async serveProcesses(hub: TunnelHub, key: SshKeyPair, { host, port }: ListenAddress): Promise<ProcessServer> {
    const warn = throttled((line) => this.log.warn(line));
    const server = new ProcessServer({
      key,
      hub,
      onLogin: (remoteAddress) => this.recordLogin(remoteAddress),
      onRefusal: (remoteAddress, reason) =>
        warn(`a process at ${remoteAddress} was refused: ${PROCESS_REFUSALS[reason]}`),
      onFault: (thrown) => this.log.error(thrown),
    });
    this.log.log(`the other processes reach the tunnels on port ${await server.listen(host, port)}`);
    return server;
  }

  private connect(server: Endpoint, key: () => Promise<SshKeyPair>): TunnelHub {
    const warn = throttled((line) => this.log.warn(line));
    const onLoginFailure = (thrown: unknown): void => {
      const { code, message } = thrown as NodeJS.ErrnoException;
      warn(
        `no login to the tunnel server at ${server.host}, port ${server.port} (${code ?? message}). ` +
          'Allow that port between the processes, and see the log there',
      );
    };
    return new TunnelClient({ server, key, onLoginFailure });
  }

  private async recordLogin(remoteAddress: string): Promise<void> {
    const event = { kind: 'tunnel.process-logged-in', data: { remoteAddress } } as const;
    await this.database.write((tx) => this.audit.record(tx, THE_SERVICE, null, event));
    this.log.log(`a process at ${remoteAddress} has logged in, and can reach every tunnel`);
  }
}
