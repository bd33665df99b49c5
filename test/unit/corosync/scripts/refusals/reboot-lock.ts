import { SCRIPTS } from '../../../../../src/corosync/scripts.ts';
import { active, change, DECLINES, fails, file, type Table } from './table.ts';

const MARK = '/run/umpire/reboot-lock';

export const REBOOT_LOCK_TABLES: readonly Table[] = [
  {
    title: 'mark-lock.sh',
    given: file(MARK, 'ended pve2\n'),
    run: change(SCRIPTS.markLock, ['ours', 'pve1', 'ended']),
    does: [MARK],
    cases: [
      ['another lock has come since the plan', 'lock_unknown', file(MARK, 'other pve2\n')],
      ['the mark cannot be written', 'run_not_written', fails('mv', `*${MARK}`)],
    ],
  },
  {
    title: 'mark-lock.sh, to remove the mark',
    given: file(MARK, 'ours pve1\n'),
    run: change(SCRIPTS.markLock, ['ours']),
    does: [MARK],
    cases: [['it is that of another lock', DECLINES, file(MARK, 'other pve2\n')]],
  },
  {
    title: 'set-maintenance.sh',
    run: change(SCRIPTS.setMaintenance, ['enable', 'pve1']),
    does: ['ha-manager crm-command node-maintenance enable pve1'],
    cases: [['ha-manager fails', 'ha_request_failed', fails('ha-manager')]],
  },
  {
    title: 'change-guest.sh, under HA',
    run: change(SCRIPTS.changeGuest, ['vm', 100, 'ha', 'stopped']),
    does: ['ha-manager set vm:100 --state stopped'],
    cases: [['ha-manager fails', 'ha_request_failed', fails('ha-manager')]],
  },
  {
    title: 'change-guest.sh, outside HA',
    run: change(SCRIPTS.changeGuest, ['vm', 100, 'migrate', 'pve2']),
    does: ['systemd-run * --unit=umpire-guest-100 * qm migrate 100 pve2 --online --with-local-disks'],
    cases: [
      ['systemd does not start the command', 'guest_command_failed', fails('systemd-run')],
      ['an earlier command still runs', DECLINES, active('umpire-guest-100.service')],
    ],
  },
];
