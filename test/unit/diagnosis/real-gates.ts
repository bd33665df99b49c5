import { decideReconciliation } from '../../../src/changes/kinds/reconcile/rules/decide.ts';
import { decideRotation } from '../../../src/changes/kinds/rotate/rules/decide.ts';
import { decideStart } from '../../../src/changes/kinds/start-device/rules/decide.ts';
import { configOf } from '../../../src/changes/rules/gates/node-config.ts';
import { seenNodes, type NodeFound } from '../../../src/changes/rules/gates/situation.ts';
import type { NodeFacts } from '../../../src/corosync/facts/node-facts.ts';
import type { Finding } from '../../../src/kernel/finding.ts';
import type { ClusterViews, NodeView } from '../../../src/votes/rules/views.ts';
import { onboarded } from '../changes/offboard/rules/situations.ts';
import { ARBITER } from '../changes/onboard/rules/situations.ts';

export const JOB_KINDS = ['reconcile', 'rotate', 'start-device'] as const;
export type JobKind = (typeof JOB_KINDS)[number];

const unitOf = ({ kind }: { readonly kind: string }) => ({
  active: kind === 'down' ? 'inactive' : 'active',
  enabled: 'enabled',
});

const withoutDevice = (config: string | null): string =>
  btoa(atob(config ?? '').replace(/ {2}device \{[^]*?\n {2}\}\n/, ''));

/** What a plan would find on a node that shows this, and is healthy otherwise. */
const foundIn = (view: NodeView, healthy: NodeFacts): NodeFound['found'] => {
  if ('unreachable' in view) return { unreachable: view.unreachable };
  const { quorum, device, hold, details: { forcedVotes, obstacle } = {} } = view;
  return {
    facts: {
      ...healthy,
      quorum,
      device,
      forcedVotes,
      config: view.deviceIsConfigured === false ? withoutDevice(healthy.config) : healthy.config,
      database: obstacle === 'device_not_installed' ? 'absent' : 'link nssdb.umpire-1',
      files: hold ? ['/etc/corosync/qdevice/umpire-hold'] : [],
      signs: obstacle === 'package_manager_running' ? [{ kind: 'package-lock', detail: 'apt 1 /lock' }] : [],
      units: new Map([
        ['corosync.service', unitOf(quorum)],
        ['corosync-qdevice.service', unitOf(device)],
      ]),
    },
  };
};

const HEALTHY = new Map([2, 3, 4].map((nodeCount) => [nodeCount, onboarded({ nodeCount })]));

/**
 * Plans a job with the real gates, on hosts that are as these views show them.
 * @param qnetd the one on record
 * @returns why it is refused
 */
export const refusalOf = (kind: JobKind, views: ClusterViews, qnetd: { host: string; port: number }): Finding[] => {
  const base = HEALTHY.get(views.nodes.length);
  const healthy = seenNodes(base?.nodes ?? []);
  const config = healthy[0] && configOf(healthy[0]);
  if (!base || !config?.ok || !('facts' in base.arbiter.found) || !views.arbiter) throw new Error('no such cluster');
  const nodes = healthy.map(({ id, address, facts }, at) => ({
    id,
    address,
    found: foundIn(views.nodes[at] as NodeView, facts),
  }));
  const { reading } = views.arbiter;
  const answers = reading.kind === 'known' ? {} : { status: reading, clusters: reading };
  const arbiter = { ...base.arbiter, found: { facts: { ...base.arbiter.found.facts, ...answers } } };
  const situation = { ...base, nodes, arbiter };
  const { findings } = {
    'start-device': () => decideStart({ nodes, qnetd, otherArbiters: [] }),
    rotate: () => decideRotation({ ...situation, proof: 'auto' }),
    reconcile: () =>
      decideReconciliation({
        ...situation,
        config: config.value,
        dead: [],
        certified: nodes.map(({ id }) => id),
        isNewThere: false,
        namesThere: [],
        connected: [],
        nodesWillChange: false,
        acceptOddNodeRisk: false,
      }),
  }[kind]();
  return findings.filter(({ severity }) => severity === 'error');
};

export const RECORDED_QNETD = { host: ARBITER.address, port: ARBITER.port };
