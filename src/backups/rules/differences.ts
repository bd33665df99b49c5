import { error, info, warning, type CalledSubject, type Finding } from '../../kernel/finding.ts';
import { quoted } from '../../kernel/shell-word.ts';
import { isNetworkFailure } from '../../diagnosis/rules/access.ts';

const COMPARE_AGAIN = '"umpire api POST restore"';

/** Something that the records now have as the hosts have it. */
export const adopted = (subject: string, what: string): Finding => info('restore_adopted', subject, { detail: what });

/** The same, but too detailed for a summary. `routine`: nobody needs to hear of it there. */
export const adoptedDetail = (topic: 'certificates' | 'routine', subject: string, what: string): Finding =>
  info('restore_adopted', subject, { detail: what, topic });

/** Something that the service cannot adopt by itself. */
export const differs = (subject: string, what: string): Finding => error('restore_differs', subject, { detail: what });

export const notCompared = (subject: string, cause: Finding | undefined): Finding =>
  error('restore_not_compared', subject, { cause: cause?.code ?? '', detail: cause?.message });

export const nodeNotCompared = (node: CalledSubject, cause: Finding | undefined): Finding =>
  error('restore_not_compared', node, { cause: cause?.code ?? '', detail: cause?.message, node: node.called });

/** Whether its advice works only once jobs are allowed again. */
const needsJobs = ({ code, message }: Finding): boolean =>
  code === 'ca_key_missing' || message.includes('"umpire unfreeze"');

/** Several customers may have a cluster of the same name, at the same addresses. @param fullName `customer/cluster` */
export const aboutCluster = (fullName: string, finding: Finding): Finding => ({
  ...finding,
  message: `${fullName}: ${finding.message}`,
});

const rebuilding = (name: string, voteAddress: string): string =>
  `Make sure that the old host is off for good, and that ${voteAddress} leads to the new one. After "umpire unfreeze", run "umpire rebuild ${quoted(name)} --old-host-is-off", as root if it is this server.`;

export const lostHost = (name: string, voteAddress: string): Finding =>
  error('restore_host_lost', name, {
    detail: `The host of "${name}" is not the one in the backup, and no node is seen to get its vote there. ${rebuilding(name, voteAddress)}`,
  });

/** How many nodes of an arbiter's clusters could be read, and how many of them are connected to its vote address. */
export interface Connections {
  readonly voteAddress: string;
  readonly read: number;
  readonly connected: number;
}

const connectionsText = ({ voteAddress, read, connected }: Connections): string =>
  read === 0
    ? 'No node could be read, so it is unknown whether they get the vote.'
    : `Nodes connected to ${voteAddress}: ${connected} of the ${read} that could be read.`;

/** Umpire was restored on another server than its arbiter's, and some nodes are connected to a qnetd. @param ifRebuilt the advice of `unknownHost` */
export const otherServer = (name: string, nodes: Connections, ifRebuilt: Finding): Finding =>
  differs(
    name,
    `"${name}" was another server than this one. ${connectionsText(nodes)} ${rebuilding(name, nodes.voteAddress)} Only if this server already gives the votes, do this instead: ${ifRebuilt.message}`,
  );

/** The address on record leads to the standby, where a rebuild is refused. @param standby `serves` is null if it could not be read */
export const standbyInPlace = (
  arbiter: { name: string; address: string },
  standby: { name: string; serves: boolean | null },
  nodes: Connections,
): Finding => {
  const { name, address } = arbiter;
  const state = standby.serves ? 'whose qnetds are started' : 'whose qnetds are not started';
  const seen = `The address of "${name}", ${address}, leads to its standby "${standby.name}", ${standby.serves === null ? 'which could not be read' : state}.`;
  const prepare = `Make sure that the old host is off for good, and that ${nodes.voteAddress} leads to the standby.`;
  // The next comparison records a standby that serves as promoted.
  const next = standby.serves
    ? `Then run ${COMPARE_AGAIN}.`
    : `After "umpire unfreeze", run "umpire promote ${quoted(name)} --old-host-is-off".`;
  return differs(name, `${seen} ${connectionsText(nodes)} ${prepare} ${next}`);
};

/** The arbiter was rebuilt on a host whose key nobody has confirmed to this database. @param key null if the host does not answer */
export const unknownHost = (
  arbiter: { id: string; name: string; address: string; voteAddress: string | null },
  address: string,
  key: string | null,
): Finding => {
  const { id, name } = arbiter;
  if (key === null)
    return differs(
      name,
      `The clusters of "${name}" now use ${address}, which does not answer on SSH. Make it reachable, or send PATCH arbiters/${id} its address, voteAddress and hostKeyFingerprint. Then run ${COMPARE_AGAIN}.`,
    );
  const vote = arbiter.voteAddress === null || address === arbiter.address ? '' : ' voteAddress:=null';
  const confirm = `umpire api PATCH arbiters/${id} address=${quoted(address)}${vote} hostKeyFingerprint=${key}`;
  return differs(
    name,
    `Since the backup, "${name}" has got another host, at ${address}. Check on its console that ssh-keygen -lf lists the host key ${key}. Then run "${confirm}" and ${COMPARE_AGAIN}. This changes no host.`,
  );
};

/** It is not adopted, because only nodes name the address, and all other customers would be given it. */
export const otherVoteAddress = ({ id, name }: { id: string; name: string }, address: string): Finding =>
  differs(
    name,
    `Nodes now reach "${name}" at ${address}. If that is its new vote address, run "umpire vote-address ${id} ${quoted(address)}" and ${COMPARE_AGAIN}. This changes no host.`,
  );

/** The vote address does not tell where a rebuilt arbiter answers on SSH. */
export const unknownSshAddress = ({ id, name, address }: { id: string; name: string; address: string }): Finding =>
  differs(
    name,
    `Nodes get their vote from "${name}", but its host at ${address} does not answer or runs no qnetd. If it is still that host, make it reachable and compare again. If it was rebuilt since the backup, run "umpire api PATCH arbiters/${id} address=NEW_ADDRESS" with the SSH address of the new host, and ${COMPARE_AGAIN}.`,
  );

export const leftBehind = (cluster: { id: string; name: string }, address: string): Finding =>
  differs(
    cluster.name,
    `It still depends on ${address}, the old host of its arbiter, so qnetd is left running there. After "umpire unfreeze", run "umpire reconcile ${cluster.id}".`,
  );

export const jobFromBackup = (kind: string, jobId: string): Finding =>
  warning('job_from_backup', jobId, { jobId, kind });

export const campaignFromBackup = (campaignId: string): Finding =>
  warning('campaign_from_backup', campaignId, { campaignId });

/** A longer list would not be read. */
const MAX_LISTED = 2_000;

export const listed = (findings: readonly Finding[]): readonly Finding[] =>
  findings.length <= MAX_LISTED
    ? findings
    : [
        ...findings.slice(0, MAX_LISTED - 1),
        warning('restore_list_cut', 'service', { more: findings.length - MAX_LISTED + 1 }),
      ];

/** What a person reads before they allow jobs again. */
export interface Summary {
  readonly paragraphs: readonly string[];
  /** What they have to act on. */
  readonly findings: readonly Finding[];
  readonly recommendation: string;
}

const listOf = (heading: string, items: readonly string[]): string[] =>
  items.length === 0 ? [] : [[heading, ...new Set(items)].join('\n  ')];

const inPlainWords = ({ subject, message, params }: Finding): string[] => {
  if (params['topic'] === 'routine') return [];
  if (params['topic'] === 'certificates') return ['Certificates were renewed or revoked.'];
  return [message.includes(subject) ? message : `${subject}: ${message}`];
};

/** Every job reads its hosts first, so a node that is away is no reason to wait. */
const isAbsentNode = ({ code, params }: Finding): boolean =>
  code === 'restore_not_compared' && 'node' in params && isNetworkFailure(String(params['cause']));

const recommend = (errors: readonly Finding[]): string => {
  if (errors.length === 0) return 'Recommended answer: yes.';
  return errors.some(needsJobs)
    ? 'Recommended answer: yes. Then do what is listed above.'
    : 'Recommended answer: no. First do what is listed above; the votes continue meanwhile.';
};

export const summarize = (all: readonly Finding[]): Summary => {
  const changes = all.filter(({ code }) => code === 'restore_adopted').flatMap(inPlainWords);
  const unknown = all.filter(({ code }) => code === 'restore_cannot_know');
  const absent = all.filter(isAbsentNode);
  const findings = all.filter((one) => one.severity !== 'info' && !unknown.includes(one) && !absent.includes(one));
  const hosts = absent.length > 0 ? 'the hosts that answered' : 'the hosts';
  const paragraphs = [
    ...(changes.length + findings.length === 0 ? [`Nothing differs between the backup and ${hosts}.`] : []),
    ...listOf('This has changed since the backup, and Umpire has recorded it:', changes),
    ...listOf(
      'These nodes did not answer. You need not wait for them; "umpire status" says what to do:',
      absent.map(({ params }) => String(params['node'])),
    ),
    ...unknown.map(({ message }) => message),
  ];
  return { paragraphs, findings, recommendation: recommend(findings.filter(({ severity }) => severity === 'error')) };
};
