import { SUBJECTS } from '../../src/kernel/findings/catalogue.ts';
import type { Declaration, Declarations } from '../../src/kernel/findings/declaration.ts';

const SECTIONS: Readonly<Record<keyof typeof SUBJECTS, { readonly title: string; readonly intro?: string }>> = {
  NODES: { title: 'The cluster is not whole', intro: 'Refusals that come from checking the nodes.' },
  WATCHDOGS: { title: 'Watchdogs and HA', intro: 'See [watchdogs.md](../watchdogs.md).' },
  CHANGED_CLUSTER: { title: 'A cluster that has changed', intro: 'See [reconcile.md](../reconcile.md).' },
  OFFBOARDING: {
    title: 'Off-boarding, rotation and moves',
    intro: 'See [offboarding.md](../offboarding.md) and [rotation.md](../rotation.md).',
  },
  ARBITER: { title: 'The arbiter' },
  FAILOVER: { title: 'Failover' },
  REDIRECTS: { title: 'Port 443' },
  COROSYNC_CONF: {
    title: 'corosync.conf',
    intro:
      "Refusals that come from the text of the file. `subject` names the key or `corosync.conf:LINE`, and `params.source` the place in corosync's source.\n\nTo correct the file by hand: raise `config_version` by one, copy the file to all nodes, and run `corosync-cfgtool -R` on one. On Proxmox VE, edit `/etc/pve/corosync.conf`.",
  },
  DEPARTURE: { title: 'What stays on the nodes of a former cluster' },
  NODE_COUNT: { title: 'Advice on the number of nodes' },
  HOSTS: { title: 'Any host' },
  SSH: { title: 'SSH' },
  TUNNELS: { title: 'Invitations and tunnels' },
  RECORDS: { title: 'Records', intro: 'See [records.md](../records.md).' },
  ONBOARDINGS: { title: 'Onboardings', intro: 'See [onboarding.md](../onboarding.md#from-your-own-tools).' },
  STEPS: {
    title: 'Steps of a job',
    intro:
      'Why a step failed. The job then undoes itself. Read its state first: `undone` needs nothing more, `frozen` needs you.',
  },
  CAMPAIGNS: { title: 'Campaigns' },
  CONFORMANCE: {
    title: 'Conformance',
    intro:
      'Checks that failed. Each check has its fix: [conformance.md](../conformance.md). An unknown check says why in its evidence. Remove the cause, then check again.',
  },
  VOTES: { title: 'Vote states', intro: 'How to read them: [votes.md](../votes.md).' },
  VOTE_ARBITER: { title: 'Vote states: the arbiter and its clients' },
  VOTE_NODES: { title: 'Vote states: a node and its device' },
  LINES: { title: 'Lines to the arbiter' },
  RESTARTS: { title: 'Stopping qnetd', intro: 'See [risk.md](../risk.md#may-qnetd-be-stopped).' },
  TOOLS: {
    title: 'Tools that were not understood',
    intro: 'If the service does not understand one line of an output, it uses none of it. `params` says which line.',
  },
  CERTIFICATES: { title: 'Certificates' },
  ISSUING: { title: 'Issuing a certificate' },
  KEYS: { title: 'Keys' },
  REVOCATION: { title: 'Revocation', intro: 'See [revocation.md](../revocation.md).' },
  AGENTS: { title: 'Agents', intro: 'See [agent.md](../agent.md).' },
  NOTIFICATIONS: {
    title: 'Notifications',
    intro:
      'In the answer to a POST or PATCH, or in the log of a delivery. See [notifications.md](../notifications.md).',
  },
  REPORTS: { title: 'Reports' },
  API: { title: "The API's own answers", intro: '`code` of a problem document. See [api.md](../api.md).' },
  API_ACCESS: { title: 'Access and limits', intro: 'See [access.md](../access.md).' },
  API_CONFLICTS: { title: 'Requests that are not possible now', intro: 'The API answers these with the status 409.' },
  SERVICE: { title: 'The service itself' },
};

const HEAD = `# Findings

<!-- Do not edit. "npm run reference" writes this page from src/kernel/findings. -->

Every code of a finding or a refusal, and what to do about it. Start with [troubleshooting.md](../troubleshooting.md).`;

/** GitHub's anchor of a heading. */
export const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');

/** All of a row that follows its codes. Codes for which this is the same share the row. */
const restOfRow = ({ status, remedy, see = [] }: Declaration): string => {
  const links = see.map((page) => `[${page}](../${page})`).join(' and ');
  const advice = links ? `${remedy} See ${links}.` : remedy;
  return `${status ? ` (${status})` : ''} | ${advice.replaceAll('|', '\\|')} |`;
};

const tableOf = (declarations: Declarations): string => {
  const shared = Map.groupBy(Object.entries(declarations), ([, declaration]) => restOfRow(declaration));
  const rows = [...shared].map(([rest, entries]) => `| ${entries.map(([code]) => `\`${code}\``).join(', ')}${rest}`);
  return ['| code | what to do |', '|---|---|', ...rows].join('\n');
};

export const findingsPage = (): string => {
  const names = Object.keys(SUBJECTS) as (keyof typeof SUBJECTS)[];
  const contents = names.map((name) => `- [${SECTIONS[name].title}](#${anchorOf(SECTIONS[name].title)})`).join('\n');
  const sections = names.flatMap((name) => [
    `## ${SECTIONS[name].title}`,
    SECTIONS[name].intro,
    tableOf(SUBJECTS[name]),
  ]);
  return `${[HEAD, contents, ...sections].filter(Boolean).join('\n\n')}\n`;
};
