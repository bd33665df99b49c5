import { error, type Finding } from '../../../../kernel/finding.ts';
import type { Gate } from '../../../rules/gates/gate.ts';
import type { SeenNode } from '../../../rules/gates/situation.ts';

const LIVE_DATABASE = /^\/etc\/corosync\/qdevice\/net\/nssdb/;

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
