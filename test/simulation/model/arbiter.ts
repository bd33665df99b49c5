import { Machine } from './machine.ts';
import { Qnetd } from './qnetd.ts';

const FIRST_PORT = 5_410;

export interface Service {
  readonly isRunning: boolean;
  start(): Promise<void>;
  stop(): Promise<void>;
}

/** A host with a qnetd for each site. */
export class Arbiter extends Machine {
  /** By port. */
  readonly qnetds = new Map<number, Qnetd>();
  /** Umpire, if this is its own server. */
  service: Service | null = null;
  /** By the name of the unit. */
  readonly #units = new Map<string, Qnetd>();
  readonly #startedAtBoot: Qnetd[] = [];

  get runsUmpire(): boolean {
    return this.service?.isRunning ?? false;
  }

  /** @returns its port */
  addQnetd(isStock: boolean): number {
    const port = isStock ? 5_403 : FIRST_PORT + this.#startedAtBoot.length;
    this.#startedAtBoot.push(this.#runQnetd(isStock ? 'corosync-qnetd' : `umpire-qnetd@${port}`, port));
    return port;
  }

  protected async execute(line: string): Promise<void> {
    const [, transient, port] = /^systemd-run .*--unit (\S+) corosync-qnetd -f -p (\d+)/.exec(line) ?? [];
    if (transient !== undefined) return void this.#runQnetd(transient, Number(port));
    const command = line.includes('umpire.cjs install') ? 'systemctl restart umpire' : line;
    const [, verb, name = ''] = /^systemctl (stop|start|restart) (\S+)$/.exec(command) ?? [];
    const unit = name === 'umpire' ? this.service : this.#units.get(name);
    if (!unit) throw this.unknown(line);
    if (verb !== 'start') await unit.stop();
    if (verb !== 'stop') await unit.start();
  }

  protected async startUnits(): Promise<void> {
    for (const qnetd of this.#startedAtBoot) qnetd.start();
    await this.service?.start();
  }

  protected async stopUnits(): Promise<void> {
    await this.service?.stop();
    for (const qnetd of this.qnetds.values()) qnetd.stop();
  }

  protected losePower(): void {
    for (const qnetd of this.qnetds.values()) qnetd.vanish();
  }

  #runQnetd(unit: string, port: number): Qnetd {
    const qnetd = new Qnetd(port);
    this.qnetds.set(port, qnetd);
    this.#units.set(unit, qnetd);
    qnetd.start();
    return qnetd;
  }
}
