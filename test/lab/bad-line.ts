import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';

import type { LabHost } from './host.ts';
import type { Lab } from './lab.ts';
import { CONTROLLER } from './network.ts';
import { CONTROLLER_ADDRESS } from './plan.ts';

const RELAY = join(import.meta.dirname, 'bad-line.py');

export interface LineQuality {
  readonly roundTripMs: number;
  /** Of the packets in each direction. */
  readonly lossPercent: number;
}

/** The name is that of its port of the switch. */
type End = Pick<LabHost, 'name' | 'address'>;
/** The lines from one end to each of some others. */
type Star = readonly [centre: End, others: readonly End[]];

/** Runs `work` while the line between these nodes and the arbiter delays and loses packets. All other traffic is untouched. */
export const withBadLine = <Result>(
  lab: Lab,
  nodes: readonly LabHost[],
  quality: LineQuality,
  work: () => Promise<Result>,
): Promise<Result> => withRelay(lab, [[lab.arbiter, nodes]], quality, work);

/** Runs `work` while the controller, the arbiter and these nodes are in three places. Traffic between nodes is untouched. */
export const withDistance = <Result>(
  lab: Lab,
  nodes: readonly LabHost[],
  roundTripMs: number,
  work: () => Promise<Result>,
): Promise<Result> => {
  const stars: Star[] = [
    [{ name: CONTROLLER, address: CONTROLLER_ADDRESS }, [lab.arbiter, ...nodes]],
    [lab.arbiter, nodes],
  ];
  return roundTripMs === 0 ? work() : withRelay(lab, stars, { roundTripMs, lossPercent: 0 }, work);
};

const argumentOf = ({ name, address }: End): string => `${name}=${address}`;
const addressesOf = (ends: readonly End[]): string[] => ends.map(({ address }) => address);

async function withRelay<Result>(
  { network }: Lab,
  stars: readonly Star[],
  { roundTripMs, lossPercent }: LineQuality,
  work: () => Promise<Result>,
): Promise<Result> {
  const lines = stars.flatMap(([centre, others]) => others.map((other) => [centre, other].map(argumentOf).join(',')));
  const args = [RELAY, String(roundTripMs / 2000), String(lossPercent / 100), ...lines];
  const relay = spawn('nsenter', [`--net=${network.file('sw')}`, '--', 'python3', ...args], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const ended = once(relay, 'close');
  await Promise.race([once(relay.stdout, 'data'), ended]);
  if (relay.exitCode !== null) throw new Error(`the relay of the bad line ended with ${relay.exitCode}`);
  await using cleanUp = new AsyncDisposableStack();
  cleanUp.defer(async () => {
    relay.stdin.end();
    await ended;
  });
  for (const [centre, others] of stars) {
    await network.separate([centre.address], addressesOf(others));
    cleanUp.defer(() => network.rejoin([centre.address], addressesOf(others)));
  }
  return await work();
}
