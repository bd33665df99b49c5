import { each, type Declarations } from './declaration.ts';

export const RECORDS = {
  cluster_not_discovered: {
    remedy: 'Give the address of another node, or register the cluster with its name, its kind and all its nodes.',
  },
  stranger_at_address: {
    remedy:
      "From Umpire, this address of the cluster leads to another host. Leave that host alone, and if you have added Umpire's key to it by hand, remove it. If the node was not found at another address, name its SSH address yourself.",
  },
  node_not_vouched: {
    remedy:
      "Name the node's SSH address yourself: give `umpire onboard` the addresses of all nodes, or use `--address` with `umpire reconcile`. See which hosts count as nodes.",
    see: ['records.md#which-hosts-count-as-nodes'],
  },
  not_a_member: { remedy: 'Correct the address. The host runs in another cluster, even if its files are the same.' },
  node_not_reached: { remedy: 'Start the node, or correct its address. Then confirm its host key.' },
  credential_not_named: { remedy: 'No credential fits, or several do. Name one with `--credential`.' },
  ...each(['node_in_two_clusters', 'customer_name_repeated'], {
    remedy: 'Delete the duplicate. If it is none, give the host its own SSH host key, or rename the customer.',
  }),
  ...each(['address_taken', 'node_count_out_of_range'], {
    remedy: 'A cluster has 1 to 32 nodes on record, each with its own address and port.',
  }),
  clusters_use_old_address: {
    remedy: 'Run `umpire reconcile` for each cluster of this arbiter, or `umpire campaign move` for all.',
  },
  credential_in_use: { remedy: 'Give its hosts another credential first.' },
  ...each(['arbiter_not_empty', 'arbiter_has_clusters'], {
    remedy: 'Move the clusters that still exist, then forget the arbiter.',
  }),
  still_voting: {
    remedy: 'Off-board the cluster, or take the node out of it. If it has only just died, try again in a minute.',
  },
  ...each(['left_on_host', 'job_abandoned'], {
    remedy:
      'After `umpire abandon`: run the job that the message names. After a cluster was forgotten: nothing, if the hosts no longer exist. Otherwise register the cluster again and run `umpire reconcile`. You can then off-board it.',
    see: ['jobs.md#giving-a-job-up'],
  }),
  ...each(['key_rotation_under_way', 'key_rotation_not_cancellable'], {
    remedy: 'Let the rotation end. The credential lists the hosts that it waits for.',
  }),
  authorized_keys_not_written: {
    remedy: 'Make the file and its directory writable. On Proxmox VE, the node needs quorum.',
  },
  ...each(['authorized_key_not_found', 'old_key_still_accepted'], {
    remedy:
      "sshd gets keys from elsewhere, such as `AuthorizedKeysCommand`. Add or remove the credential's new public key there.",
  }),
  new_key_refused: {
    message: (subject: string) =>
      `${subject} has the new key in authorized_keys, but refuses a login with it. Check that its sshd accepts Ed25519 keys.`,
    remedy: "Allow Ed25519 in sshd's `PubkeyAcceptedAlgorithms`, or cancel the rotation.",
  },
  old_key_still_needed: {
    message: (subject: string) =>
      `Another credential logs in to ${subject} or its cluster with the same key. Rotate that credential too.`,
    remedy: 'Rotate the other credential that has the same key.',
  },
} satisfies Declarations;
