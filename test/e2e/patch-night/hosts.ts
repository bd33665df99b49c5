import { expect } from 'vitest';
import { configPathOf, startCommandOf } from '../../lab/guests.ts';
import { guestsOn, startHa } from '../../lab/ha.ts';
import type { LabHost } from '../../lab/host.ts';
import { SampleRecord } from '../../lab/record.ts';
import { STRICTNESS } from '../world.ts';

export type Pair = readonly [LabHost, LabHost];

export const PATIENCE = { timeout: 240_000, interval: 1_000 };

/** VM 100 and 101 are under HA, and VM 102 and 103 outside it. */
export const AT_HOME = [
  ['vm:100', 'vm:102'],
  ['vm:101', 'vm:103'],
];

export const startGuests = async (nodes: Pair): Promise<void> => {
  await startHa(nodes);
  for (const [index, node] of nodes.entries()) {
    const guest = `vm:${102 + index}`;
    await node.writeFile(configPathOf(guest, node.name), 'memory: 512\nonboot: 1\n');
    await node.run(startCommandOf(guest));
  }
};

export const placementOn = (nodes: readonly LabHost[]): Promise<string[][]> => Promise.all(nodes.map(guestsOn));

/** What HA says of each node of the cluster, such as `online` or `maintenance`. */
export const modesOn = async (node: LabHost): Promise<Record<string, string>> =>
  JSON.parse(await node.readFile('/etc/pve/ha/manager_status')).node_status;

export const bootIdOf = (node: LabHost): Promise<string> => node.readFile('/proc/sys/kernel/random/boot_id');

export const markOn = async (node: LabHost): Promise<string> =>
  (await node.run('[ ! -e /run/umpire/reboot-lock ] || cat /run/umpire/reboot-lock')).stdout;

export const expectRebooted = async (nodes: readonly LabHost[], bootIds: readonly string[]): Promise<void> => {
  for (const node of nodes) expect(bootIds, node.name).not.toContain(await bootIdOf(node));
};

/** Fails unless the node was watched closely between these times, and had quorum in every sample. */
const expectQuorate = (
  record: SampleRecord,
  node: LabHost,
  from: number,
  to: number,
  strictness = STRICTNESS,
): void => {
  const { name, cluster = '' } = node;
  new SampleRecord([{ node: name, cluster, samples: record.samples(name) }], from, to).assertNeverInquorate(strictness);
};

/** After a power cut, corosync on the other node answers nobody while it forms its new membership. */
const NEW_MEMBERSHIP = { withinMs: 20_000, strictness: { maxGapMs: 10_000, minPerSecond: 4 } };

/** @param record begins with the power cut */
export const expectSurvived = (record: SampleRecord, survivor: LabHost): void => {
  const formedAt = record.start + NEW_MEMBERSHIP.withinMs;
  expectQuorate(record, survivor, record.start, formedAt, NEW_MEMBERSHIP.strictness);
  expectQuorate(record, survivor, formedAt, record.end);
};

/** For the command of `umpire patch`, just before it reboots a node. */
export const NOTE_REBOOT = 'echo "$UMPIRE_NODE $(date +%s%3N)"';

/**
 * Each node was rebooted once, and had quorum in every sample except between its own reboot and that of the other.
 * @param notes what `NOTE_REBOOT` has printed
 */
export const expectOneAfterTheOther = (record: SampleRecord, nodes: Pair, notes: string): void => {
  const timeOf = ({ name }: LabHost): number => {
    const own = notes.split('\n').filter((line) => line.startsWith(`${name} `));
    expect(own, `the reboots of ${name}`).toHaveLength(1);
    return Number(own[0]?.split(' ')[1]);
  };
  const [first, second] = nodes.toSorted((a, b) => timeOf(a) - timeOf(b)) as unknown as Pair;
  expectQuorate(record, first, record.start, timeOf(first));
  expectQuorate(record, second, record.start, timeOf(second));
  expectQuorate(record, first, timeOf(second), record.end);
};
