import { SUPPORT_FILES, UMPIRE_SUPERVISOR } from '../../../../../src/corosync/node-support.ts';
import { SCRIPTS } from '../../../../../src/corosync/scripts.ts';
import { UPTIME } from '../sandbox/sandbox.ts';
import {
  active,
  all,
  change,
  command,
  corosync,
  DECLINES,
  DEVICE,
  enabled,
  ends,
  fails,
  FENCE,
  file,
  ignores,
  missing,
  nothing,
  on,
  prints,
  stopped,
  UNITS,
  WANTS,
  type Case,
  type Table,
} from './table.ts';

const START = `systemctl start ${DEVICE}`;
const AT_BOOT = `${WANTS}/${DEVICE}`;
const NO_RESTART = `/run/systemd/system/${DEVICE}.d/umpire-hold.conf`;
export const signal = (name: string): string => `systemctl kill -s ${name} ${DEVICE}`;
export const KILLED = [signal('STOP'), signal('KILL')];
/** The device was frozen during a check, and runs on. */
export const SPARED = [signal('STOP'), signal('CONT')];

export const voting = all(corosync(), enabled(DEVICE), active(DEVICE));
const away = corosync({ away: 1 });
const asking = (host: string, ...keys: string[]) =>
  corosync({ keys: [`quorum.device.net.host (str) = ${host}`, ...keys] });
const noVote = prints('corosync-qdevice-tool', '*', 'Quorate:\t\tYes\nPoll timer running:\tNo');

const [ALONE, SUPERVISOR] = ['/usr/local/sbin/umpire-alone', '/usr/local/sbin/umpire-supervisor'];
const SUPPORT = [
  ALONE,
  SUPERVISOR,
  `${UNITS}/umpire-supervisor.service`,
  `${UNITS}/umpire-stop-order.service`,
  `${UNITS}/umpire-ha-wait.service`,
  `${UNITS}/umpire-vpn-order.service`,
  ...['wg-quick', 'openvpn', 'openvpn-client', 'openvpn-server', 'netbird'].map(
    (vpn) => `${UNITS}/${vpn}@.service.d/umpire-vpn-order.conf`,
  ),
  `${UNITS}/${DEVICE}.d/umpire-supervisor.conf`,
];

/** For a script that writes these files in this order, each with a rename. */
export const unwritable = (code: string, paths: readonly string[]): Case[] =>
  paths.map((path, at) => [
    `${path} cannot be written`,
    `${code}: ${path}`,
    fails('mv', `*${path}`),
    { after: paths.slice(0, at) },
  ]);

export const DEVICE_TABLES: readonly Table[] = [
  {
    title: 'change.sh',
    given: voting,
    run: change(SCRIPTS.stopQdevice, [2]),
    does: [`systemctl stop ${DEVICE}`],
    cases: [
      ['another job holds the lock of the host', 'change_in_progress', fails('flock')],
      ['a later runner has been here', 'fenced', file('/run/umpire/cluster-1.fence', `${FENCE + 1}\n`)],
      [
        'another installation was here 119 seconds ago',
        'other_umpire',
        file('/run/umpire/change', `theirs cluster-2 ${UPTIME - 119}\n`),
      ],
      ['the fencing number cannot be stored', 'run_not_written', fails('mv', '*.fence')],
      ['the installation cannot be stored', 'run_not_written', fails('mv', '*/change')],
      ['corosync hangs', 'corosync_hung', on('timeout', '*corosync-quorumtool*', 'exit 137')],
      ['corosync is stopped', 'votes_missing', stopped('corosync.service')],
    ],
  },
  {
    title: 'change.sh without a window',
    given: all(voting, file('/etc/umpire-gate/identity', 'ours\na customer\n')),
    run: change({ ...SCRIPTS.stopQdevice, text: `UMPIRE_GATE=routine\n${SCRIPTS.stopQdevice.text}` }, [2]),
    does: [`systemctl stop ${DEVICE}`],
    cases: [
      ['the fencing number is far ahead of the clock', 'fenced', on('date', '+%s', 'echo -601; exit 0')],
      ['the gate belongs to another installation', 'other_umpire', file('/etc/umpire-gate/identity', 'theirs\n')],
    ],
  },
  {
    title: 'stop-qdevice.sh',
    given: voting,
    run: change(SCRIPTS.stopQdevice, [2]),
    does: [`systemctl stop ${DEVICE}`, AT_BOOT],
    cases: [
      ['quorum needs the vote of the device', 'votes_missing', away],
      ['systemd cannot stop the device', 'qdevice_not_stopped', fails('systemctl', 'stop *')],
    ],
  },
  {
    title: 'end-connection.sh',
    given: voting,
    run: change(SCRIPTS.endConnection, [2]),
    does: [`systemctl restart ${DEVICE}`],
    cases: [
      ['quorum needs the vote of the device', 'votes_missing', away],
      ['the device is stopped', DECLINES, stopped(DEVICE)],
      ['systemd cannot restart the device', 'qdevice_not_started', fails('systemctl', 'restart *')],
    ],
  },
  {
    title: 'restart-qdevice.sh',
    given: voting,
    run: change(SCRIPTS.restartQdevice, [2, 'nssdb.umpire-new', 40]),
    does: [...KILLED, START],
    cases: [
      ['quorum needs the vote of the device', 'votes_missing', away, { after: SPARED }],
      ['the device does not end', 'qdevice_not_stopped', ignores('systemctl', '*KILL*'), { after: [signal('STOP')] }],
      ['the device does not start', 'qdevice_not_started', fails('systemctl', 'start *'), { after: KILLED }],
      ['the restart cannot be recorded', 'run_not_written', fails('mv', '*-proof'), { after: [...KILLED, START] }],
      ['the device casts no vote', 'vote_not_cast', noVote, { after: [...KILLED, START, '*/qdevice-proof'] }],
    ],
  },
  {
    title: 'start-qdevice.sh',
    given: corosync(),
    run: change(SCRIPTS.startQdevice, [20, 2]),
    does: [AT_BOOT, START],
    cases: [
      ['the device would not start at the next boot', 'qdevice_not_started', missing(WANTS)],
      ['the device does not start', 'qdevice_not_started', fails('systemctl', 'start *'), { after: [AT_BOOT] }],
      ['too few nodes are there to wait for a vote', 'votes_missing', away, { after: [AT_BOOT, START] }],
      ['the device casts no vote', 'vote_not_cast', noVote, { after: [AT_BOOT, START] }],
    ],
  },
  {
    title: 'start-stopped-device.sh',
    given: asking('arbiter'),
    run: change(SCRIPTS.startStoppedDevice, ['arbiter', 5403, 20]),
    does: [AT_BOOT, START],
    cases: [
      ['the device is held', 'device_start_refused', file('/etc/corosync/qdevice/umpire-hold', '1\n')],
      ['a hand-over names its qnetd', 'device_start_refused', file('/etc/corosync/qdevice/umpire-side', 'b 1 on\n')],
      ['the node runs alone', 'device_start_refused', file('/run/umpire-alone', '1\n')],
      ['the node waits after its boot', 'device_start_refused', file('/run/umpire-alone.booting', 'nodes 3\n')],
      ['another node was running alone', 'device_start_refused', file('/run/umpire-alone.waiting')],
      ['corosync is stopped', 'device_start_refused', stopped('corosync.service')],
      ['corosync names another host', 'device_start_refused', asking('other')],
      ['corosync names another port', 'device_start_refused', asking('arbiter', 'quorum.device.net.port (str) = 5410')],
    ],
  },
  {
    title: 'start-stopped-device.sh, when the other nodes are off',
    given: all(asking('arbiter'), file('/run/umpire-alone.waiting')),
    run: change(SCRIPTS.startStoppedDevice, ['arbiter', 5403, 'others-are-off', 20]),
    does: ['/run/umpire-alone.waiting', '*may-be-outdated', AT_BOOT, START],
    cases: [['the device is held', 'device_start_refused', file('/etc/corosync/qdevice/umpire-hold', '1\n')]],
  },
  {
    title: 'enable-qdevice.sh',
    run: change(SCRIPTS.enableQdevice),
    does: [AT_BOOT],
    cases: [['the link cannot be created', 'unit_not_enabled', fails('ln')]],
  },
  {
    title: 'hold-qdevice.sh',
    run: change(SCRIPTS.holdQdevice),
    does: [NO_RESTART],
    cases: [
      ['systemd does not reload', 'qdevice_not_held', fails('systemctl', 'daemon-reload'), { after: [NO_RESTART] }],
      [
        'systemd ignores the setting',
        'qdevice_not_held',
        prints('systemctl', 'show *', 'always'),
        { after: [NO_RESTART] },
      ],
    ],
  },
  {
    title: 'release-qdevice.sh',
    given: file(NO_RESTART),
    run: change(SCRIPTS.releaseQdevice),
    does: [NO_RESTART],
    cases: [
      ['systemd does not reload', 'qdevice_not_held', fails('systemctl', 'daemon-reload'), { after: [NO_RESTART] }],
    ],
  },
  {
    title: 'install-support.sh',
    given: corosync(),
    run: change(SCRIPTS.installSupport, [], SUPPORT_FILES),
    does: [...SUPPORT, 'systemctl start * umpire-supervisor.service umpire-stop-order.service'],
    cases: [
      ...unwritable('support_not_installed', SUPPORT),
      ['the supervisor would not start with corosync', 'support_not_installed', fails('ln'), { after: SUPPORT }],
      [
        'HA would not wait',
        'support_not_installed',
        fails('ln', '*ha-wait*'),
        { after: [...SUPPORT, '*umpire-supervisor*'] },
      ],
      ...['umpire-vpn-order', 'umpire-supervisor'].map((unit): Case => [
        `${unit} does not start`,
        'support_not_installed',
        fails('systemctl', `start * ${unit}*`),
        {
          after: [
            ...SUPPORT,
            '*umpire-supervisor*',
            '*umpire-ha-wait*',
            '*umpire-vpn-order*',
            '/run/umpire-alone.booted',
          ],
        },
      ]),
    ],
  },
  {
    title: 'umpire-supervisor',
    given: corosync(),
    run: command(UMPIRE_SUPERVISOR, ['after-install']),
    does: ['/run/umpire-supervisor/started'],
    cases: [
      ['the command is unknown', ends(64, 'run by systemd'), nothing, { run: command(UMPIRE_SUPERVISOR, ['start']) }],
    ],
  },
];
