import { SCRIPTS } from '../../../../src/corosync/scripts.ts';
import { call, onNode, type NodeCase } from '../case.ts';

export const LOCK = '01900000-0000-7000-8000-000000000001';
const NEXT = '01900000-0000-7000-8000-000000000002';

export const MARK_LOCK = call(SCRIPTS.markLock, [LOCK, 'pve1']);
const earlier = [MARK_LOCK];

const asking = (script: typeof SCRIPTS.changeGuest, args: string, lastPveCommand: string): NodeCase[] =>
  onNode(call(script, args.split(' ')), { [`runs ${lastPveCommand}`]: { changes: { lastPveCommand } } });

export const REBOOT_LOCK: readonly NodeCase[] = [
  ...onNode(MARK_LOCK, {
    'notes the lock and its node': { changes: { lockMark: `${LOCK} pve1` } },
    'keeps the mark of another lock': {
      earlier,
      call: call(SCRIPTS.markLock, [NEXT, 'pve2']),
      refuses: 'lock_unknown',
    },
    'replaces that of a lock that has ended': {
      earlier,
      call: call(SCRIPTS.markLock, [NEXT, 'pve2', LOCK]),
      changes: { lockMark: `${NEXT} pve2` },
    },
    'removes its own': { earlier, call: call(SCRIPTS.markLock, [LOCK]), changes: { lockMark: null } },
    'removes no other': { earlier, call: call(SCRIPTS.markLock, [NEXT]) },
  }),
  ...onNode(call(SCRIPTS.setMaintenance, ['enable', 'pve1']), {
    'refuses if HA does': { injected: (host) => host.fails('ha-manager'), refuses: 'ha_request_failed' },
  }),
  ...asking(SCRIPTS.setMaintenance, 'disable pve1', 'ha-manager crm-command node-maintenance disable pve1'),
  ...asking(SCRIPTS.changeGuest, 'ct 100 ha started', 'ha-manager set ct:100 --state started'),
  ...asking(SCRIPTS.changeGuest, 'vm 100 migrate pve2', 'qm migrate 100 pve2 --online --with-local-disks'),
  ...asking(SCRIPTS.changeGuest, 'ct 100 migrate pve2', 'pct migrate 100 pve2 --restart'),
  ...asking(SCRIPTS.changeGuest, 'vm 100 shutdown', 'qm shutdown 100 --timeout 300'),
  ...asking(SCRIPTS.changeGuest, 'ct 100 shutdown', 'pct shutdown 100 --timeout 300'),
  ...asking(SCRIPTS.changeGuest, 'vm 100 start', 'qm start 100'),
  ...asking(SCRIPTS.changeGuest, 'ct 100 start', 'pct start 100'),
];
