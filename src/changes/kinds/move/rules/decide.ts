import { CONFIG_GATES, decideConfig, KEPT_DEVICE_GATES, type ReadConfig } from '../../../rules/gates/config-gates.ts';
import { forecastOf, nodeObstacles } from '../../../rules/gates/database-gates.ts';
import { withoutNulls } from '../../../rules/gates/gate.ts';
import { gateFindings } from '../../../rules/gates/gates.ts';
import { nameFindings, INSTANCE_RULES } from '../../../rules/gates/instance-rules.ts';
import { deviceFindings, nodeObstacle } from '../../../rules/gates/own-device.ts';
import { seenNodes, type ArbiterFound, type DeviceSituation } from '../../../rules/gates/situation.ts';
import type { PlanResult } from '../../../rules/jobs/plan.ts';
import { handOverObstacles, commonQnetd, type Sides } from '../../../steps/hand-over/rules/sides.ts';
import { textsOfChange, type ConfTexts } from '../../../../corosync/conf/change.ts';
import { withDevicePort } from '../../../../corosync/conf/edit.ts';
import { DatabaseDirectory } from '../../../../corosync/qnetd/nss.ts';
import { error, succeed, type Finding, type Result } from '../../../../kernel/finding.ts';
import { quorumOf } from '../../../../votes/rules/arithmetic.ts';

export interface MovingSituation extends DeviceSituation {
  /** The new instance. `arbiter` is the current one. */
  readonly to: ArbiterFound;
  /** The names of the clusters that are registered for the new instance, connected or not. */
  readonly namesThere: readonly string[];
}

export interface MovingDecision extends ConfTexts {
  /** Node votes needed for quorum while no device votes. corosync still expects the device's votes then. */
  readonly votes: number;
  readonly sides: Sides;
}

/** Decides what a move will write, or why it is refused. */
export const decideMove = (situation: MovingSituation): PlanResult<MovingDecision> =>
  decideConfig(situation, {
    obstacles: obstacles(situation),
    check: (config) => [
      ...[...CONFIG_GATES, ...KEPT_DEVICE_GATES].flatMap((gate) => gate.check(config, situation)),
      ...deviceFindings(config, situation),
    ],
    // The votes are the same afterwards.
    forecast: () => forecastOf(situation),
    edit: (config) => edit(situation, config),
  });

const obstacles = (situation: MovingSituation): Finding[] => {
  const { cluster, to, namesThere } = situation;
  const { name } = cluster;
  return [
    ...(cluster.onboarded ? [] : [error('not_onboarded', name, { reason: 'nothing-to-move' })]),
    ...gateFindings(situation, (node) => [
      ...withoutNulls([nodeObstacle(node)]),
      ...nodeObstacles(node, DatabaseDirectory.qdevice),
    ]),
    ...('unreachable' in to.found ? [to.found.unreachable] : []),
    ...INSTANCE_RULES.flatMap((rule) => rule.check({ cluster, arbiter: to })),
    ...nameFindings(name, namesThere),
    ...handOverObstacles(seenNodes(situation.nodes)),
  ];
};

const edit = ({ nodes, device, to }: MovingSituation, { conf, view }: ReadConfig): Result<MovingDecision> => {
  const changed = withDevicePort(conf, to.port);
  if (!changed.ok) return changed;
  const texts = textsOfChange(conf, changed.value, view.configVersion);
  if (!texts.ok) return texts;
  const configured = view.quorum.device?.net;
  const sides: Sides = {
    previous: configured ? commonQnetd(seenNodes(nodes), configured) : null,
    next: { host: to.address, port: to.port, tls: 'required' },
  };
  return succeed({ ...texts.value, sides, votes: quorumOf(nodes.length + (device?.votes ?? 0)) });
};
