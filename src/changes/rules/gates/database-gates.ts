import { CLUSTER_GATES } from './cluster-gates.ts';
import { CONFIG_GATES, KEPT_DEVICE_GATES } from './config-gates.ts';
import { figuresNow } from './figures-now.ts';
import { NO_FINDINGS, withoutNulls, type Gate } from './gate.ts';
import { gateFindings } from './gates.ts';
import { hostFindings } from './host-gates.ts';
import { configOf } from './node-config.ts';
import { deviceFindings } from './own-device.ts';
import { seenArbiter, seenNodes, type SeenNode, type DeviceSituation, type ArbiterFound } from './situation.ts';
import type { QuorumForecast } from '../jobs/plan.ts';
import { DatabaseDirectory } from '../../../corosync/qnetd/nss.ts';
import { error, type Finding } from '../../../kernel/finding.ts';
import { figures, quorumOf } from '../../../votes/rules/arithmetic.ts';
import { notPrepared } from './arbiter-gates.ts';

/** Conditions for replacing a cluster's certificates, in addition to the gates of every change. */
const ROTATION_RULES: readonly Gate<[situation: DeviceSituation]>[] = [
  {
    because:
      'Umpire replaces only certificates that it issued; a cluster that was set up by hand has those of other tools',
    check: ({ cluster: { name, onboarded } }) =>
      onboarded ? NO_FINDINGS : [error('not_onboarded', name, { reason: 'nothing-to-rotate' })],
  },
  {
    because: 'a certificate is proven against qnetd, so qnetd has to answer',
    check: ({ arbiter }) => {
      const facts = seenArbiter(arbiter);
      return facts === null || facts.status.kind === 'known'
        ? NO_FINDINGS
        : [{ ...facts.status.finding, subject: arbiter.name }];
    },
  },
];

/** Why a database must not be replaced, or null if this service installed it. */
export const databaseObstacle = (database: string, directory: string, subject: string): Finding | null => {
  if (/^link nssdb\.umpire-[\w-]+$/.test(database)) return null;
  return error('foreign_nss_database', subject, {
    reason: 'link-changed',
    path: directory,
    found: database,
    isOfNode: directory === DatabaseDirectory.qdevice,
  });
};

/** Conditions for each node. The device does not have to cast its vote, because a new certificate may be what it needs. */
export const nodeObstacles = ({ address, facts }: SeenNode, directory: string): Finding[] =>
  withoutNulls([databaseObstacle(facts.database, directory, address)]);

/** Why the NSS databases of a cluster's nodes cannot be changed now. */
export const databaseFindings = (situation: DeviceSituation): Finding[] => [
  ...gateFindings(situation, (node) => nodeObstacles(node, DatabaseDirectory.qdevice)),
  ...ROTATION_RULES.flatMap((rule) => rule.check(situation)),
  ...configFindings(situation),
];

/** Node votes that must be online, so that the cluster keeps quorum whatever the devices do. */
export const votesWithoutDevices = ({ nodes, device }: DeviceSituation): number =>
  quorumOf(nodes.length + (device?.votes ?? 0));

/** corosync.conf is not changed, but it tells which nodes there are, and whether the device still uses our qnetd. */
const configFindings = (situation: DeviceSituation): readonly Finding[] => {
  const first = seenNodes(situation.nodes)[0];
  const config = first ? configOf(first) : null;
  if (!config?.ok) return config?.findings ?? [];
  return [
    ...[...CONFIG_GATES, ...KEPT_DEVICE_GATES].flatMap((gate) => gate.check(config.value, situation)),
    ...deviceFindings(config.value, situation),
  ];
};

/** The configured votes do not change, but a node that qnetd refuses gets its vote back. */
export const forecastOf = ({ nodes, device }: DeviceSituation): QuorumForecast | null => {
  if (device === null || nodes.length === 0) return null;
  const shape = { nodeCount: nodes.length, device, twoNode: false };
  const after = figures({ ...shape, arbiter: 'up' });
  return { now: figuresNow(nodes, shape), after, afterWithoutQdevice: figures({ ...shape, arbiter: 'down' }) };
};

/** Why the NSS database of an arbiter's qnetd cannot be changed now. */
export const qnetdFindings = (arbiter: ArbiterFound): Finding[] => {
  const { name, found } = arbiter;
  if ('unreachable' in found) return [found.unreachable];
  const { facts } = found;
  const ofHost = hostFindings(facts, name);
  if (!arbiter.prepared) return [...ofHost, notPrepared(name)];
  // Without nodes, only the gates about the arbiter can report anything.
  const gates = CLUSTER_GATES.flatMap((gate) =>
    gate.check({ cluster: { name, kind: 'corosync', onboarded: false }, nodes: [], arbiter }),
  );
  const foreign = databaseObstacle(facts.database, arbiter.place.database, name);
  const readings = [facts.status, facts.clusters].flatMap((reading) =>
    reading.kind === 'known' ? [] : [{ ...reading.finding, subject: name }],
  );
  return [...ofHost, ...gates, ...(foreign ? [foreign] : []), ...readings.slice(0, 1)];
};
