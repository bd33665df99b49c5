import { setTimeout as pause } from 'node:timers/promises';
import { printJournal } from '../model/print-journal.ts';
import type { World } from '../model/world.ts';
import { linesOf, type JournalLine } from './journal-lines.ts';

type Act = (world: World) => Promise<unknown>;

const on =
  (host: string, line: string): Act =>
  (world) =>
    world.host(host).run(line);

const onBoth =
  (act: 'cut' | 'plug' | 'powerOff'): Act =>
  ({ nodes }) =>
    Promise.all(nodes.map((node) => node[act]()));

/** What was done to the nodes of `test/fixtures/journals`, by the seconds of their common uptime. */
const ACTS: readonly (readonly [number, Act])[] = [
  [15_213.3, on('duo-1', 'systemctl restart corosync-qdevice')],
  [15_213.3, on('duo-2', 'systemctl restart corosync-qdevice')],
  [15_217, ({ network }) => network.setPort('duo-gw', 'cut')],
  [15_259.1, ({ network }) => network.setPort('duo-gw', 'up')],
  [15_278.9, onBoth('cut')],
  [15_327.5, onBoth('plug')],
  [15_353, on('arbiter', 'systemctl stop corosync-qnetd')],
  [15_369, on('arbiter', 'systemctl start corosync-qnetd')],
  [15_379.4, on('duo-2', 'systemctl stop corosync-qdevice')],
  [15_387.5, on('duo-2', 'systemctl start corosync-qdevice')],
  // This was a kill, which the model lacks. So was the first restart of corosync.
  [15_395.7, on('duo-2', 'systemctl restart corosync-qdevice')],
  [15_406.4, (world) => world.host('duo-2').powerOff()],
  [15_430, (world) => world.host('duo-2').powerOn()],
  [15_447.9, (world) => world.partition(['duo-1'], ['duo-2'])],
  [15_473.5, (world) => world.rejoin(['duo-1'], ['duo-2'])],
  [15_488.9, on('duo-2', 'systemctl poweroff')],
  [15_501, (world) => world.host('duo-2').powerOn()],
  [15_519.7, on('duo-2', 'systemctl restart corosync')],
  [15_534.9, on('duo-2', 'systemctl restart corosync')],
  [15_546.4, onBoth('powerOff')],
  [15_555, (world) => world.host('duo-2').powerOn()],
  [15_571, (world) => world.host('duo-1').powerOn()],
];

const BEGIN_SECONDS = 15_195;
const END_SECONDS = 15_590;

/** @returns the journal of each node, with the times of the recording */
export const replayJournals = async (world: World): Promise<Record<string, JournalLine[]>> => {
  const offsetSeconds = Date.now() / 1_000 - BEGIN_SECONDS;
  const untilSecond = (second: number): Promise<void> => pause((second + offsetSeconds) * 1_000 - Date.now());
  await Promise.all([
    ...ACTS.map(([second, act]) => untilSecond(second).then(() => act(world))),
    untilSecond(END_SECONDS),
  ]);
  return Object.fromEntries(
    world.nodes.map((node) => [node.name, linesOf(printJournal(node, node.boots[0]?.id ?? '', 0), offsetSeconds)]),
  );
};
