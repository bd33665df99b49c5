import { textsOfChange, type ConfTexts } from '../../../../corosync/conf/change.ts';
import { addDevice, type SetAside } from '../../../../corosync/conf/edit.ts';
import { netDevice } from '../../../../corosync/conf/net-device.ts';
import { succeed, error, type Result, type Finding } from '../../../../kernel/finding.ts';
import { CONFIG_GATES, decideConfig, KEPT_DEVICE_GATES, type ReadConfig } from '../../../rules/gates/config-gates.ts';
import { withoutNulls, type Gate } from '../../../rules/gates/gate.ts';
import { gateFindings } from '../../../rules/gates/gates.ts';
import type { PlanResult } from '../../../rules/jobs/plan.ts';
import type { HostAddress } from '../../../../kernel/names.ts';
import { adviceFor } from '../../../../votes/rules/advice.ts';
import { deviceFor, forecast, quorumOf, type Device } from '../../../../votes/rules/arithmetic.ts';
import { INSTANCE_RULES } from '../../../rules/gates/instance-rules.ts';
import { deviceObstacles } from '../../../../corosync/conf/check.ts';
import type { SeenNode, ClusterSituation } from '../../../rules/gates/situation.ts';

export interface OnboardingDecision extends ConfTexts {
  readonly device: Device;
  readonly setAside: SetAside;
  /** Node votes needed for quorum with the device, and without it. */
  readonly votesAfter: number;
  readonly votesRestored: number;
}

const LIVE_DATABASE = /^\/etc\/corosync\/qdevice\/net\/nssdb/;

export interface OnboardingSituation extends ClusterSituation {
  readonly acceptOddNodeRisk: boolean;
}

/** Conditions for each node before its cluster gets a device, in addition to the gates of every change. */
export const NODE_RULES: readonly Gate<[node: SeenNode], Finding | null>[] = [
  {
    because: 'Umpire must not replace a device that someone else set up',
    check: ({ address, facts }) => {
      const isActive = facts.units.get('corosync-qdevice.service')?.active === 'active';
      if (facts.device.kind !== 'known' && !isActive) return null;
      return error('device_already_there', address, { found: 'running' });
    },
  },
  {
    because: 'an NSS database that Umpire did not create may belong to another arbiter',
    check: ({ address, facts }) => {
      const path = facts.files.find((file) => LIVE_DATABASE.test(file));
      if (path === undefined) return null;
      return error('foreign_nss_database', address, { reason: 'not-created', path });
    },
  },
];

/** Conditions for adding a device to corosync.conf, in addition to the gates of every change. */
export const CONFIG_RULES: readonly Gate<[config: ReadConfig, situation: OnboardingSituation]>[] = [
  {
    because:
      'some options of corosync rule out a device, and for some of them corosync reports this only after a restart',
    check: ({ conf }, { nodes }) => deviceObstacles(conf, { algorithm: deviceFor(nodes.length).algorithm }),
  },
];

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
