import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';

import type { LabHost } from './host.ts';
import type { Lab } from './lab.ts';

const RELAY = join(import.meta.dirname, 'bad-line.py');

export interface LineQuality {
  readonly roundTripMs: number;
  /** Of the packets in each direction. */
  readonly lossPercent: number;
}

/** Runs `work` while the line between these nodes and the arbiter delays and loses packets. All other traffic is untouched. */
export async function withBadLine<Result>(
  lab: Lab,
  nodes: readonly LabHost[],
  { roundTripMs, lossPercent }: LineQuality,
  work: () => Promise<Result>,
): Promise<Result> {
  const hosts = [lab.arbiter, ...nodes].map(({ name, address }) => `${name}=${address}`);
  const args = [RELAY, String(roundTripMs / 2000), String(lossPercent / 100), ...hosts];
  const relay = spawn('nsenter', [`--net=${lab.network.file('sw')}`, '--', 'python3', ...args], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const ended = once(relay, 'close');
  await Promise.race([once(relay.stdout, 'data'), ended]);
  if (relay.exitCode !== null) throw new Error(`the relay of the bad line ended with ${relay.exitCode}`);
  const names = nodes.map(({ name }) => name);
  try {
    await lab.partition(['arbiter'], names);
    try {
      return await work();
    } finally {
      await lab.rejoin(['arbiter'], names);
    }
  } finally {
    relay.stdin.end();
    await ended;
  }
}
