import { error, type Finding } from '../../../kernel/finding.ts';
import { diskOutageRisk } from '../../../corosync/sbd/disk-outage.ts';
import { sbdTimeouts } from '../../../corosync/sbd/outlasts-device.ts';
import type { ConfigGate, ReadConfig } from './config-gates.ts';
import { NO_FINDINGS, withoutNulls } from './gate.ts';
import { seenNodes, type SeenNode } from './situation.ts';

/** Conditions for a change that adds or keeps a device, but not for one that removes it. */
export const KEPT_DEVICE_GATES: readonly ConfigGate[] = [
  {
    because: 'if the device may answer later than the watchdog of sbd waits, sbd resets every node',
    check: (config, { nodes, adjustSbd }) =>
      adjustSbd ? NO_FINDINGS : withoutNulls(seenNodes(nodes).map((node) => sbdFinding(node, config))),
  },
  {
    // A device that is there already stays, and fails a check: refusing its renewals would only add a second risk.
    because: 'a new device must not make sbd reset every node at an outage of its disk',
    check: ({ view }, { nodes }) =>
      view.quorum.device ? NO_FINDINGS : withoutNulls(seenNodes(nodes).map(sbdDiskFinding)),
  },
];

const sbdDiskFinding = ({ address, facts: { sbdDisk } }: SeenNode): Finding | null => {
  const detail = sbdDisk && diskOutageRisk(address, sbdDisk, null);
  return detail ? error('sbd_would_need_its_disk', address, { detail }) : null;
};

const sbdFinding = ({ address, facts: { sbd } }: SeenNode, { view }: ReadConfig): Finding | null => {
  if (sbd === null) return null;
  const { watchdog, sync, outlasts, setting } = sbdTimeouts(sbd, view.quorum.device);
  const params = { watchdogSeconds: watchdog, syncSeconds: sync };
  if (!outlasts) return error('sbd_timeout_too_short', address, { ...params, setting });
  // If there already is a device, the running sbd has proved that it tolerates one.
  if (!sbd.isChangedSinceStart || view.quorum.device !== null) return null;
  return error('sbd_settings_not_applied', address, params);
};
