import { quoted } from '../shell-word.ts';
import { messageByReason } from './declaration.ts';

const notPrepared = (arbiter: string): string =>
  `The arbiter "${arbiter}" is not prepared: run "umpire prepare" first.`;

export const arbiterNotPrepared = messageByReason({
  'no-qnetd': notPrepared,
  'no-own-qnetd': (subject) =>
    `${notPrepared(subject)} Use --customer, because this customer has a qnetd of its own there.`,
  'new-host': (_subject, { qnetd }: { qnetd: string }) =>
    `The new host of the arbiter does not serve yet. Run "umpire prepare ${qnetd}" first.`,
  'foreign-database': (subject) =>
    `The NSS database of "${subject}" was not created by Umpire: run "umpire prepare" first.`,
  'nothing-to-check': (subject) => `The arbiter "${subject}" is not prepared. Run "umpire prepare" first.`,
  'nothing-to-rebuild': (subject) =>
    `The arbiter "${subject}" has no prepared qnetd: correct its entry, and run "umpire prepare".`,
});

/** The qnetd that was to be prepared. */
interface Wanted {
  readonly isShared: boolean;
  readonly port: number;
}

const waysAround = ({ isShared, port }: Wanted): string =>
  isShared
    ? 'Give each customer a qnetd of its own (--customer), and adopt their clusters with "umpire reconcile" and --option to=own.'
    : `Port ${port} is taken by a qnetd of another installation, such as one whose key file was lost. Delete the entries of this customer’s clusters, restart Umpire with a range in UMPIRE_QNETD_PORTS that this host does not use yet, and register them again.`;

export const arbiterInUse = messageByReason({
  'unknown-certificate': (subject) =>
    `qnetd on "${subject}" has clients, and a certificate that the records do not expect there. Preparing it would restart it. Run "umpire api POST restore", which makes the records follow the hosts.`,
  'stock-clusters': (_subject, params: Wanted & { clusters: readonly string[]; database: string }) =>
    `qnetd on this host has certified clusters with the stock tools (${params.clusters.toSorted().join(', ')}). None is connected now, but preparing it would lock them out when they return. ${waysAround(params)} If they no longer use it, delete their files cluster-NAME.crt in ${params.database} instead.`,
  connected: (_subject, params: Wanted & { clients: number }) =>
    `${params.clients} clients are connected to qnetd on this host, which does not use Umpire's certificates. Preparing it would lock them out. ${waysAround(params)}`,
});

const MAX_NAMED = 5;

const NEEDED_QNETDS = {
  instance: () => 'this qnetd',
  'this-host': () => 'qnetd on this host',
  'new-host': () => 'qnetd on the new host',
  arbiter: (name: string) => `qnetd on "${name}"`,
  standby: (name: string) => `qnetd on the standby "${name}"`,
};

export type NeededQnetd = keyof typeof NEEDED_QNETDS;

/** Clusters that may still ask a qnetd for its vote. */
interface Dependants {
  readonly clusterIds: readonly string[];
  readonly detail: { readonly qnetd: NeededQnetd; readonly clusters: readonly string[] };
}

const stillNeeded = (subject: string, { detail: { qnetd, clusters } }: Dependants): string => {
  const names = clusters.slice(0, MAX_NAMED);
  const more = clusters.length > MAX_NAMED ? ` and ${clusters.length - MAX_NAMED} more` : '';
  const commands = names.map((name) => `"umpire reconcile ${quoted(name)}"`).join(', ');
  return `These clusters still depend on ${NEEDED_QNETDS[qnetd](subject)}: ${names.join(', ')}${more}. Keep it running. Reconcile each when all its nodes are online: ${commands}.`;
};

export const instanceInUse = messageByReason({
  needed: stillNeeded,
  registered: (subject, { clusters }: { clusters: readonly string[] }) =>
    `This qnetd of "${subject}" still has clusters: ${clusters.slice(0, MAX_NAMED).join(', ')}${clusters.length > MAX_NAMED ? ' …' : ''}. First offboard and delete them, or move them.`,
  connected: (subject, { clients }: { clients: number }) =>
    `${clients} clients are still connected to this qnetd of "${subject}". "umpire restart-safe" lists their clusters.`,
});

export const standbyInUse = messageByReason({
  needed: stillNeeded,
  connected: (subject) =>
    `Clusters still get their vote from the standby "${subject}". Run "umpire reconcile" for each of them.`,
});

export const nameTaken = messageByReason({
  connected: (_subject, { name }: { name: string }) =>
    `A cluster named "${name}" is already connected to the arbiter. Names must differ in more than letter case.`,
  'at-target': (subject) =>
    `The target qnetd already has a cluster named "${subject}", possibly in another letter case. qnetd would merge the two. Rename or delete one of them.`,
  registered: (_subject, { name }: { name: string }) =>
    `A cluster named "${name}" (ignoring upper and lower case) already uses this arbiter, and qnetd would treat both as one cluster. Rename one, or use another arbiter.`,
});

export const describeGuestRouter = (guest: string): string =>
  `The way to the arbiter leads through ${guest}, a guest of this cluster. If that node fails, the others lose the vote, and may lose quorum. After a power cut, the guest waits for quorum, so the vote cannot help a node that starts alone.`;

export const describeGuestArbiter = (guest: string): string =>
  `The arbiter has the MAC address or UUID of ${guest}, a guest of this cluster, so it fails together with that node. Run "umpire move" with --to and an arbiter outside the cluster. If that guest is only an old copy of the arbiter, delete it or give it new MAC addresses and a new UUID.`;
