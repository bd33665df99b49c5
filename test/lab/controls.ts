import type { Output } from './command.ts';
import type { LabHost } from './host.ts';

/* What it takes to bring a fault about. A `Lab` has all of it, and so has the world of the simulation. */

export interface HostControls extends Pick<
  LabHost,
  'name' | 'address' | 'pid' | 'powerOff' | 'powerOn' | 'cut' | 'plug' | 'readFile' | 'writeFile'
> {
  run(line: string | readonly string[], options?: { allowFailure?: boolean; timeoutMs?: number }): Promise<Output>;
}

export interface LabControls<Host extends HostControls = HostControls> {
  readonly arbiter: Host;
  readonly spareArbiter: Host;
  readonly network: { setPort(router: string, state: 'up' | 'cut'): Promise<void> };
  host(name: string): Host;
  site(name: string): { changeAddress(): Promise<unknown> };
  partition(one: readonly string[], other: readonly string[]): Promise<void>;
  rejoin(one: readonly string[], other: readonly string[]): Promise<void>;
}
