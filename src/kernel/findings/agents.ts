import { each, quoteScript, fromScript, type Declarations } from './declaration.ts';

export const AGENTS = {
  invalid_report_target: {
    message: () =>
      'reportTo must be the URL at which the nodes reach Umpire: https://HOST, optionally with :PORT and a path, but without user, query or fragment.',
    remedy: 'Give the agents an https URL, perhaps with a port and a path, but without a user, a query or a fragment.',
  },
  report_target_in_the_open: {
    message: () =>
      'Over http, others could read the tokens of the agents. Use an https URL, or http with a private IP address in your own network.',
    remedy: 'With http to a name or a public address, anybody on the way could read the tokens. Use an https URL.',
  },
  report_target_in_clear: {
    message: (_subject: string, { address }: { address: string }) =>
      `Over http to ${address}, anyone on that network can read an agent's token and use it to report false problems. Use TLS unless the network is entirely your own.`,
    remedy:
      'The agents will report by http to a private address. That is fine in a network that only you use; otherwise put TLS in front of Umpire.',
  },
  agent_installed: {
    message: (subject: string, { agents }: { agents: number }) =>
      `${agents} nodes of "${subject}" already have an agent. Choose "Remove the agent" on the cluster’s page first.`,
    remedy: 'Remove the agents first. A new agent gets new tokens.',
  },
  curl_missing: fromScript('curl was there when the job was planned, and is now missing. Try again.'),
  agent_not_written: fromScript(
    "The agent's files could not be written on that node: check free space and mounts. Nothing of it remains there.",
  ),
  agent_not_started: fromScript(
    'Read `journalctl -u umpire-agent` on that node, fix the cause, and install the agents again.',
  ),
  agent_not_heard: fromScript(
    'Umpire received no report from that node. The message has what curl said there: `(6)` the name does not resolve, `(7)` or `(28)` no connection, `(60)` the node does not trust the certificate, 404 or 502 a proxy.',
  ),
  agent_heard_elsewhere: {
    message: (subject: string) =>
      `Something other than Umpire answered the report of ${subject}. Check where its address for reports leads from there.`,
    remedy:
      "Something other than Umpire answered the node's report. Check where its address for reports leads from that node.",
  },
  ...each(['agent_not_stopped', 'agent_not_removed'], {
    script: quoteScript,
    remedy:
      'Check `systemctl status umpire-agent` on that node, and whether its file systems are read-only. Then remove the agents again.',
  }),
  agent_left_behind: {
    message: (subject: string, { detail }: { cause: string; detail: string }) =>
      `The agent could not be removed from ${subject}; its token is already revoked. ${detail} Fix this, then remove the agents again.`,
    remedy:
      'The token is refused, but the files are still on the node. Fix what the message names, then remove the agents again.',
  },
} satisfies Declarations;
