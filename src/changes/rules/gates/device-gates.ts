import { error } from '../../../kernel/finding.ts';
import { signOf } from '../../../corosync/facts/signs.ts';
import type { NodeGate } from './node-gates.ts';

/** Conditions for the device on each node of a cluster that has one. */
export const DEVICE_GATES: readonly NodeGate[] = [
  {
    because: 'if the device’s vote is already missing, one more failure may cost the quorum',
    check: ({ address, facts }) => {
      const isActive = facts.units.get('corosync-qdevice.service')?.active === 'active';
      if (isActive && facts.device.kind !== 'down') return null;
      const message = `corosync-qdevice does not run on ${address}. Run "umpire reconcile", which starts it and gives it a certificate if it has none.`;
      return error('qdevice_down', address, message);
    },
  },
  {
    because: 'a device that hangs casts no vote and cannot be controlled',
    check: ({ address, facts }) => {
      if (!signOf(facts.signs, 'hung', 'qdevice')) return null;
      const message = `corosync-qdevice on ${address} runs but does not answer. Run "umpire reconcile", which restarts it.`;
      return error('qdevice_hung', address, message);
    },
  },
];
