import { nameOf, type ReconcilingSituation } from './membership.ts';
import type { SeenNode } from '../../../rules/gates/situation.ts';
import type { DeviceWork } from '../../../steps/device/rules/device-work.ts';
import { info, warning, type Finding } from '../../../../kernel/finding.ts';
import type { PlannedChange } from '../../../../kernel/findings/planned-changes.ts';

/** What a reconcile job is about to do, for the person who reads its plan. */
export const summaryOf = (
  { cluster, arbiter, dead }: ReconcilingSituation,
  { device, edit, certify, start }: DeviceWork,
  records: readonly string[],
): Finding[] => {
  const addressesOf = (nodes: readonly SeenNode[]): string[] => nodes.map(({ address }) => address);
  const { address, port } = arbiter;
  const tasks: readonly (readonly [isNeeded: boolean, change: PlannedChange])[] = [
    [records.length > 0, { reason: 'update-records', records }],
    [certify.length > 0, { reason: 'issue-certificates', nodes: addressesOf(certify) }],
    [dead.length > 0, { reason: 'remove-nodes', nodes: dead.map(nameOf) }],
    [edit !== null, { reason: 'configure-device', algorithm: device.algorithm, address, port }],
    [start.length > 0, { reason: 'start-devices', nodes: addressesOf(start) }],
  ];
  return tasks.flatMap(([isNeeded, change]) => (isNeeded ? info('change_planned', cluster.name, change) : []));
};

export const supportPlanned = (cluster: string, nodes: readonly SeenNode[]): Finding[] =>
  nodes.length === 0
    ? []
    : [
        info('change_planned', cluster, { reason: 'install-support', nodes: nodes.map(({ address }) => address) }),
        info('nodes_wait_at_boot', 'nodes'),
      ];

export const nothingToDo = (cluster: string): Finding => info('nothing_to_do', cluster);

/** ffsplit votes for half of the listed nodes, but not for a third of them. */
export const awaitsReplacement = (survivor: string): Finding => warning('awaiting_replacement', survivor);
