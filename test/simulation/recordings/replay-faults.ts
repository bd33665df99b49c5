import { setTimeout as pause } from 'node:timers/promises';
import { EVENTS, type LabEvent } from '../../fixtures/faults/events.ts';
import {
  HOSTS,
  type EventName,
  type FaultRecording,
  type HostName,
  type RecordedFault,
} from '../../fixtures/faults/recording.ts';
import { until } from '../../lab/waiting.ts';
import { partsOf, type Sections } from '../model/scripts.ts';
import type { World } from '../model/world.ts';
import { changesOf, type Reading, type Timelines } from './timelines.ts';

const READ_EVERY_MS = 250;
/** Further from a recorded change than this, a host is read only at this interval, which halves the work. */
const NEAR_MS = 4_000;

const read = (world: World, name: HostName): Sections | null => {
  const host = world.host(name);
  if (!host.hasSshd) return null;
  const parts = name === 'arbiter' ? partsOf(host, 'look-arbiter.sh', ['5403']) : partsOf(host, 'look-node.sh', []);
  const sections = parts.flatMap((part) => Object.entries(part()));
  return Object.fromEntries(sections.map(([section, output]) => [section.replace('.5403', ''), output]));
};

/** As `record-faults.ts` waits between two events. */
const untilVoting = async (world: World): Promise<void> => {
  const hasVotes = (): boolean => world.nodes.every(({ device, corosync }) => device?.casts && corosync?.peer);
  await pause(6_000);
  await until('both devices vote', hasVotes, { withinMs: 90_000, everyMs: 1_000 });
  await pause(4_000);
};

const replay = async (
  world: World,
  { cause, repair }: LabEvent,
  { repairedMs, hosts }: RecordedFault,
): Promise<Timelines> => {
  const stage = { lab: world, away: new Set<HostName>() };
  const begun = Date.now();
  const readings: Reading[] = [];
  const readAll = (): void => {
    const atMs = Date.now() - begun;
    const isDue = (host: HostName): boolean =>
      atMs % NEAR_MS < READ_EVERY_MS || hosts[host].some(({ fromMs }) => Math.abs(fromMs - atMs) < NEAR_MS);
    for (const host of HOSTS.filter(isDue)) readings.push({ host, atMs, sections: read(world, host) });
  };
  readAll();
  const timer = setInterval(readAll, READ_EVERY_MS);
  await cause(stage);
  await pause(begun + repairedMs - Date.now());
  await repair(stage);
  await untilVoting(world);
  clearInterval(timer);
  return changesOf(readings);
};

/** Plays the recorded events in their order, since rings and logs depend on what came before. */
export const replayFaults = async (world: World, { faults }: FaultRecording): Promise<Record<string, Timelines>> => {
  const played: Record<string, Timelines> = {};
  // The recorder had set the devices up on a running cluster.
  await untilVoting(world);
  for (const node of world.nodes) await node.run('systemctl restart corosync-qdevice');
  for (const [name, event] of Object.entries(EVENTS)) {
    // An event may begin at any moment between two heartbeats.
    await pause(world.arbiter.between(2, 10));
    played[name] = await replay(world, event, faults[name as EventName]);
  }
  return played;
};
