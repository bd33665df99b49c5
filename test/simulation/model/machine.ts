import type { Chance } from '../../faults/chance.ts';
import type { Output } from '../../lab/command.ts';
import type { HostControls } from '../../lab/controls.ts';
import { between, bytesFrom, chanceFor } from '../chances.ts';
import { Boot } from './boot.ts';
import { pause } from './time.ts';

const FIRST_UPTIME_MS = 12 * 86_400_000;

export const output = (stdout: string, exitCode = 0, stderr = ''): Output => ({ exitCode, stdout, stderr });

/** A host with its power, its cable and its boots. */
export abstract class Machine implements HostControls {
  readonly seed: number;
  readonly name: string;
  readonly address: string;
  readonly chance: Chance;
  readonly boots: Boot[] = [];
  isOn = true;
  isPlugged = true;
  hasSshd = true;
  refusesKey = false;
  /** A login from before the last of these has ended. */
  droppedLogins = 0;

  constructor(seed: number, name: string, address: string) {
    this.seed = seed;
    this.name = name;
    this.address = address;
    this.chance = chanceFor(seed, name);
    this.#beginBoot(Date.now() - FIRST_UPTIME_MS);
  }

  get boot(): Boot {
    return this.boots.at(-1) as Boot;
  }

  get isOnline(): boolean {
    return this.isOn && this.isPlugged;
  }

  /** In milliseconds. */
  between(leastSeconds: number, mostSeconds: number): number {
    return between(this.chance, leastSeconds, mostSeconds);
  }

  pid(): Promise<number | null> {
    return Promise.resolve(this.isOn ? 1 : null);
  }

  cut(): Promise<void> {
    this.isPlugged = false;
    return Promise.resolve();
  }

  plug(): Promise<void> {
    this.isPlugged = true;
    return Promise.resolve();
  }

  powerOff(): Promise<void> {
    this.isOn = false;
    this.hasSshd = false;
    // A host that merely runs logs little, so its journal ends some time before a power cut.
    this.boot.close(this.boot.wasShutDown ? 0 : this.between(0, 60));
    this.losePower();
    return Promise.resolve();
  }

  async powerOn(): Promise<void> {
    this.#beginBoot(Date.now());
    this.isOn = true;
    this.isPlugged = true;
    await pause(this.between(1, 3.5));
    this.hasSshd = true;
    await this.startUnits();
  }

  async run(command: string | readonly string[]): Promise<Output> {
    const line = typeof command === 'string' ? command : command.join(' ');
    const printed = await (line === 'systemctl poweroff' ? this.#shutDown() : this.execute(line));
    return printed ?? output('');
  }

  readFile(path: string): Promise<string> {
    return Promise.reject(this.unknown(path));
  }

  writeFile(path: string): Promise<void> {
    return Promise.reject(this.unknown(path));
  }

  /** An act that the model cannot play must not pass as played. */
  protected unknown(what: string): Error {
    return new Error(`the model of ${this.name} does not know "${what}"`);
  }

  protected abstract execute(line: string): Promise<Output | void>;
  protected abstract startUnits(): Promise<void>;
  protected abstract stopUnits(): Promise<void>;
  protected abstract losePower(): void;

  async #shutDown(): Promise<void> {
    this.boot.wasShutDown = true;
    // systemd stops all units at once, and sshd is the quickest.
    this.hasSshd = false;
    await this.stopUnits();
    await pause(this.between(0.5, 1.5));
    await this.powerOff();
  }

  #beginBoot(start: number): void {
    this.boots.push(new Boot(bytesFrom(this.chance, 16).toString('hex'), start));
  }
}
