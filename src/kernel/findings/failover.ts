import { quoted } from '../shell-word.ts';
import { quoteScript, fromScript, type Declarations, type Caused, type Detail } from './declaration.ts';
import { standbyInUse } from './qnetd-obstacles.ts';

const cannotBeRefused = (host: string, validUntil: string): string =>
  `The certificate of qnetd on ${host} is valid only until ${validUntil}, and nodes cannot refuse an expired one.`;

interface FailedTest extends Caused {
  readonly port: number;
  readonly jobId: string;
  /** How commands name the qnetd. Missing if the user has chosen to ignore the test. */
  readonly qnetd?: string;
}

export const FAILOVER = {
  old_host_unconfirmed: {
    message: (_subject: string, { detail }: Detail) =>
      `Umpire cannot make sure that the old host is not voting (${detail}). Switch it off, keep it off, and repeat the request with the confirmation that it is off. If SSH still reaches it at another address, give that address instead.`,
    remedy:
      'The new host takes the address of the old one, which must not vote any more. Switch it off, keep it off, and repeat the request with the confirmation that it is off (`--old-host-is-off`). If SSH still reaches it at another address, give that address instead (`--old-host-address`).',
  },
  old_host_still_votes: {
    message: (_subject: string, { node }: { node: string }) =>
      `${node} is still connected to the arbiter, so the old host is not off. Switch it off. If you just did, try again in 20 seconds.`,
    remedy:
      'A node is still connected to the old host, so it is not off. Switch it off. Nodes take up to 20 s to notice.',
  },
  old_host_stopped: {
    message: () =>
      `qnetd on the old host is stopped for good just before the new one starts, and its clusters are without the vote in between. A move campaign would cost none.`,
    remedy: 'qnetd on the old host will be stopped for good. A move campaign would cost no vote.',
    see: ['how-to/arbiters.md#move-to-another-one'],
  },
  old_host_certificate_ends: {
    message: (
      subject: string,
      { validUntil, cluster, isOff }: { validUntil: string; cluster: string; isOff: boolean },
    ) =>
      isOff
        ? `${cannotBeRefused(subject, validUntil)} Keep it off until this job is done.`
        : `${cannotBeRefused(subject, validUntil)} That host could vote beside the new one. Switch it off, keep it off, and run "umpire reconcile ${quoted(cluster)} --old-host-is-off".`,
    remedy:
      'Nodes cannot refuse an expired certificate, so the old host could vote beside the new one. Switch it off, keep it off, and run `umpire reconcile --old-host-is-off`.',
    see: ['explanation/security.md#replaced-arbiters'],
  },
  new_host_certificate_ends: {
    message: (subject: string, { validUntil, qnetd }: { validUntil: string; qnetd: string }) =>
      `${cannotBeRefused(subject, validUntil)} Run "umpire rotate ${qnetd}" first.`,
    remedy:
      'Nodes cannot refuse an expired certificate, so the new host could later vote beside another. Run `umpire rotate` for the arbiter first.',
  },
  vote_address_taken: {
    refusal: ({ address, holder }: { address: string; holder: string }) =>
      `Nodes dial ${address} for ${holder}. Choose another vote address.`,
    remedy:
      'Each host needs a vote address of its own, and so does a standby. To give an address to another host, promote the standby or rebuild the arbiter.',
    see: ['how-to/arbiters.md#change-the-address-that-nodes-dial'],
  },
  rebuild_needed: {
    refusal: ({ address }: { address: string }) =>
      `With this host key, another machine would answer at ${address} while the old one may still vote. Rebuild the arbiter instead.`,
    remedy:
      'Another machine takes over the vote address, so the old one has to be stopped. Rebuild the arbiter with `umpire rebuild`.',
    see: ['how-to/lost-arbiter.md#rebuild-it'],
  },
  vote_address_unclear: {
    refusal: ({ address }: { address: string }) =>
      `Umpire cannot tell which host the vote address ${address} leads to. Repeat the promotion, and say whether you have given that address to the standby.`,
    remedy:
      'Repeat the promotion, and say whether the standby has the vote address now: `umpire promote --takes-vote-address`, or `--no-takes-vote-address`.',
    see: ['how-to/lost-arbiter.md#keep-a-standby'],
  },
  no_standby: {
    message: (subject: string) => `"${subject}" has no standby. Register a second arbiter with --standby-for.`,
    remedy: 'Register a second arbiter with `umpire add arbiter --standby-for`, or use `umpire rebuild` instead.',
    see: ['how-to/lost-arbiter.md#rebuild-it'],
  },
  standby_port_closed: {
    message: (
      _subject: string,
      {
        address,
        port,
        nodes,
        firewalled,
      }: { address: string; port: number; nodes: readonly string[]; firewalled: boolean },
    ) => {
      const own = firewalled
        ? " Umpire's own firewall is one of them, and admits the same addresses as on the arbiter."
        : '';
      return `${nodes.join(', ')} cannot reach TCP port ${port} of the standby (${address}). Open it for the nodes in every firewall between them.${own}`;
    },
    remedy:
      'Open the port of the standby for the nodes in every firewall between them. Then run `umpire test-standby`.',
  },
  standby_test_failed: {
    message: (subject: string, { port, detail, qnetd }: FailedTest) => {
      const problem = `The standby "${subject}" failed its last test on port ${port}: ${detail}`;
      return qnetd === undefined
        ? problem
        : `${problem} Repair that, and run "umpire test-standby ${qnetd}", which does not need the arbiter. To promote it as it is, choose to ignore the failed tests.`;
    },
    remedy:
      'The message says why the standby failed its last test. Repair that, and run `umpire test-standby`, which works while the arbiter is dead. To promote it as it is, choose to ignore the failed tests: `umpire promote --ignore-failed-tests`.',
  },
  standby_in_use: {
    script: quoteScript,
    message: standbyInUse,
    remedy:
      'The named clusters have not left the host that is now the standby. Keep it running. Run `umpire reconcile` for each when all its nodes are online.',
    see: ['how-to/lost-arbiter.md#a-cluster-was-left-behind'],
  },
  vote_path_closed: {
    message: (
      _subject: string,
      { address, port, nodes }: { address: string; port: number; nodes: readonly string[] },
    ) =>
      `qnetd has decided the split, but ${nodes.join(', ')} cannot make a new connection to it at port ${port} of ${address}. A vote lasts only as long as its present connection.`,
    remedy:
      'Check that the vote address leads to the arbiter, that every firewall on the way admits the nodes, and that a redirect lists their present address. Then run `umpire test-arbiter`.',
    see: ['how-to/arbiters.md#test-it'],
  },
  vote_path_unproven: {
    message: (_subject: string, { address, port }: { address: string; port: number }) =>
      `qnetd has decided the split. No node could test whether port ${port} of ${address} leads to it, so that is not proven.`,
    remedy: 'Run `umpire test-arbiter` again when this qnetd has a cluster whose nodes Umpire can reach.',
    see: ['how-to/arbiters.md#test-it'],
  },
  proof_failed: {
    message: (_subject: string, { port, detail }: Detail & { port: number }) =>
      `qnetd on port ${port} ${detail}. Check its journal, and run "umpire test-arbiter" once it is fixed.`,
    remedy:
      'qnetd accepted the stand-in cluster, but did not give the vote to exactly one side. See its journal, restart it, and test it again.',
    see: ['how-to/arbiters.md#restart-it'],
  },
  duplicate_address: fromScript(
    'Two hosts with one address could both vote for a cluster. Switch off the one that was replaced, or give it another address. If there is no other host, run `touch /run/umpire/unrivalled` on the arbiter.',
  ),
} satisfies Declarations;
