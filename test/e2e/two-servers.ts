import { expect } from 'vitest';
import type { Running } from '../cli/user.ts';
import type { LabHost } from '../lab/host.ts';
import { NameServer } from '../lab/name-server.ts';
import { UNSAFE } from '../lab/unsafe.ts';
import { runningQnetds } from './arbiter-life.ts';
import type { Manual } from './manual/describe-manual.ts';

export const NAME = 'votes.msp.example';
export const COPY = '/var/lib/umpire-standby/copy';
export const REPLACED = '/etc/umpire-guard/standby/replaced';
export const LONG = { timeout: 300_000, interval: 1_000 };

/** Pastes the lines of `umpire invite` on the nodes. */
export const pastingOn =
  (nodes: readonly LabHost[]) =>
  async (inviting: Running): Promise<void> => {
    await inviting.says(/Waiting for 2 nodes/);
    const lines = inviting.out.match(/^.*umpire-setup\.sh.*$/gm) ?? [];
    for (const [position, node] of nodes.entries()) await node.run(['bash', '-c', lines[position] ?? 'false']);
  };

/** Umpire's server, the host `second`, and the name server of all hosts. */
export class TwoServers {
  readonly #manual: Manual;

  constructor(manual: Manual) {
    this.#manual = manual;
  }

  get first(): LabHost {
    return this.#manual.lab.arbiter;
  }

  get second(): LabHost {
    return this.#manual.lab.host('second');
  }

  get dns(): NameServer {
    return new NameServer(this.#manual.lab.host('dns'));
  }

  async startDns(): Promise<void> {
    await this.dns.serve(this.#manual.lab.allHosts);
    await this.pointNameAt(this.first);
  }

  pointNameAt({ address }: LabHost, ttlSeconds = 0): Promise<void> {
    const names = {
      [NAME]: address,
      'first.msp.example': this.first.address,
      'second.msp.example': this.second.address,
      'pve-1.acme.example': this.#manual.lab.host('pve-1').address,
    };
    return this.dns.publishAll(names, ttlSeconds);
  }

  /** Waits until the first server has started all that it is going to. */
  async bootFirst(): Promise<void> {
    await this.first.powerOn();
    await this.first.run('systemctl is-system-running --wait', { allowFailure: true, timeoutMs: LONG.timeout });
  }

  async expectFirstStopped(): Promise<void> {
    expect(await runningQnetds(this.first), UNSAFE).toBe(0);
    expect(await stateOfUmpire(this.first)).toBe('inactive');
  }
}

export const stateOfUmpire = async (host: LabHost): Promise<string> =>
  (await host.run('systemctl is-active umpire', { allowFailure: true })).stdout.trim();
