import type { ReadConfig } from './config-gates.ts';
import { NO_FINDINGS } from './gate.ts';
import type { SeenNode, DeviceSituation } from './situation.ts';
import { hasSettingsOf } from '../../../corosync/conf/converge.ts';
import { netDevice } from '../../../corosync/conf/net-device.ts';
import { signOf } from '../../../corosync/facts/signs.ts';
import { error, type Finding } from '../../../kernel/finding.ts';
import type { HostAddress } from '../../../kernel/names.ts';

/** What the device of a node does. */
export const deviceStateOf = ({ facts: { device, units } }: SeenNode): 'voting' | 'running' | 'stopped' => {
  if (device.kind === 'known' && device.value.net.state === 'connected' && device.value.net.pollTimer.castVote)
    return 'voting';
  return units.get('corosync-qdevice.service')?.active === 'active' ? 'running' : 'stopped';
};

/** A condition for each online node. */
export const nodeObstacle = ({ address, facts }: SeenNode): Finding | null =>
  // An undo has to start the device again and see its vote, so a device whose tool does not answer has to be fixed first. The gates cover
  // one that is down or hangs (gates.ts).
  facts.device.kind === 'unknown' && !signOf(facts.signs, 'hung', 'qdevice')
    ? { ...facts.device.finding, subject: address }
    : null;

/** Why the device in corosync.conf is not the expected one. */
export const deviceFindings = (
  { view }: ReadConfig,
  { cluster, arbiter, device }: Pick<DeviceSituation, 'cluster' | 'arbiter' | 'device'>,
): readonly Finding[] => {
  if (device === null) return NO_FINDINGS;
  const found = view.quorum.device;
  if (found === null) return [error('device_not_there', cluster.name, { wasExpected: true })];
  const ours = netDevice(arbiter.address as HostAddress, device.algorithm === 'lms' ? 'lms' : 'ffsplit', arbiter.port);
  if (!ours.ok) return ours.findings;
  if (hasSettingsOf(found, ours.value)) return NO_FINDINGS;
  const { host = '', algorithm = '' } = found.net ?? {};
  return [
    error('device_differs', cluster.name, {
      host,
      algorithm,
      expectedHost: arbiter.address,
      expectedAlgorithm: device.algorithm,
    }),
  ];
};
