import type { Cluster, Finding, Vote } from '../service/umpire.ts';
import { listed } from './format.ts';
import { say } from './service/say.ts';
import { t } from './translate.ts';

type Judged = Pick<Vote, 'state' | 'findings' | 'votes' | 'lossesSurvived'>;

export const survives = (n: number): string =>
  n === 0 ? t('survives no loss') : t('survives {n} loss|survives {n} losses', { n });

export const countOf = ({ total, expected, quorum }: Vote['votes']): string =>
  total === null
    ? t('The votes are not known')
    : t('{total} of {expected} votes, {quorum} needed', { total, expected, quorum });

const withCode = (findings: Judged['findings'], wanted: string): Finding | undefined =>
  findings.find(({ code }) => code === wanted);

/** How urgent it is. */
export const meaningOf = ({ state, findings, votes, lossesSurvived }: Judged): string => {
  if (state === 'ok') return survives(lossesSurvived.withArbiter ?? 0);
  if (withCode(findings, 'two_quorate_partitions')) return t('the cluster has a split brain');
  if (withCode(findings, 'nodes_on_two_qnetds')) return t('one broken link causes a split brain');
  if (state === 'lost') return t('the cluster has no quorum');
  if (state === 'unknown') return t('there is no recent information');
  if (findings.some(({ code }) => code === 'one_failure_from_loss')) return t('one more failure stops it');
  return votes.qdevice === 0 ? t('the arbiter’s vote is missing') : t('it runs, but something is missing');
};

/** What is broken, and what to do about it. */
export interface Cause {
  readonly what: string;
  readonly advice: string;
}

type Names = { readonly nodes: string; readonly n: number; readonly arbiter: string };

/** The common causes in the reader's language, root causes first. The service has words for all others. */
const CAUSES: readonly (readonly [codes: readonly string[], tell: (names: Names) => Cause])[] = [
  [
    ['node_offline', 'corosync_down'],
    (names) => ({
      what: t('{nodes} is down.|{nodes} are down.', names),
      advice: t('Bring {nodes} back. Until then, do not restart the other nodes or {arbiter}.', names),
    }),
  ],
  [
    ['qnetd_down'],
    (names) => ({
      what: t('qnetd is not running on {arbiter}.', names),
      advice: t('Start qnetd on {arbiter}. Until then, do not restart any node.', names),
    }),
  ],
  [
    ['arbiter_unreadable'],
    (names) => ({
      what: t('{arbiter} does not answer.', names),
      advice: t('Check the power and the network of {arbiter}. Until then, do not restart any node.', names),
    }),
  ],
  [
    ['qdevice_down', 'device_not_registered'],
    (names) => ({
      what: t('The quorum device is not running on {nodes}.', names),
      advice: t('Run `systemctl start corosync-qdevice` on {nodes}.', names),
    }),
  ],
  [
    ['cluster_absent_at_arbiter', 'device_not_connected'],
    (names) => ({
      what: t('The cluster cannot reach {arbiter}.', names),
      advice: t('Check the firewalls and the line between the site and {arbiter}.', names),
    }),
  ],
  [
    ['ssh_authentication_failed'],
    (names) => ({
      what: t('{nodes} refuses Umpire’s login.|{nodes} refuse Umpire’s login.', names),
      advice: t(
        'On Proxmox VE, run `systemctl start pve-cluster` on {nodes}. Otherwise add Umpire’s SSH key there.',
        names,
      ),
    }),
  ],
  [
    ['node_unreachable'],
    (names) => ({
      what: t('Umpire cannot reach {nodes} over SSH.', names),
      advice: t('Check the power, the network and the SSH port of {nodes}.', names),
    }),
  ],
];

export const hostName = ({ nodes }: Pick<Cluster, 'nodes'>, address: string): string =>
  nodes.find((node) => node.address === address)?.name ?? address;

type Hosts = Pick<Cluster, 'nodes' | 'arbiterName'>;

/** The service has put the addresses and the commands together. */
const firewallCause = ({ code, params }: Finding): Cause => {
  const addresses = Array.isArray(params['addresses']) ? listed(params['addresses'].map(String)) : '';
  const [command, off] = [params['command'], String(params['offCommand'])];
  const orOff = t('If the site’s address can change, switch the firewall off: `{off}`.', { off });
  if (code === 'firewall_may_drop_node' || addresses === '')
    return { what: t('Umpire’s firewall may be dropping the nodes.'), advice: orOff };
  const what = params['confirmed']
    ? t('Umpire’s firewall drops the nodes, which now connect from {addresses}.', { addresses })
    : t('Umpire’s firewall drops {addresses}. Check whether the site’s new address is among them.', { addresses });
  const admit = typeof command === 'string' ? `${t('To admit it, run `{command}`.', { command })} ` : '';
  return { what, advice: admit + orOff };
};

const REASONS: Readonly<Record<string, (names: { readonly keep: string }) => string>> = {
  'recorded-qnetd': (names) => t('Keep {keep}: that side uses the qnetd that Umpire has on record.', names),
  larger: (names) => t('Keep {keep}: that side has more nodes.', names),
  'lowest-node-id': (names) => t('Keep {keep}: the sides are equal, and that one has the lowest node id.', names),
};

/** The service has chosen the side to stop. */
const twoVotesCause = ({ code, params }: Finding): Cause => {
  const text = (name: string): string => listed([params[name] ?? []].flat().map(String));
  const names = { stop: text('stop'), keep: text('keep'), command: text('command'), repair: text('repairCommand') };
  const reason = REASONS[text('reason')]?.(names) ?? '';
  if (code === 'two_quorate_partitions')
    return {
      what: t('Two sides are quorate without seeing each other.'),
      advice: `${t('Stop {stop} now: run `{command}` there, or cut the power.', names)} ${reason}`,
    };
  return {
    what: t('The nodes use different qnetds.'),
    advice: `${t('Run `{repair}`. If that has to wait, run `{command}` on {stop}.', names)} ${reason}`,
  };
};

const heldCauses = (findings: Judged['findings'], cluster: Hosts): Cause[] => {
  const held = findings.filter(({ code }) => code === 'device_held');
  const nodes = listed(held.map(({ subject }) => hostName(cluster, subject)));
  return held.slice(0, 1).map(({ params }) => ({
    what: t('An unfinished hand-over holds the quorum device on {nodes}.', { nodes }),
    advice: t('Run `{repair}`. Starting the device by hand does nothing.', { repair: String(params['repairCommand']) }),
  }));
};

export const commonCausesIn = (findings: Judged['findings'], cluster: Hosts): Cause[] => {
  const twoVotes = withCode(findings, 'two_quorate_partitions') ?? withCode(findings, 'nodes_on_two_qnetds');
  // The other causes would advise bringing back the very nodes that have to stop.
  if (twoVotes) return [twoVotesCause(twoVotes)];
  const dropped = findings.find(({ code }) => code === 'firewall_drops_node' || code === 'firewall_may_drop_node');
  const others = [...heldCauses(findings, cluster), ...otherCausesIn(findings, cluster)];
  return dropped ? [firewallCause(dropped), ...others] : others;
};

/** A node that cannot be reached has the code of its SSH failure as the reason. */
const hasCode = ({ code, params }: Finding, codes: readonly string[]): boolean =>
  codes.includes(code) || (code === 'node_unreachable' && codes.includes(String(params['reason'])));

const otherCausesIn = (findings: Judged['findings'], cluster: Hosts): Cause[] => {
  const explained = new Set<string>();
  return CAUSES.flatMap(([codes, tell]) => {
    const subjects = new Set(findings.filter((finding) => hasCode(finding, codes)).map(({ subject }) => subject));
    const names = [...subjects]
      .filter((subject) => !explained.has(subject))
      .map((subject) => hostName(cluster, subject));
    for (const subject of subjects) explained.add(subject);
    const arbiter = cluster.arbiterName ?? t('the arbiter');
    return names.length === 0 ? [] : [tell({ nodes: listed(names), n: names.length, arbiter })];
  });
};

/** @returns the most important first; empty if nothing is wrong */
export const causesOf = ({ findings }: Judged, cluster: Hosts): Cause[] => {
  const known = commonCausesIn(findings, cluster);
  const first = findings.find(({ severity }) => severity !== 'info');
  if (known.length > 0 || !first) return known;
  const cause = say('', first.code).replace(
    /^(.)(.*)/,
    (_, head: string, rest: string) => `${head.toUpperCase()}${rest}.`,
  );
  return [{ what: cause || first.message, advice: say(first.remedy ?? '') }];
};
