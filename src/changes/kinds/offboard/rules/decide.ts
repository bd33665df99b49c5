import { isBeingRenamed, OFFBOARDING_RULES, votesNeeded, type OffboardingSituation } from './rules.ts';
import { CONFIG_GATES, decideConfig, type ReadConfig } from '../../../rules/gates/config-gates.ts';
import { figuresNow } from '../../../rules/gates/figures-now.ts';
import { withoutNulls } from '../../../rules/gates/gate.ts';
import { gateFindings } from '../../../rules/gates/gates.ts';
import { arbiterLeftBehind, notGone } from '../../../rules/gates/gone-arbiter.ts';
import { deviceFindings, nodeObstacle } from '../../../rules/gates/own-device.ts';
import type { QuorumForecast, PlanResult } from '../../../rules/jobs/plan.ts';
import { textsOfChange, type ConfTexts } from '../../../../corosync/conf/change.ts';
import { removeDevice, restoresTwoNode } from '../../../../corosync/conf/edit.ts';
import { info, succeed, warning, type Result } from '../../../../kernel/finding.ts';
import { figures, type Device } from '../../../../votes/rules/arithmetic.ts';

export interface OffboardingDecision extends ConfTexts {
  /** Node votes needed for quorum without the device, and with it once an undo has restored it. */
  readonly votesAfter: number;
  readonly votesRestored: number;
}

/** Decides what an offboarding will write, or why it is refused. */
export const decideOffboarding = (situation: OffboardingSituation): PlanResult<OffboardingDecision> =>
  decideConfig(situation, {
    obstacles: [
      ...gateFindings(
        situation,
        (node) => withoutNulls([nodeObstacle(node)]),
        situation.cluster.onboarded && !isBeingRenamed(situation),
      ),
      ...OFFBOARDING_RULES.flatMap((rule) => rule.check(situation)),
    ],
    check: (config) => [
      // A cluster of three or more nodes is renamed without its device, so the file may have the new name already.
      ...CONFIG_GATES.flatMap((gate) => gate.check(config, situation)).filter(
        ({ code }) => code !== 'cluster_name_differs',
      ),
      ...deviceFindings(config, situation),
    ],
    forecast: () => forecastOf(situation),
    edit: (config) => edit(situation, config),
  });

/** For a cluster whose device another tool has removed. corosync is not touched, so the state of the cluster does not matter. */
export const decideCleanUp = ({ cluster: { name }, arbiter, nodes }: OffboardingSituation): PlanResult<never> => {
  const unreachable = 'unreachable' in arbiter.found ? arbiter.found.unreachable : null;
  const ofArbiter = arbiter.isGone ? (notGone(arbiter, nodes) ?? arbiterLeftBehind(arbiter)) : unreachable;
  return {
    decision: null,
    findings: withoutNulls([ofArbiter, info('device_already_removed', name)]),
    quorum: null,
  };
};

const edit = (situation: OffboardingSituation, { conf, view }: ReadConfig): Result<OffboardingDecision> => {
  const removed = removeDevice(conf, situation.setAside ?? undefined);
  if (!removed.ok) return removed;
  const texts = textsOfChange(conf, removed.value, view.configVersion);
  if (!texts.ok) return texts;
  const { withDevice, without } = votesNeeded(situation);
  // Once two_node is restored, one vote would be enough. But nothing is changed without a majority.
  return succeed({ ...texts.value, votesAfter: without, votesRestored: withDevice }, [
    ...removed.findings,
    ...situation.absent.map(({ address }) => warning('node_left_behind', address)),
    ...(situation.arbiter.isGone ? [arbiterLeftBehind(situation.arbiter)] : []),
  ]);
};

/** The figures for afterwards assume that all nodes are up, because absent ones may return. */
const forecastOf = ({ nodes, absent, device, setAside }: OffboardingSituation): QuorumForecast | null => {
  const nodeCount = nodes.length + absent.length;
  if (device === null || nodeCount === 0) return null;
  const twoNode = restoresTwoNode(setAside);
  const shape = (had: Device | null) => ({ nodeCount, device: had, twoNode: had === null && twoNode });
  const after = figures({ ...shape(null), arbiter: 'down' });
  return { now: figuresNow(nodes, shape(device)), after, afterWithoutQdevice: after };
};
