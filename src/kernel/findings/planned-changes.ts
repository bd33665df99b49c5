import { messageByReason } from './declaration.ts';

interface Nodes {
  readonly nodes: readonly string[];
}

interface Address {
  readonly address: string;
}

/** What a job is about to do, for the person who reads its plan. */
export const changePlanned = messageByReason({
  'update-records': (_subject, { records }: { records: readonly string[] }) =>
    `Update the records: ${records.join('; ')}.`,
  'issue-certificates': (_subject, { nodes }: Nodes) => `Issue a certificate for ${nodes.join(', ')}.`,
  'remove-nodes': (_subject, { nodes }: Nodes) => `Take ${nodes.join(', ')} out of corosync.conf.`,
  'configure-device': (_subject, { algorithm, address, port }: Address & { algorithm: string; port: number }) =>
    `Configure the device for ${algorithm} at ${address}, port ${port}.`,
  'start-devices': (_subject, { nodes }: Nodes) => `Start a new device on ${nodes.join(', ')}.`,
  'install-support': (_subject, { nodes }: Nodes) =>
    `Install the support files on ${nodes.join(', ')}, with which a node keeps its vote through upgrades and without DNS, and can run alone.`,
  'start-instances': (_subject, { instances, address }: Address & { instances: number }) =>
    `Start ${instances} ${instances === 1 ? 'qnetd' : 'qnetds'} at ${address}.`,
  'keep-address': 'The address stays, so the devices reconnect by themselves.',
  'write-address': (_subject, { clusters, address }: Address & { clusters: number }) =>
    `Write ${address} into corosync.conf of ${clusters} ${clusters === 1 ? 'cluster' : 'clusters'}.`,
  'refuse-old-host': 'Make the nodes refuse the certificates of the old host. Replace the CA before those expire.',
  'keep-old-host': (_subject, { address }: Address) =>
    `If ${address} runs, it keeps serving each cluster until that has left.`,
});

export type PlannedChange = Parameters<typeof changePlanned>[1];
