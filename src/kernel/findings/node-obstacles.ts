import { describeVersionExit, type Versions } from './changed-cluster.ts';
import { messageByReason, type Detail } from './declaration.ts';

export const notOnboarded = messageByReason({
  'nothing-to-report': (subject) => `"${subject}" is not onboarded, so there is no vote to report. Onboard it first.`,
  'nothing-to-move': (subject) => `"${subject}" is not onboarded, so there is nothing to move. Onboard it instead.`,
  'nothing-to-remove': (subject) => `"${subject}" is not onboarded, so there is no device to remove.`,
  'nothing-to-rotate': (subject) =>
    `"${subject}" has no certificates from Umpire. Run "umpire reconcile", which also adopts a device that another tool set up.`,
  'nothing-to-verify': 'This cluster has no device of ours yet: onboard it first.',
  'nothing-to-check': (subject) => `"${subject}" is not onboarded. Onboard it first.`,
});

/** In a vote state: corosync has exited over its file, or `reason` is the code of what its tool reported. */
type Stopped =
  | { readonly reason: 'config_outdated'; readonly detail: Versions & { readonly command: string } }
  | { readonly reason: string; readonly hasDevice: boolean; readonly obstacle?: string };

export const corosyncDown = (subject: string, params: Stopped | { readonly reason?: never } = {}): string => {
  if ('detail' in params)
    return `${describeVersionExit(subject, params.detail)} Run "${params.detail.command}", which gives the node the current file and starts corosync.`;
  if ('obstacle' in params && params.obstacle === 'package_manager_running')
    return `Neither corosync nor corosync-qdevice answers on ${subject}. Wait until apt or dpkg has ended there.`;
  return 'hasDevice' in params
    ? `Neither corosync nor corosync-qdevice answers on ${subject}. Run "systemctl start corosync${params.hasDevice ? ' corosync-qdevice' : ''}" there. If the node has left the cluster, run "umpire reconcile" instead.`
    : `corosync does not run on ${subject}. Start it, and wait until all nodes are online.`;
};

export const membershipNotTested = messageByReason({
  'not-listed': (subject) =>
    `${subject} could not show that it is in one cluster with the other nodes, because corosync did not list them as members. Check "corosync-cmapctl runtime.members." on each node.`,
  'cannot-run': (subject, { detail }: Detail) =>
    `${subject} cannot test whether it is in one cluster with the other nodes (${detail}). It needs the package perl-base, and root must be allowed to open raw sockets.`,
});

export const DEVICE_NOT_IN_FILE =
  'corosync.conf has been replaced by a file without the device that corosync runs. Do not reload or restart corosync: the vote would be lost.';

const MOST_KEYS = 8;

const listOfKeys = (keys: readonly string[]): string =>
  [...keys.slice(0, MOST_KEYS), ...(keys.length > MOST_KEYS ? ['more'] : [])].join(', ');

/** For a file into which Umpire does not write the device back. */
export const describeDifferences = (keys: readonly string[]): string => {
  const advice =
    keys.length > 0
      ? `It also differs from what runs in: ${listOfKeys(keys)}. corosync-cmapctl shows the running values. Write them into the file`
      : 'The copies of the file also differ in comments or layout. Make them the same';
  return `${DEVICE_NOT_IN_FILE} ${advice}, then reconcile the cluster.`;
};

export const configNotRunning = messageByReason({
  device: `${DEVICE_NOT_IN_FILE} Reconcile the cluster first, with no other change.`,
  replaced: (_subject, { differences }: { differences: readonly string[] }) => describeDifferences(differences),
  edited: (_subject, { differences }: { differences: readonly string[] }) =>
    `corosync.conf differs from what corosync runs in: ${listOfKeys(differences)}. The job reloads the file, so it would apply that too. Write the running values, which corosync-cmapctl shows, back into the file. If the edit is wanted, apply it first with "corosync-cfgtool -R".`,
  version: (_subject, { running, configured }: { running: string; configured: string }) =>
    `corosync runs version ${running} of its configuration, but the file has version ${configured}: reload or repair it first.`,
  name: 'corosync still runs under another cluster name than the file has, and a device would use that name. Restart corosync on one node at a time.',
  address:
    'corosync runs with a node address that is no longer in the file. Undo that edit, or apply it first: a reload removes a node, but a new address needs a restart of corosync.',
});

export const configUnreadable = messageByReason({
  empty: 'corosync.conf is empty. Restore the file.',
  'file-or-version': (subject) =>
    `corosync.conf on ${subject}, or the version that corosync runs there, cannot be read. Restore the file, and reload or restart corosync.`,
  file: (subject, { path }: { path: string }) => `${path} on ${subject} cannot be read.`,
});

export const foreignDatabase = messageByReason({
  'not-created': (subject, { path }: { path: string }) =>
    `${path} on ${subject} was not created by Umpire. Run "umpire reconcile" to replace it.`,
  'link-changed': (subject, { path, found, isOfNode }: { path: string; found: string; isOfNode: boolean }) =>
    `${path} on ${subject} no longer points to Umpire's database (found: ${found}). ${isOfNode ? 'Run "umpire reconcile"' : 'Restore the link'}.`,
});
