import { info, warning, type Finding } from '../../../kernel/finding.ts';
import type { SeenNode } from '../../rules/gates/situation.ts';
import { nameOf } from './membership.ts';
import type { DeviceWork, ReconcilingSituation } from './situation.ts';

/** What a reconcile job is about to do, for the person who reads its plan. */
export const summaryOf = (
  { cluster, arbiter, dead }: ReconcilingSituation,
  { device, edit, certify, start }: DeviceWork,
  records: readonly string[],
): Finding[] => {
  const on = (nodes: readonly SeenNode[]): string => nodes.map(({ address }) => address).join(', ');
  const tasks: readonly (readonly [isNeeded: boolean, sentence: string])[] = [
    [records.length > 0, `Update the records: ${records.join('; ')}.`],
    [certify.length > 0, `Issue a certificate for ${on(certify)}.`],
    [dead.length > 0, `Take ${dead.map(nameOf).join(', ')} out of corosync.conf.`],
    [edit !== null, `Configure the device for ${device.algorithm} at ${arbiter.address}, port ${arbiter.port}.`],
    [start.length > 0, `Start a new device on ${on(start)}.`],
  ];
  return tasks.flatMap(([isNeeded, sentence]) => (isNeeded ? info('change_planned', cluster.name, sentence) : []));
};

export const nothingToDo = (cluster: string): Finding => info('nothing_to_do', cluster);

export const nodeLeft = (address: string): Finding => {
  return warning('node_left', address);
};

/** ffsplit votes for half of the listed nodes, but not for a third of them. */
export const awaitsReplacement = (survivor: string): Finding => {
  return warning('awaiting_replacement', survivor);
};
