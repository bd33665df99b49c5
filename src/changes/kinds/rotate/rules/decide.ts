import { hasError, type Finding } from '../../../../kernel/finding.ts';
import { CONFIG_GATES } from '../../../rules/gates/config-gates.ts';
import { gateFindings } from '../../../rules/gates/gates.ts';
import { KEPT_DEVICE_GATES } from '../../../rules/gates/kept-device-gates.ts';
import { configOf } from '../../../rules/gates/node-config.ts';
import { seenNodes } from '../../../rules/gates/situation.ts';
import type { QuorumForecast, Verdict } from '../../../rules/jobs/plan.ts';
import { deviceFindings } from '../../offboard/rules/rules.ts';
import { DatabaseDirectory } from '../../../../corosync/qnetd/nss.ts';
import { figures, quorumOf } from '../../../../votes/rules/arithmetic.ts';
import { proofFor, type Proof } from './proof.ts';
import { nodeObstacles, ROTATION_RULES } from '../../../rules/gates/database-gates.ts';
import type { DatabaseSituation, RotationSituation } from './situation.ts';

export interface RotationDecision {
  /** How to prove each node's new certificate, by the node's inventory id. */
  readonly proofs: ReadonlyMap<string, Proof>;
  /** Node votes that must be online, so that the cluster keeps quorum whatever the devices do. */
  readonly votes: number;
}

/** Decides how to rotate a cluster's certificates, or why this is refused. */
export const decideRotation = (situation: RotationSituation): Verdict<RotationDecision> => {
  const nodes = seenNodes(situation.nodes);
  const proofs = nodes.map((node) => [node.id, proofFor(situation.proof, node)] as const);
  const findings = [...databaseFindings(situation), ...proofs.flatMap(([, proof]) => proof.findings)];
  const quorum = forecastOf(situation);
  if (hasError(findings)) return { decision: null, findings, quorum };
  const chosen = new Map(proofs.flatMap(([id, proof]) => (proof.ok ? [[id, proof.value] as const] : [])));
  return { decision: { proofs: chosen, votes: votesWithoutDevices(situation) }, findings, quorum };
};

/** Why the NSS databases of a cluster's nodes cannot be changed now. */
export const databaseFindings = (situation: DatabaseSituation): Finding[] => [
  ...gateFindings(situation, (node) => nodeObstacles(node, DatabaseDirectory.qdevice)),
  ...ROTATION_RULES.flatMap((rule) => rule.check(situation)),
  ...configFindings(situation),
];

/** Node votes that must be online, so that the cluster keeps quorum whatever the devices do. */
export const votesWithoutDevices = ({ nodes, device }: DatabaseSituation): number =>
  quorumOf(nodes.length + (device?.votes ?? 0));

/** corosync.conf is not changed, but it tells which nodes there are, and whether the device still uses our qnetd. */
const configFindings = (situation: DatabaseSituation): readonly Finding[] => {
  const first = seenNodes(situation.nodes)[0];
  const config = first ? configOf(first) : null;
  if (!config?.ok) return config?.findings ?? [];
  return [
    ...[...CONFIG_GATES, ...KEPT_DEVICE_GATES].flatMap((gate) => gate.check(config.value, situation)),
    ...deviceFindings(config.value, situation),
  ];
};

/** The votes do not change. */
export const forecastOf = ({ nodes, device }: DatabaseSituation): QuorumForecast | null => {
  if (device === null || nodes.length === 0) return null;
  const shape = { nodeCount: nodes.length, device, twoNode: false };
  const now = figures({ ...shape, arbiter: 'up' });
  return { now, after: now, afterWithoutQdevice: figures({ ...shape, arbiter: 'down' }) };
};
