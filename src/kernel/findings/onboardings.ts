import { clusterJob } from './actions.ts';
import { messageByReason, refusalByReason, type Declarations } from './declaration.ts';

const UNCLEAR = {
  namesakes: 'Several customers have this name. Rename one of them, or use its reference or its id.',
  arbiters: 'Choose the arbiter: with --arbiter, or as arbiterId.',
  'no-arbiter': 'There is no arbiter yet. Add one with "umpire add arbiter".',
};

interface Held {
  /** Its outside address. */
  readonly from: string;
  /** The command that deletes what Umpire has of it. */
  readonly removal: string;
}

interface Conflict extends Held {
  readonly clusterId: string;
  readonly cluster: string;
}

const ifStranger = ({ from, removal }: Held): string =>
  `If this one, which connects from ${from}, is not the customer's, run \`${removal}\`.`;

export const ONBOARDINGS = {
  onboarding_unclear: {
    message: (_subject: string, { reason }: { reason: keyof typeof UNCLEAR }) => UNCLEAR[reason],
    status: 400,
    remedy: 'Umpire cannot choose the customer or the arbiter for you. Name it, or add it first.',
  },
  wrong_stage: {
    refusal: refusalByReason({
      'no-plan': 'This onboarding has no plan to approve now. Continue it first.',
      'none-missing': 'This onboarding does not wait for any node to run its invitation command.',
      'still-waiting': 'This cluster cannot be onboarded yet. Its state in the list of waiting clusters says why.',
      'no-addresses': 'This onboarding did not begin with the address of a node, so it takes none.',
    }),
    status: 409,
    remedy: 'Read the onboarding again. Its stage says what it waits for.',
  },
  waiting_cluster_held: {
    message: messageByReason({
      member: (_subject: string, { cluster, ...own }: Conflict) =>
        `It claims a node of the registered cluster "${cluster}". If it has joined that cluster, reconcile that one. ${ifStranger(own)}`,
      name: (_subject: string, { cluster, ...own }: Conflict) =>
        `It has the name of the registered cluster "${cluster}", but none of its nodes. If it replaces that cluster, remove that one first. If it is at another site, it needs another name. ${ifStranger(own)}`,
      twice: (subject: string, own: Held) =>
        `Another waiting cluster of this customer is also called "${subject}". Compare their outside addresses. If both are the customer's, one needs another name. ${ifStranger(own)}`,
      changed: (subject: string) => `The hosts of "${subject}" now report another name or other nodes than before.`,
      suspended:
        'A backup was restored, and you may have deleted its hosts after that was made. If you know them, run `umpire invitations keep`.',
    }),
    remedy:
      'Umpire never approves such a cluster with the others. If you do not know its hosts, a stranger may have the command: run `umpire invitations revoke CUSTOMER`.',
    action: ({ params }) =>
      params?.['reason'] === 'member' ? clusterJob('reconcile', String(params['clusterId'])) : null,
    see: ['how-to/many-sites.md#clusters-that-are-left-out'],
  },
  waiting_host_refuses_key: {
    message: (subject: string) => `${subject} refuses Umpire's key.`,
    remedy: "Run the customer's command there again. On Proxmox VE, `pve-cluster` has to be running.",
    see: ['how-to/many-sites.md#clusters-that-are-left-out'],
  },
  waiting_node_not_seen: {
    message: messageByReason({
      'not-running': (subject: string, { member }: { member: string }) =>
        `${member} does not have ${subject} as a running member, so Umpire cannot confirm that node. Start corosync on both.`,
      'no-host-key': (subject: string, { member }: { member: string }) =>
        `${member} gets no SSH host key from the ring addresses of ${subject}, so Umpire cannot confirm that node. Run the command there, if it has not run yet.`,
    }),
    remedy:
      'Umpire looks again every minute. If both nodes run and have connected, a firewall may block SSH between them: onboard this cluster by itself with `umpire invite --customer NAME`.',
    see: ['how-to/many-sites.md#clusters-that-are-left-out'],
  },
  restriction_follows: {
    message: () => 'Afterwards, a second job restricts the nodes. Most other jobs then need an access window.',
    remedy: 'You asked for that. `umpire restrict --lift` ends the restriction.',
  },
} satisfies Declarations;
