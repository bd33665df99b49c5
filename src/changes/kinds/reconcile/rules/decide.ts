import { notRenamed, RECONCILE_RULES } from './rules.ts';
import type { ReconcilingSituation } from './membership.ts';
import { CONFIG_GATES, decideConfig, KEPT_DEVICE_GATES } from '../../../rules/gates/config-gates.ts';
import { figuresNow } from '../../../rules/gates/figures-now.ts';
import { NO_FINDINGS } from '../../../rules/gates/gate.ts';
import { gateFindings } from '../../../rules/gates/gates.ts';
import { deviceStateOf } from '../../../rules/gates/own-device.ts';
import { seenNodes, type SeenNode } from '../../../rules/gates/situation.ts';
import type { QuorumForecast, PlanResult } from '../../../rules/jobs/plan.ts';
import type { ConfigEdit, DeviceWork } from '../../../steps/device/rules/device-work.ts';
import {
  handOverObstacles,
  changesQnetd,
  commonQnetd,
  isInHandOver,
  type Sides,
} from '../../../steps/hand-over/rules/sides.ts';
import { textsOfChange } from '../../../../corosync/conf/change.ts';
import { deviceObstacles } from '../../../../corosync/conf/check.ts';
import { withSettingsOf } from '../../../../corosync/conf/converge.ts';
import { addDevice, type SetAside } from '../../../../corosync/conf/edit.ts';
import { netDevice, type NetDevice } from '../../../../corosync/conf/net-device.ts';
import { withoutNodes } from '../../../../corosync/conf/nodelist.ts';
import { print } from '../../../../corosync/conf/print.ts';
import type { ConfDevice } from '../../../../corosync/conf/read-device.ts';
import type { ConfView } from '../../../../corosync/conf/read.ts';
import { without } from '../../../../corosync/conf/rewrite.ts';
import { isWithin, type CorosyncConf } from '../../../../corosync/conf/tree.ts';
import { fail, succeed, warning, type Finding, type Result } from '../../../../kernel/finding.ts';
import type { HostAddress } from '../../../../kernel/names.ts';
import { adviceFor } from '../../../../votes/rules/advice.ts';
import { deviceFor, figures, quorumOf, type Device } from '../../../../votes/rules/arithmetic.ts';

/** Decides what a cluster lacks, or why it cannot be changed now. */
export const decideReconciliation = (situation: ReconcilingSituation): PlanResult<DeviceWork> => {
  const device = deviceWanted(situation);
  return decideConfig(situation, {
    obstacles: [
      ...gateFindings(situation, undefined, false),
      ...RECONCILE_RULES.flatMap((rule) => rule.check(situation)),
    ],
    check: (config) => [
      ...[...CONFIG_GATES, ...KEPT_DEVICE_GATES].flatMap((gate) => gate.check(config, situation)),
      ...adviceOn(situation, device),
    ],
    forecast: () => forecastOf(situation, device),
    edit: () => workFor(situation, device),
  });
};

const FFSPLIT: Device = { algorithm: 'ffsplit', votes: 1 };

/** The node list may change only under ffsplit: lms counts a new node's votes before it is there. */
const deviceWanted = (situation: ReconcilingSituation): Device => {
  const { nodes, config, nodesWillChange } = situation;
  const present = deviceIn(config.view);
  // The way from ffsplit to lms reloads while no device runs, so the nodes must be quorate on their own before that.
  const mustStay = present?.algorithm === 'ffsplit' && nodes.length < quorumOf(config.view.nodes.length + 1);
  return present && (nodesWillChange || mustStay) ? FFSPLIT : deviceFor(nodes.length);
};

const deviceIn = ({ nodes, quorum: { device } }: ConfView): Device | null =>
  device && {
    algorithm: device.net?.algorithm === 'ffsplit' ? 'ffsplit' : 'lms',
    votes: device.votes ?? nodes.length - 1,
  };

/** A cluster that already has a device has accepted one, so only the switch to lms is a question (`questions.ts`). */
const adviceOn = (
  { nodes, config, cluster, acceptOddNodeRisk }: ReconcilingSituation,
  device: Device,
): readonly Finding[] => {
  const nodeCount = nodes.length;
  const present = deviceIn(config.view);
  if (!present && !cluster.onboarded) return adviceFor({ nodeCount, acceptOddNodeRisk });
  if (device.algorithm !== deviceFor(nodeCount).algorithm) {
    return [warning('device_provisional', cluster.name, { nodeCount })];
  }
  if (present?.algorithm === device.algorithm) return NO_FINDINGS;
  const advice = adviceFor({ nodeCount, acceptOddNodeRisk: true });
  if (device.algorithm !== 'lms') return advice;
  const params = { nodeCount, isOnboarded: cluster.onboarded, hasDevice: present !== null };
  return [...advice, warning('switches_to_lms', cluster.name, params)];
};

const forecastOf = ({ nodes, config: { view } }: ReconcilingSituation, device: Device): QuorumForecast => {
  const after = { nodeCount: nodes.length, device, twoNode: false };
  return {
    now: figuresNow(nodes, { nodeCount: view.nodes.length, device: deviceIn(view), twoNode: view.quorum.twoNode }),
    after: figures({ ...after, arbiter: 'up' }),
    afterWithoutQdevice: figures({ ...after, arbiter: 'down' }),
  };
};

const workFor = (situation: ReconcilingSituation, device: Device): Result<DeviceWork> => {
  const { arbiter, certified } = situation;
  const wanted = netDevice(arbiter.address as HostAddress, device.algorithm, arbiter.port);
  if (!wanted.ok) return wanted;
  const edited = editFor(situation, wanted.value);
  if (!edited.ok) return edited;
  const edit = edited.value;
  const behind = notRenamed(situation);
  const nodes = seenNodes(situation.nodes).filter(({ id }) => !behind.some((node) => node.id === id));
  const sides = sidesOf(situation, wanted.value);
  const isMoving = sides !== null && changesQnetd(sides);
  // A database must accept only one of two qnetds. A device that runs without voting may have any fault in its database.
  const certify = nodes.filter((node) => isMoving || !certified.includes(node.id) || deviceStateOf(node) === 'running');
  const concernsAll = edit !== null || nodes.some((node) => runsOtherwise(node, wanted.value) || isInHandOver(node));
  const start = nodes.filter((node) => concernsAll || certify.includes(node) || deviceStateOf(node) !== 'voting');
  const stop = (sides ? behind : nodes).filter((node) => deviceStateOf(node) !== 'stopped');
  const obstacles = sides ? handOverObstacles(start) : [];
  if (obstacles.length > 0) return fail(...obstacles);
  const votes = quorumOf(situation.nodes.length + device.votes);
  return succeed({ device, votes, edit, certify, start, stop, sides });
};

const sidesOf = ({ nodes, config }: ReconcilingSituation, { host, port, tls }: NetDevice): Sides | null => {
  const present = config.view.quorum.device;
  if (present === null) return null;
  return { previous: present.net && commonQnetd(seenNodes(nodes), present.net), next: { host, port, tls } };
};

/** A device reads its settings only when it starts. */
const runsOtherwise = ({ facts: { device } }: SeenNode, wanted: NetDevice): boolean =>
  device.kind === 'known' &&
  (['host', 'port', 'tls', 'algorithm'] as const).some((key) => device.value.net[key] !== wanted[key]);

const editFor = (
  { config: { conf, view }, dead, nodes }: ReconcilingSituation,
  wanted: NetDevice,
): Result<ConfigEdit | null> => {
  const present = view.quorum.device;
  // Even an undo leaves dead nodes off the list: with them, the others might lack the votes for the reload.
  const shorter = withoutNodes(conf, dead);
  const changed = present ? adapted(shorter, wanted) : addDevice(shorter, wanted);
  if (!changed.ok) return changed;
  if (print(changed.value.conf) === print(conf)) return succeed(null);
  const texts = textsOfChange(shorter, changed.value.conf, view.configVersion);
  if (!texts.ok) return texts;
  return succeed({
    ...texts.value,
    before: { ...texts.value.before, text: print(conf) },
    how: present ? momentOfEdit(present, wanted, dead.length > 0) : 'add',
    votesRestored: quorumOf(nodes.length + (present ? (present.votes ?? nodes.length - 1) : 0)),
    setAside: changed.value.setAside,
  });
};

const momentOfEdit = (present: ConfDevice, wanted: NetDevice, dropsNodes: boolean): ConfigEdit['how'] => {
  // A device that runs ffsplit ends itself, and drops its vote, when it reads the votes of lms.
  const endsDevices = present.net?.algorithm === 'ffsplit' && wanted.algorithm === 'lms';
  if (dropsNodes && !endsDevices) return 'shorten';
  return present.net?.algorithm === wanted.algorithm && present.votes === wanted.votes ? 'follow' : 'in-gap';
};

const adapted = (conf: CorosyncConf, wanted: NetDevice): Result<{ conf: CorosyncConf; setAside?: SetAside }> => {
  const changed = withSettingsOf(conf, wanted);
  const obstacles = deviceObstacles(without(changed, (path) => isWithin(path, 'quorum.device')));
  return obstacles.length > 0 ? fail(...obstacles) : succeed({ conf: changed });
};

/** The nodes whose device would not start after a reboot. One that is stopped is enabled by the step that starts it, unless it is masked. */
export const nodesToEnable = (nodes: readonly SeenNode[], { stop }: Pick<DeviceWork, 'stop'>): SeenNode[] =>
  nodes.filter((node) => {
    const state = node.facts.units.get('corosync-qdevice.service')?.enabled ?? '';
    const keepsRunning = deviceStateOf(node) !== 'stopped' && !stop.some(({ id }) => id === node.id);
    return state.startsWith('masked') || (keepsRunning && ['disabled', 'enabled-runtime'].includes(state));
  });
