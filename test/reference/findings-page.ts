import { anchorOf } from '../../scripts/manual/render.ts';
import { SUBJECTS } from '../../src/kernel/findings/catalogue.ts';
import type { Declaration, Declarations } from '../../src/kernel/findings/declaration.ts';
import { code, page, table } from './markdown.ts';

const SECTIONS: Readonly<Record<keyof typeof SUBJECTS, { readonly title: string; readonly intro?: string }>> = {
  NODES: { title: 'The cluster is not whole', intro: 'Refusals that come from checking the nodes.' },
  WATCHDOGS: { title: 'Watchdogs and HA', intro: 'See [the manual](../how-to/watchdogs.md).' },
  GUESTS: { title: 'Guests', intro: 'See [the manual](../how-to/guests.md).' },
  CHANGED_CLUSTER: {
    title: 'A cluster that has changed',
    intro: 'See [the manual](../how-to/nodes.md#after-the-cluster-has-changed).',
  },
  OFFBOARDING: {
    title: 'Off-boarding, rotation and moves',
    intro: 'See [the manual](../how-to/remove.md) and [the manual](../how-to/certificates.md#renew-now).',
  },
  ARBITER: { title: 'The arbiter' },
  STANDBY_COPY: { title: 'A second server' },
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
  RESTRICTION: { title: 'Restricting a cluster' },
  PERMITS: { title: 'Signers and permits' },
  RECORDS: { title: 'Records', intro: 'See [the manual](../how-to/remove.md).' },
  FLEET_FILE: { title: 'Fleet files' },
  ONBOARDINGS: { title: 'Onboardings', intro: 'See [the manual](../api.md#onboardings).' },
  STEPS: {
    title: 'Steps of a job',
    intro:
      'Why a step failed. The job then undoes itself. Read its state first: `undone` needs nothing more, `frozen` needs you.',
  },
  CAMPAIGNS: { title: 'Campaigns' },
  CONFORMANCE: {
    title: 'Conformance',
    intro:
      'Checks that failed. Each check has its fix: [the manual](../how-to/monitoring.md#check-how-hosts-are-set-up). An unknown check says why in its evidence. Remove the cause, then check again.',
  },
  VOTES: { title: 'Vote states', intro: 'How to read them: [the manual](../explanation/votes.md).' },
  VOTE_ARBITER: { title: 'Vote states: the arbiter and its clients' },
  VOTE_NODES: { title: 'Vote states: a node and its device' },
  FORCED_VOTES: { title: 'Vote states: votes that a person has overridden' },
  DEVICE_START: { title: 'Starting a stopped device' },
  DEVICE_WAIT: { title: 'A device that waits for other nodes' },
  LINES: { title: 'Connections to the arbiter' },
  RESTARTS: { title: 'Stopping qnetd', intro: 'See [the manual](../how-to/arbiters.md#restart-it).' },
  DRAIN: { title: 'Draining a node', intro: 'Why a reboot lock is refused, and what it waits for.' },
  REBOOT_LOCKS: { title: 'Reboot locks', intro: 'See [the manual](../how-to/nodes.md#patch-a-cluster).' },
  TOOLS: {
    title: 'Tools that were not understood',
    intro: 'If Umpire does not understand one line of an output, it uses none of it. `params` says which line.',
  },
  CERTIFICATES: { title: 'Certificates' },
  ISSUING: { title: 'Issuing a certificate' },
  KEYS: { title: 'Keys' },
  REVOCATION: { title: 'Revocation', intro: 'See [the manual](../how-to/certificates.md#revoke-one).' },
  AGENTS: { title: 'Agents', intro: 'See [the manual](../how-to/monitoring.md#let-nodes-report-within-seconds).' },
  NOTIFICATIONS: {
    title: 'Notifications',
    intro: 'In the answer to a POST or PATCH, or in the log of a delivery. See [the manual](../how-to/alerts.md).',
  },
  REPORTS: { title: 'Reports' },
  API: { title: "The API's own answers", intro: '`code` of a problem document. See [the manual](../api.md).' },
  API_ACCESS: { title: 'Access and limits', intro: 'See [the manual](../how-to/people.md).' },
  API_CONFLICTS: { title: 'Requests that are not possible now', intro: 'The API answers these with the status 409.' },
  INCIDENTS: { title: 'Resolving an alert' },
  SERVICE: { title: 'Umpire itself' },
};

const adviceOf = ({ remedy, see = [] }: Declaration): string => {
  const links = see.map((path) => `[${path}](../${path})`).join(' and ');
  return links ? `${remedy} See ${links}.` : remedy;
};

/** Codes with the same status and advice share a row. */
const tableOf = (declarations: Declarations): string => {
  const rows = Object.entries(declarations).map(([name, declaration]) => ({
    name,
    status: declaration.status ? ` (${declaration.status})` : '',
    advice: adviceOf(declaration),
  }));
  const groups = [...Map.groupBy(rows, ({ status, advice }) => status + advice).values()];
  return table(
    ['code', 'what to do'],
    groups.map((group) => [group.map(({ name }) => code(name)).join(', ') + group[0]?.status, group[0]?.advice ?? '']),
  );
};

export const findingsPage = (): string => {
  const names = Object.keys(SUBJECTS) as (keyof typeof SUBJECTS)[];
  return page('Findings', 'src/kernel/findings', [
    'Every code of a finding or a refusal, and what to do about it. The command prints a code in brackets, such as `[corosync_down]`. A refusal has changed nothing.',
    names.map((name) => `- [${SECTIONS[name].title}](#${anchorOf(SECTIONS[name].title)})`).join('\n'),
    ...names.flatMap((name) => [`## ${SECTIONS[name].title}`, SECTIONS[name].intro, tableOf(SUBJECTS[name])]),
  ]);
};
