import { setTimeout as pause } from 'node:timers/promises';
import type { HostAddress } from '../../src/kernel/names.ts';
import { within } from '../../src/platform/ssh/deadline.ts';
import type { SshFailureCode } from '../../src/platform/ssh/ssh-failure.ts';
import type { ConnectOptions, Ssh, SshConnection, SshTarget } from '../../src/platform/ssh/ssh.ts';
import { BUNDLE } from './bundle.ts';
import type { Machine } from './model/machine.ts';
import { Node } from './model/node.ts';
import type { World } from './model/world.ts';
import { Readings, type Noise } from './readings.ts';
import { RESEND_MS, SimulatedConnection } from './simulated-connection.ts';
import type { Trace } from './trace.ts';

/** The service's way to the simulated hosts. */
export class SimulatedSsh implements Ssh {
  readonly #world: World;
  readonly #noise: Noise;
  readonly #trace: Trace;
  /** By the id of the tunnel, or else by the address. */
  readonly #hosts = new Map<string, Readings>();

  constructor(world: World, noise: Noise, trace: Trace) {
    this.#world = world;
    this.#noise = noise;
    this.#trace = trace;
  }

  add(host: Machine, tunnelId = host.address): void {
    this.#hosts.set(tunnelId, new Readings(this.#world.seed, host, this.#noise, this.#trace));
  }

  /** When the readings of this host began that were made to fail. */
  failuresOf(host: Machine): readonly number[] {
    return [...this.#hosts.values()].find((readings) => readings.host === host)?.failedAt ?? [];
  }

  readHostKey(): never {
    throw new Error('every key in the simulation is confirmed');
  }

  async connect(
    { address, route }: SshTarget,
    { deadlineMs, signal, onMethods }: ConnectOptions,
  ): Promise<SshConnection> {
    const readings = this.#hosts.get(route?.id ?? '') ?? this.#hosts.get(address);
    if (readings === undefined) throw new Error(`the simulation has no host ${address}`);
    const { host } = readings;
    const tunnel = host instanceof Node ? host.tunnel : null;
    const isReached = (): boolean => tunnel?.isAlive ?? this.#reachesDirectly(host);
    let isOver = false;
    const logIn = async (): Promise<void> => {
      do {
        for (; !isOver && !isReached(); await pause(RESEND_MS))
          if (tunnel && !tunnel.call?.isOpen) throw this.#failure(host, 'tunnel_absent');
        await pause(readings.loginMs());
      } while (!isOver && !isReached());
      if (isReached() && !host.hasSshd) throw this.#failure(host, 'ssh_connection_refused');
      if (isReached() && host.refusesKey) throw this.#failure(host, 'ssh_authentication_failed');
    };
    const endings = {
      timedOut: () => this.#failure(host, 'ssh_connect_timeout'),
      aborted: () => this.#failure(host, 'ssh_aborted'),
    };
    await within({ timeoutMs: deadlineMs, signal }, endings, logIn).finally(() => (isOver = true));
    onMethods?.(['publickey']);
    return new SimulatedConnection(readings, tunnel?.call ?? null, isReached);
  }

  #reachesDirectly(host: Machine): boolean {
    const server = this.#world.arbiter;
    return host instanceof Node ? host.reaches(server) : host === server || (host.isOnline && server.isOnline);
  }

  #failure(host: Machine, code: SshFailureCode): Error {
    this.#trace.note(`${host.name} ${code}`);
    return new BUNDLE.SshFailure(code, host.address as HostAddress);
  }
}
