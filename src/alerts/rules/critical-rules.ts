/** The rules that are worth waking someone up for, most urgent first. */
export const CRITICAL_RULES = [
  {
    name: 'split_brain',
    title: 'Split brain',
    resolveAfterSeconds: 60,
    why: 'Two parts of the cluster are quorate without seeing each other, so both may run the same guests and write to the same storage. A second reading has confirmed it.',
    remedy:
      'Power off the nodes that the finding names, now. Repair the network between the nodes before you start them again.',
    cause: 'split_brain',
    meaning: 'runs_twice',
    traits: ['aboutQuorum'],
  },
  {
    name: 'split_brain_unchecked',
    title: 'Check the guests after a split brain',
    why: 'A guest that was started on both sides goes on running twice when the nodes have joined again. So this alert opens with a split brain, and only a person ends it.',
    remedy:
      'Look on each node for guests that run twice, stop one copy, and check its disks. Then run "umpire resolve" for the cluster.',
    cause: 'split_brain_unchecked',
    meaning: 'ran_twice',
    traits: ['endedByPerson'],
  },
  {
    name: 'two_qnetds',
    title: 'Nodes use two qnetds',
    resolveAfterSeconds: 60,
    why: 'Each qnetd would give its vote to its own nodes, so a cut between the nodes causes a split brain. A second reading has confirmed it.',
    remedy:
      'Run the umpire command in the finding. If that has to wait, stop the quorum device on the nodes that it names.',
    cause: 'two_qnetds',
    meaning: 'may_run_twice',
    traits: ['aboutQuorum'],
  },
  {
    name: 'vote_lost',
    title: 'Quorum lost',
    resolveAfterSeconds: 60,
    quietInMaintenance: true,
    why: 'No partition is quorate, so the cluster has stopped. Fresh reports from the nodes prove it, so this alert waits only while a node may still get the vote or must be read again, as after a boot or when a silent site has returned.',
    remedy:
      'Bring back whatever is quickest: a node or the arbiter. Only if all other nodes are switched off and stay off, run "umpire-alone" on the last one.',
    cause: 'too_few_votes',
    meaning: 'stopped',
    traits: ['aboutQuorum', 'aboutStop'],
  },
  {
    name: 'vote_absent',
    title: 'Arbiter’s vote is missing',
    resolveAfterSeconds: 60,
    quietInMaintenance: true,
    why: 'The cluster keeps running, but without the external vote the next failure may stop it.',
    remedy:
      'Check that qnetd is running and that the nodes can reach it. If a node is down too, restart nothing in the cluster.',
    cause: 'reason_unknown',
    meaning: 'vote_missing',
    traits: ['excusable'],
  },
  {
    name: 'imposter',
    title: 'Unknown client at the arbiter',
    about: ['cluster', 'instance'],
    resolveAfterSeconds: 300,
    why: 'A client that is not a registered node, or has no certificate, can take the vote away from the cluster.',
    remedy: 'Find out first who uses the client’s address. Keep TLS required on the arbiter.',
    cause: 'unknown_client',
    meaning: 'no_effect_yet',
  },
  {
    name: 'certificate_expired',
    title: 'Certificate expired',
    about: ['cluster', 'arbiter'],
    why: 'qnetd checks certificates only when a client connects. The vote stays until the next reconnect and is lost then.',
    remedy:
      'Replace the certificate with "umpire rotate" while the client is still connected. Restart neither qnetd nor qdevice before that.',
    cause: 'certificate_refused',
    meaning: 'lost_at_reconnect',
    traits: ['ownCause'],
  },
] as const;
