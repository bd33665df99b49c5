import { textsOfChange, type ConfTexts } from '../../../../corosync/conf/change.ts';
import { addDevice, type SetAside } from '../../../../corosync/conf/edit.ts';
import { netDevice } from '../../../../corosync/conf/net-device.ts';
import { succeed, type Result } from '../../../../kernel/finding.ts';
import { CONFIG_GATES, type ReadConfig } from '../../../rules/gates/config-gates.ts';
import { decideConfig } from '../../../rules/gates/decide-config.ts';
import { withoutNulls } from '../../../rules/gates/gate.ts';
import { gateFindings } from '../../../rules/gates/gates.ts';
import { KEPT_DEVICE_GATES } from '../../../rules/gates/kept-device-gates.ts';
import type { PlanResult } from '../../../rules/jobs/plan.ts';
import type { HostAddress } from '../../../../kernel/names.ts';
import { adviceFor } from '../../../../votes/rules/advice.ts';
import { deviceFor, forecast, quorumOf, type Device } from '../../../../votes/rules/arithmetic.ts';
import { INSTANCE_RULES } from '../../../rules/gates/instance-rules.ts';
import { CONFIG_RULES } from './config-rules.ts';
import { NODE_RULES } from './node-rules.ts';
import type { OnboardingSituation } from './situation.ts';

export interface OnboardingDecision extends ConfTexts {
  readonly device: Device;
  readonly setAside: SetAside;
  /** Node votes needed for quorum with the device, and without it. */
  readonly votesAfter: number;
  readonly votesRestored: number;
}

/** Decides what an onboarding will write, or why it is refused. */
export const decideOnboarding = (situation: OnboardingSituation): PlanResult<OnboardingDecision> => {
  const nodeCount = situation.nodes.length;
  const { acceptOddNodeRisk } = situation;
  return decideConfig(situation, {
    obstacles: [
      ...gateFindings(situation, (node) => withoutNulls(NODE_RULES.map((rule) => rule.check(node))), false),
      ...INSTANCE_RULES.flatMap((rule) => rule.check(situation)),
    ],
    check: (config) => [
      ...[...CONFIG_GATES, ...KEPT_DEVICE_GATES, ...CONFIG_RULES].flatMap((gate) => gate.check(config, situation)),
      ...adviceFor({ nodeCount, acceptOddNodeRisk }),
    ],
    forecast: ({ view }) => forecast(nodeCount, { twoNode: view.quorum.twoNode }),
    edit: (config) => edit(situation, config),
  });
};

const edit = (situation: OnboardingSituation, { conf, view }: ReadConfig): Result<OnboardingDecision> => {
  const { arbiter, nodes } = situation;
  const device = deviceFor(nodes.length);
  const written = netDevice(arbiter.address as HostAddress, device.algorithm, arbiter.port);
  if (!written.ok) return written;
  const added = addDevice(conf, written.value);
  if (!added.ok) return added;
  const texts = textsOfChange(conf, added.value.conf, view.configVersion);
  if (!texts.ok) return texts;
  return succeed({
    ...texts.value,
    device,
    setAside: added.value.setAside,
    votesAfter: quorumOf(nodes.length + device.votes),
    // Once two_node is restored, one vote would be enough. But an undo is safe only while all nodes that were online still are.
    votesRestored: quorumOf(nodes.length),
  });
};
