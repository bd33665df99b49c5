import { command, commandInParams, inviteNode } from './actions.ts';
import { sharing, quoteScript, fromScript, type Declarations } from './declaration.ts';

/** `has-vote` has no cluster if the caller may not know whose it is. */
type OtherCluster =
  | { reason: 'same-host-key'; clusterId: string }
  | { reason: 'registered'; clusterId: string; detail: { clusterName: string; customerName: string } }
  | { reason: 'has-vote'; clusterId?: string; detail?: { clusterName: string; customerName: string } };

export type Undiscovered =
  | { reason: 'no-config' | 'not-listed' }
  | { reason: 'node-count'; listed: number; max: number }
  | { reason: 'no-address'; nodeId: number };

/** The way to name a node, for each request that looks for nodes. */
const HOW_TO_NAME = {
  onboard: 'give `umpire onboard` the addresses of all nodes',
  reconcile: 'repeat the request with it in "addresses", or with --address',
};

export interface Unvouched {
  readonly nodeId: number;
  readonly reason: 'not-running' | 'no-host-key' | 'not-reached';
  /** The address of the node that was asked. */
  readonly member: string;
  readonly request: keyof typeof HOW_TO_NAME;
}

export const RECORDS = {
  cluster_not_discovered: {
    message: (subject: string, obstacle: Undiscovered) => {
      switch (obstacle.reason) {
        case 'no-config':
          return `${subject} has no readable /etc/corosync/corosync.conf. Give the address of a cluster node.`;
        case 'node-count':
          return `${subject} is not in a cluster of 2 to ${obstacle.max} nodes: its corosync.conf lists ${obstacle.listed}.`;
        case 'not-listed':
          return `${subject} is not in the nodelist of its own corosync.conf. Give the address of another node.`;
        case 'no-address':
          return `${subject} knows no usable address of node ${obstacle.nodeId}. Name its SSH address yourself: ${HOW_TO_NAME.onboard}.`;
      }
    },
    remedy: 'Give the address of another node, or register the cluster with its name, its kind and all its nodes.',
  },
  stranger_at_address: {
    message: (
      subject: string,
      { reason, node, member }: { reason: 'other-key' | 'clone'; nodeId: number; node: string; member: string },
    ) =>
      reason === 'other-key'
        ? `The host that Umpire reaches at ${subject} is not ${node}: it has another SSH host key than ${member} sees at that node's ring address. Umpire did not log in to it.`
        : `The host that Umpire reaches at ${subject} has the SSH host key of ${node}, but is not in one running cluster with ${member}. It is probably a clone. Umpire changed nothing on it.`,
    remedy:
      "From Umpire, this address of the cluster leads to another host. Leave that host alone, and if you have added Umpire's key to it by hand, remove it. If the node was not found at another address, name its SSH address yourself.",
  },
  node_not_vouched: {
    message: (subject: string, { reason, member, request }: Unvouched) => {
      const why = {
        'not-running': `${member} does not have it as a running member now`,
        'no-host-key': `${member} gets no SSH host key from its ring addresses`,
        'not-reached': 'the addresses that its cluster knows lead Umpire to other hosts, or nowhere',
      }[reason];
      return `Umpire cannot tell which host is ${subject}, because ${why}. Name the SSH address of that node yourself: ${HOW_TO_NAME[request]}.`;
    },
    remedy:
      "Name the node's SSH address yourself: give `umpire onboard` the addresses of all nodes, or use `--address` with `umpire reconcile`.",
    see: ['explanation/safety.md#the-right-hosts'],
  },
  node_not_called_in: {
    message: (subject: string, _params: { nodeId: number }) =>
      `Umpire knows no tunnel of ${subject}. A tunnel leads to one node, so each needs its own.`,
    remedy:
      'Run an invitation command on that node too. For a registered cluster, `umpire invite --cluster NAME` prints one. If it has a tunnel already, name that tunnel as its route.',
    action: inviteNode,
  },
  not_a_member: {
    message: (subject: string, params: { cluster: string; member: string; invited?: readonly string[] }) =>
      params.invited
        ? `The hosts that have connected (${params.invited.join(', ')}) are not nodes of one cluster. An invitation command was probably run on the wrong host. Delete its tunnel with \`umpire tunnels delete NAME\`.`
        : `${subject} is not a node of the cluster "${params.cluster}" that runs on ${params.member}. It may belong to another customer. Correct the address.`,
    remedy:
      'Correct the address, or delete the tunnel of the wrong host. It runs in another cluster, even if its files are the same.',
  },
  node_not_reached: {
    message: (subject: string, { nodeId }: { nodeId: number }) =>
      `Node ${nodeId} answers at none of the addresses that its cluster knows. If ${subject} is not its SSH address, give the right one.`,
    remedy: 'Start the node, or correct its address. Then confirm its host key.',
  },
  credential_not_named: {
    message: (subject: string, { reason }: { reason: 'several' | 'none' }) =>
      reason === 'several'
        ? `${subject}: several SSH credentials fit. Name one.`
        : `${subject}: this customer has no SSH credential, and none is shared. Get one with credentials.defaultFor, and add its key to the nodes.`,
    remedy: 'No credential fits, or several do. Name one with `--credential`.',
  },
  ...sharing(
    { remedy: 'Delete the duplicate. If it is none, give the host its own SSH host key, or rename the customer.' },
    {
      node_in_two_clusters: {
        message: (subject: string, other: OtherCluster | { reason: 'clone' }) => {
          if (other.reason === 'clone')
            return `${subject} has the same SSH host key as a node of another cluster, so it is probably a clone. Give it a host key of its own.`;
          if (other.reason === 'same-host-key')
            return `${subject} has the same SSH host key as a node of cluster ${other.clusterId}. If it is the same machine, keep only one entry. If it is a clone, give it a host key of its own.`;
          if (other.reason === 'registered')
            return `${subject} is a node of ${other.detail.clusterName}, which belongs to "${other.detail.customerName}".`;
          const whose = other.detail ? `${other.detail.clusterName} (${other.detail.customerName})` : 'another cluster';
          return `${subject} is a node of ${whose}, which already has its vote. Leave that host as it is. If it is listed here by mistake, correct or delete this record. If it has really moved, off-board or reconcile the other cluster first.`;
        },
      },
      customer_name_repeated: {
        message: (_subject: string, _params: { customerId: string }) =>
          'Another customer has the same name. If they are the same customer, delete one entry. Otherwise rename one.',
      },
    },
  ),
  ...sharing(
    { remedy: 'Give the cluster 1 to 32 nodes, each with its own address, port or route.' },
    {
      address_taken: {
        refusal: ({ address, sshPort }: { address: string; sshPort: number }) =>
          `Another node of this cluster already has the address ${address} and port ${sshPort}.`,
      },
      node_count_out_of_range: {
        refusal: (count: { reason: 'too-many'; max: number } | { reason: 'last-node' }) =>
          count.reason === 'too-many'
            ? `A cluster has at most ${count.max} nodes.`
            : 'This is the last node of its cluster. Delete or forget the cluster instead.',
      },
    },
  ),
  clusters_use_old_address: {
    message: (_subject: string, { address }: { clusterIds: readonly string[]; address: string }) =>
      `Onboarded clusters still connect to ${address}. Run "umpire reconcile" for each, or a move campaign for all, which rewrites "host:" in corosync.conf. Keep the old address reachable until then.`,
    remedy: 'Run `umpire reconcile` for each cluster of this arbiter, or `umpire campaign move` for all.',
  },
  jump_host_in_use: {
    refusal: ({ name, address }: { name: string; address: string }) =>
      `${address} is still reached through the jump host "${name}".`,
    remedy: 'Give its hosts another route first, or remove them.',
  },
  jump_host_name_taken: {
    refusal: ({ name }: { name: string }) => `A jump host of the same owner is already named "${name}".`,
    remedy: 'Choose another name for the jump host.',
  },
  credential_in_use: {
    refusal: () => 'Nodes, arbiters or jump hosts still use this credential. Give them another one first.',
    remedy: 'Give its hosts another credential first.',
  },
  ...sharing(
    { remedy: 'Move the clusters that still exist, then forget the arbiter.' },
    {
      arbiter_not_empty: {
        refusal: ({ id, has }: { id: string; has: string }) =>
          `This arbiter still has ${has}. If it is out of service, run "umpire forget ${id}".`,
      },
      arbiter_has_clusters: {
        message: (subject: string, _params: { clusters: readonly string[] }) =>
          `"${subject}" still has clusters. Move them to another arbiter with "umpire move", or forget them too by adding --with-clusters.`,
      },
    },
  ),
  arbiter_has_standby: {
    message: (subject: string, { standby }: { standby: string }) =>
      `"${standby}" is the standby of "${subject}", and would become an ordinary arbiter.`,
    remedy: 'Delete the standby first. To keep it as an ordinary arbiter, use `umpire forget` instead.',
  },
  arbiter_has_invitations: {
    message: (subject: string, { invitations }: { invitations: number }) =>
      `${invitations === 1 ? 'An unfinished invitation leads' : `${invitations} unfinished invitations lead`} to "${subject}". Without it, the invited nodes would get no vote.`,
    remedy: 'Give them up first, under Invite a cluster or with `umpire invite --cancel`. Revoke a reusable one.',
  },
  still_voting: {
    message: (subject: string, { force }: { force: boolean }) =>
      force
        ? `The vote of "${subject}" is still in use. It will end without an alert, which can cost a cluster its quorum.`
        : `The vote of "${subject}" is still in use. Off-board instead. If that is impossible, add --force.`,
    refusal: ({ address }: { address: string }) =>
      `${address} is still connected to the arbiter. Take it out of its cluster first. If only its address is wrong, correct that instead.`,
    remedy:
      'Off-board the cluster, or take the node out of it. After a failure, a move or an off-boarding, Umpire needs up to a minute to see that the vote has ended.',
  },
  ...sharing(
    {
      remedy:
        'After `umpire abandon`: run the job that the message names. After a cluster was forgotten: nothing, if the hosts no longer exist. Otherwise register the cluster again and run `umpire reconcile`. You can then off-board it.',
      action: commandInParams,
      see: ['how-to/jobs.md#give-a-job-up'],
    },
    {
      left_on_host: {
        message: (subject: string, { detail }: { detail: string | false; command?: string }) =>
          `If ${subject} still exists, it keeps ${detail ? `${detail}, and ` : ''}Umpire's SSH key in authorized_keys.`,
      },
      job_abandoned: {
        message: (_subject: string, { detail }: { jobId: string; detail?: string }) =>
          detail ?? 'The frozen job ends as cancelled. What it has changed on hosts is not undone.',
      },
    },
  ),
  ...sharing(
    { remedy: 'Let the rotation end. The credential lists the hosts that it waits for.' },
    {
      key_rotation_under_way: {
        refusal: () => 'The key of this credential is being rotated. Until that has ended, only its name can change.',
      },
      key_rotation_not_cancellable: {
        refusal: () =>
          'A rotation can be cancelled only while the new key is being installed, and not if it replaces a shared key.',
      },
    },
  ),
  authorized_keys_not_written: fromScript(
    'Make the file and its directory writable. On Proxmox VE, the node needs quorum.',
  ),
  ...sharing(
    {
      remedy:
        "sshd gets keys from elsewhere, such as `AuthorizedKeysCommand`. Add or remove the credential's new public key there.",
    },
    {
      authorized_key_not_found: { script: quoteScript },
      old_key_still_accepted: {
        message: (subject: string) =>
          `${subject} still accepts the key, although it is not in authorized_keys. Remove it wherever else sshd gets its keys.`,
      },
    },
  ),
  new_key_refused: {
    message: (subject: string) =>
      `${subject} has the new key in authorized_keys, but refuses a login with it. Check that its sshd accepts Ed25519 keys.`,
    remedy: "Allow Ed25519 in sshd's `PubkeyAcceptedAlgorithms`, or cancel the rotation.",
  },
  customers_share_key: {
    message: (_subject: string, { names, more }: { names: readonly string[]; more: number }) =>
      `The SSH key of these customers also opens hosts that are not theirs: ${names.join(', ')}${more > 0 ? ` and ${more} more` : ''}.`,
    remedy: 'Give each a key of its own. If they should share it, mark the key as shared under Settings.',
    action: command('keys', 'separate'),
    see: ['how-to/add-clusters.md#what-a-host-needs'],
  },
  old_key_still_needed: {
    message: (subject: string) =>
      `Another credential logs in to ${subject} or its cluster with the same key. Rotate that credential too.`,
    remedy: 'Rotate the other credential that has the same key.',
  },
} satisfies Declarations;
