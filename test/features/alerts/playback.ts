import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { SECOND_MS } from '../../../src/kernel/time.ts';
import type { ToolOutput } from '../../../src/kernel/tool-output.ts';
import {
  HOSTS,
  RECORDING_FILE,
  type EventName,
  type FaultRecording,
  type HostName,
} from '../../fixtures/faults/recording.ts';

const RECORDING = JSON.parse(readFileSync(RECORDING_FILE, 'utf8')) as FaultRecording;

/** An event lasts longer than in the lab by repeating its last seconds, in which a device makes one attempt to connect. */
const REPEATED_MS = 12 * SECOND_MS;

const BREAK_TUNNELS: readonly EventName[] = ['the address changes', 'the router is away'];

/** A recorded event at its place in time. All times count from the beginning of the first event of a replay. */
export class Playback {
  readonly fromMs: number;
  readonly repairedMs: number;
  /** After this, no host changes any more. */
  readonly toMs: number;
  readonly #name: EventName;
  readonly #addedMs: number;

  /** @param lastsMs until its repair begins; no shorter than in the lab */
  constructor(name: EventName, fromMs: number, lastsMs = 0) {
    const { repairedMs, hosts } = RECORDING.faults[name];
    this.#name = name;
    this.#addedMs = Math.max(0, lastsMs - repairedMs);
    this.fromMs = fromMs;
    this.repairedMs = fromMs + repairedMs + this.#addedMs;
    this.toMs = fromMs + this.#addedMs + Math.max(repairedMs, ...HOSTS.map((host) => hosts[host].at(-1)?.fromMs ?? 0));
  }

  get breaksTunnels(): boolean {
    return BREAK_TUNNELS.includes(this.#name);
  }

  /** @returns null if the host does not answer */
  shownBy(host: HostName, atMs: number): Record<string, ToolOutput> | null {
    const recordedMs = this.#inRecording(atMs);
    const sections = RECORDING.faults[this.#name].hosts[host].findLast(({ fromMs }) => fromMs <= recordedMs)?.sections;
    const outputOf = (index: number) => RECORDING.outputs[index] ?? expect.fail(`there is no output ${index}`);
    return sections ? Object.fromEntries(Object.entries(sections).map(([name, at]) => [name, outputOf(at)])) : null;
  }

  #inRecording(atMs: number): number {
    const repairMs = this.repairedMs - this.#addedMs;
    if (atMs < repairMs) return atMs - this.fromMs;
    if (atMs >= this.repairedMs) return atMs - this.fromMs - this.#addedMs;
    // A reading that began in the last second may already show the repair.
    return repairMs - this.fromMs - REPEATED_MS - 2 * SECOND_MS + ((atMs - repairMs) % REPEATED_MS);
  }
}
