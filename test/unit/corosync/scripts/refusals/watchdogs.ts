import { REARM_HA, SCRIPTS } from '../../../../../src/corosync/scripts.ts';
import { STATE } from '../sandbox/sandbox.ts';
import {
  active,
  all,
  base64,
  change,
  corosync,
  DECLINES,
  directory,
  fails,
  file,
  ignores,
  missing,
  on,
  prints,
  type Run,
  type Step,
  type Table,
} from './table.ts';

const TIMER = 'umpire-ha-1';
const THE_TIMER = `*${TIMER}*`;
const HA_STATUS = '/etc/pve/ha/manager_status';
const DISARMED = '{"disarm":{"mode":"freeze","state":"disarmed"}}';
const [DISARM, ARM] = ['ha-manager crm-command disarm-ha freeze', 'ha-manager crm-command arm-ha'];
const haBecomes = (status: string): Step => on('ha-manager', '*', `echo '${status}' >${HA_STATUS}`);

const [TWO_NODE_MARK, MAINTENANCE_MARK] = ['/run/umpire/two-node', '/var/lib/umpire/maintenance-mode'];
const setTwoNode = (value: number): string => `corosync-cmapctl -s quorum.two_node u8 ${value}`;
const SUSPENDED = [TWO_NODE_MARK, setTwoNode(0)];
const twoNode = (value: number, away = 0): Step => corosync({ away, keys: [`quorum.two_node (u8) = ${value}`] });
const property = (value: string): Step => prints('crm_attribute', '*--query*', value);
const rejectsUpdate = fails('crm_attribute', '*--update*');
const busy = prints('crmadmin', '--status *', 'S_TRANSITION_ENGINE');
const idle = all(
  prints('cibadmin', '*', [1, 2].map((id) => `<node_state id="${id}" join="member">`).join('\n')),
  prints('crmadmin', '--dc_lookup', 'Designated Controller is: node1'),
  prints('crmadmin', '--status *', 'S_IDLE'),
);

const SBD = '/etc/default/sbd';
const [SBD_FROM, SBD_TO] = ['SBD_WATCHDOG_TIMEOUT=5\n', 'SBD_WATCHDOG_TIMEOUT=35\n'];
const [STOP_PACEMAKER, STOP_SBD] = ['systemctl stop pacemaker.service', 'systemctl kill * sbd.service'];
const SBD_CHANGED = [STOP_PACEMAKER, STOP_SBD, SBD];
const setSbdTimeout = (nodes: number): Run =>
  change(SCRIPTS.setSbdTimeout, [35, nodes], { PAYLOAD_FROM: base64(SBD_FROM), PAYLOAD_TO: base64(SBD_TO) });
const slowDevice = corosync({ keys: ['quorum.device.model (str) = net', 'quorum.device.sync_timeout (u32) = 36000'] });

export const WATCHDOG_TABLES: readonly Table[] = [
  {
    title: 'disarm-ha.sh',
    given: all(file(HA_STATUS, '{}'), haBecomes(DISARMED)),
    run: change(SCRIPTS.disarmHa, [TIMER, 'leads', 600], { PAYLOAD_REARM: REARM_HA.text }),
    does: [`systemctl start ${TIMER}.timer`, DISARM],
    cases: [
      ['the timer does not start', 'ha_not_disarmed: timer', fails('systemctl', 'start *'), { after: [THE_TIMER] }],
      ['ha-manager fails', 'ha_not_disarmed: failed', fails('ha-manager'), { after: [THE_TIMER] }],
      ['HA stays armed', 'ha_not_disarmed: two minutes', ignores('ha-manager'), { after: [THE_TIMER] }],
    ],
  },
  {
    title: 'arm-ha.sh',
    given: all(file('/etc/pve/corosync.conf'), file(`/etc/pve/${TIMER}`), file(HA_STATUS, DISARMED), haBecomes('{}')),
    run: change(SCRIPTS.armHa, [TIMER]),
    does: [ARM, `systemctl stop ${TIMER}.timer *`],
    cases: [
      ['ha-manager fails', 'ha_not_armed', fails('ha-manager')],
      ['HA stays disarmed', 'ha_not_armed', ignores('ha-manager')],
      ['/etc/pve is empty', 'ha_not_armed', missing('/etc/pve')],
      ['it was not this job that disarmed HA', DECLINES, missing(`/etc/pve/${TIMER}`), { after: [THE_TIMER] }],
    ],
  },
  {
    title: 'pause-pacemaker.sh',
    given: all(idle, twoNode(1)),
    run: change(SCRIPTS.pausePacemaker, [2, 'leads']),
    does: [...SUSPENDED, 'crm_attribute * maintenance-mode --update=true'],
    cases: [
      ['Pacemaker is busy', 'pacemaker_not_settled', busy],
      ['quorum needs two_node', 'votes_missing', twoNode(1, 1)],
      ['two_node cannot be noted for the undo', 'run_not_written', fails('mv', '*/two-node')],
      [
        'two_node cannot be suspended',
        'two_node_not_set',
        fails('corosync-cmapctl', '-s *'),
        { after: [TWO_NODE_MARK] },
      ],
      [
        'the old mode cannot be noted for the undo',
        'pacemaker_not_changed',
        directory(MAINTENANCE_MARK),
        { after: SUSPENDED },
      ],
      [
        'maintenance mode cannot be set',
        'pacemaker_not_changed',
        rejectsUpdate,
        { after: [...SUSPENDED, MAINTENANCE_MARK] },
      ],
    ],
  },
  {
    title: 'resume-pacemaker.sh',
    given: all(idle, twoNode(0), file(TWO_NODE_MARK, '1\n'), file(MAINTENANCE_MARK, 'false\n')),
    run: change(SCRIPTS.resumePacemaker, [2]),
    does: [setTwoNode(1), 'crm_attribute * maintenance-mode --update=false'],
    cases: [
      [
        'a node has not joined Pacemaker',
        'pacemaker_not_settled',
        prints('cibadmin', '*', '<node_state id="1" join="member">'),
      ],
      ['two_node cannot be restored', 'two_node_not_set', fails('corosync-cmapctl', '-s *')],
      ['maintenance mode cannot be ended', 'pacemaker_not_changed', rejectsUpdate, { after: [setTwoNode(1)] }],
    ],
  },
  {
    title: 'set-fencing-timeout.sh',
    given: property('10s'),
    run: change(SCRIPTS.setFencingTimeout, ['stonith-watchdog-timeout', '10s', '70s']),
    does: ['crm_attribute * --update=70s'],
    cases: [
      ['the property cannot be read', 'pacemaker_not_changed', fails('crm_attribute', '*--query*')],
      ['the property was changed since the plan', 'sbd_settings_changed', property('20s')],
      ['the property cannot be set', 'pacemaker_not_changed', rejectsUpdate],
    ],
  },
  {
    title: 'set-sbd-timeout.sh',
    given: all(
      idle,
      corosync(),
      property('true'),
      file(SBD, SBD_FROM),
      active('pacemaker.service'),
      active('sbd.service'),
      on('systemctl', 'start pacemaker.service', `echo 77 >${STATE}/units/sbd.service`),
    ),
    run: setSbdTimeout(2),
    does: [...SBD_CHANGED, 'systemctl start pacemaker.service'],
    cases: [
      ['the settings were edited since the plan', 'sbd_settings_changed', file(SBD, 'SBD_WATCHDOG_TIMEOUT=6\n')],
      ['corosync may wait longer for its device', 'sbd_timeout_too_short', slowDevice],
      ['the new settings cannot be written', 'sbd_not_restarted: be written', fails('cp')],
      ['two_node is in force', 'sbd_not_restarted: two_node', twoNode(1)],
      ['Pacemaker has left maintenance mode', 'sbd_not_restarted: maintenance', property('false')],
      ['Pacemaker does not stop', 'sbd_not_restarted: stop pacemaker', fails('systemctl', 'stop *')],
      [
        'sbd does not stop',
        'sbd_not_restarted: does not stop',
        ignores('systemctl', 'kill *'),
        { after: [STOP_PACEMAKER] },
      ],
      [
        'the file cannot be replaced',
        'sbd_not_restarted: be replaced',
        fails('mv', '*/sbd'),
        { after: [STOP_PACEMAKER, STOP_SBD] },
      ],
      [
        'sbd does not start',
        'sbd_not_restarted: does not start',
        ignores('systemctl', 'start *'),
        { after: SBD_CHANGED },
      ],
      [
        'Pacemaker stays busy',
        'pacemaker_not_settled',
        busy,
        { after: [...SBD_CHANGED, 'systemctl start pacemaker.service'] },
      ],
    ],
  },
  {
    title: 'set-sbd-timeout.sh on a node without Pacemaker',
    given: all(corosync(), file(SBD, SBD_FROM)),
    run: setSbdTimeout(0),
    does: [SBD],
    cases: [['sbd was started since the plan', 'sbd_not_restarted', active('sbd.service')]],
  },
  {
    title: 'refresh-sbd.sh',
    given: corosync(),
    run: change(SCRIPTS.refreshSbd),
    does: [setTwoNode(0), 'corosync-cmapctl -d quorum.two_node'],
    cases: [
      ['corosync does not say whether it has two_node', 'two_node_not_set', fails('corosync-cmapctl', 'quorum.')],
      ['corosync still has two_node', DECLINES, twoNode(1)],
      ['corosync rejects the key', 'two_node_not_set', fails('corosync-cmapctl', '-s *')],
    ],
  },
];
