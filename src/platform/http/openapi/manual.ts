/* The text of `/docs` that belongs to no single route. */

export const INTRODUCTION = `Umpire runs the external votes (QDevice) of many Corosync clusters.

### Your first cluster

\`umpire onboard\` does all of this in one step. Download the command from [/cli](/cli).

1. Once: \`credentials.create\`, and add its public key to \`authorized_keys\` on the arbiter. Then \`arbiters.create\` with the host's fingerprint.
2. \`onboardings.create\` with the customer's name, and either the address of one node or an invitation. Each customer gets an SSH key of its own.
3. Do what its \`stage\` asks for, and call \`onboardings.continue\`, until the stage is \`plan\`.
4. \`onboardings.approve\`. When the stage is \`done\`, \`votes.get\` says \`ok\`.

### Conventions

| | |
|---|---|
| Tokens | Send \`Authorization: Bearer …\`. The scope \`admin\` includes all others, and \`operate\` includes \`read\`. |
| Errors | RFC 9457, with a stable \`code\`, a \`remedy\`, and \`findings\` if there are several reasons. |
| Lists | \`{items, nextCursor}\`. Pass \`cursor\` for the next page. |
| Retries | Send an \`Idempotency-Key\` with each POST. After a 429 or 503, wait for \`Retry-After\` seconds. |
| Repeats | Creating the same customer, SSH credential, webhook, mail recipient, schedule, arbiter or maintenance window again answers 200 with the first. With other settings it answers 409 \`already_exists\`, with the \`id\` and the \`fields\` that differ. |
| Changes | PATCH and DELETE need \`If-Match\` with the \`version\` that you read. |
| Times | ISO 8601 with a zone. Answers use UTC. |
| Values | In answers, \`x-extensible-enum\` lists the known values of a set that grows, so expect others. An \`enum\` is complete. |
| Compatibility | Later versions add routes, fields and values. If one breaks a program, the changelog has the upgrade step. Unknown fields in a request are refused. |`;

/** In the order of reading. */
export const NOUNS: Readonly<Record<string, string>> = {
  clusters: 'The Corosync clusters of your customers, and their nodes.',
  rebootLocks: 'The right to upgrade and reboot one node of a cluster, which Umpire drains for that.',
  onboardings: 'The way of a cluster from an address or an invitation to its vote.',
  votes: 'Whether a cluster has its external vote, and whether it would keep its quorum after the next failure.',
  guests: 'Whether the guests of a Proxmox VE cluster would restart after the failure of a node.',
  jobs: 'The work on hosts. Each job has a plan, named steps and an undo.',
  alerts: 'Problems that have lasted long enough to tell somebody.',
  clusterEvents: 'What happened to each cluster: losses of quorum, absent nodes, and absences of the vote.',
  incidents: 'The alerts that have one cause, with their diagnosis. People are told of these.',
  history: 'The events and the incidents as one list, as people read them.',
  fleet: 'All clusters at a glance.',
  search: 'Find things by their name, address or reference.',
  events: 'One stream of everything that changes.',
  customers: 'The owners of clusters.',
  arbiters: 'The hosts that run corosync-qnetd and cast the votes.',
  jumpHosts: 'The SSH servers through which Umpire reaches hosts in other networks.',
  credentials: 'The SSH users and keys with which Umpire logs in to hosts.',
  waitingClusters: 'The clusters that have connected with a reusable invitation, and wait for approval.',
  invitations: 'The commands with which nodes behind a router set up their tunnels.',
  tunnels: 'The connections that such nodes keep to Umpire.',
  tunnelKeys: 'The keys by which those nodes recognise Umpire, and their replacement.',
  tunnelAddress: 'The address at which those nodes reach Umpire, and their move to a new one.',
  hostKeys: 'The SSH keys by which Umpire recognises hosts.',
  restrictions: 'Nodes that run only what a person has signed: their signers, permits and access windows.',
  campaigns: 'The same job for many clusters, in waves.',
  approvals: 'Jobs that wait for a second person.',
  maintenanceWindows: 'Times of planned work.',
  conformance: 'Whether hosts are configured as they must be.',
  certificates: 'The TLS certificates of nodes and arbiters.',
  authorities: 'The CAs that sign them.',
  renewals: 'Which certificates are replaced next, and why.',
  renewalPolicies: 'How long certificates last.',
  rotationSchedules: 'At which hours certificates may be replaced.',
  alertRules: 'Which problems raise an alert, and how soon.',
  webhooks: 'Notices sent by HTTP.',
  mailRecipients: 'Notices sent by e-mail.',
  reports: 'Signed reports for customers and auditors.',
  reportSchedules: 'Reports that are made regularly.',
  audit: 'The log of who did what, and the proofs that it is unchanged.',
  me: 'Who you are, and how to sign in.',
  tokens: 'Access for people and programs.',
  refusedSubjects: 'Users of your identity provider who are blocked here.',
  freeze: 'The emergency stop for all jobs.',
  standby: 'The second server, which can take over from the one that runs Umpire.',
  backups: 'The regular backups of the database.',
  restore: 'Catching up with the hosts after a backup was restored.',
  sealing: 'The keys that encrypt stored secrets.',
  service: 'Health, metrics and the command line.',
};
