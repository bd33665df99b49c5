import { SCRIPTS, UMPIRE_DEVICE } from '../../../../../src/corosync/scripts.ts';
import { copiedDatabase, LIVE, STAGE } from './databases.ts';
import { KILLED, signal, SPARED, unwritable, voting } from './device.ts';
import {
  all,
  change,
  command,
  corosync,
  DEVICE,
  ends,
  fails,
  file,
  ignores,
  installed,
  missing,
  nothing,
  on,
  stopped,
  UNITS,
  type Args,
  type Case,
  type Run,
  type Table,
} from './table.ts';

const PROGRAM = '/usr/local/sbin/umpire-device';
const DROP_IN = `${UNITS}/${DEVICE}.d/umpire-device.conf`;
const HOME = '/etc/corosync/qdevice';
const [NUMBER, HOLD, SIDE, NOTE] = [
  `${HOME}/umpire-number`,
  `${HOME}/umpire-hold`,
  `${HOME}/umpire-side`,
  `${HOME}/umpire-note`,
];
const TEMPORARY = `${HOME}/umpire-new`;
const NEW_SIDE = ['10.0.0.9', 5410, 'nssdb.umpire-new'];
const SWAPPED = [NUMBER, LIVE, `${STAGE}.*`];
const USAGE = ends(64, 'umpire-device status');
const SUPERSEDED = ends(0, 'superseded');

/** The service has claimed the node with number 5. */
const claimed = all(voting, installed(PROGRAM, UMPIRE_DEVICE), file(NUMBER, '5 5\n'));
const byHand = (...args: Args): Run => command(UMPIRE_DEVICE, args);

const ORDER_CASES: readonly Case[] = [
  ['the node has followed a later order', SUPERSEDED, file(NUMBER, '9 5\n')],
  ['a person has given an order since the claim', SUPERSEDED, file(NUMBER, '5 -\n')],
  ['the number cannot be stored', 'hand_over_not_stored', fails('mv', `*${NUMBER}`), { after: [TEMPORARY] }],
];

export const HAND_OVER_TABLES: readonly Table[] = [
  {
    title: 'prepare-device.sh',
    run: change(SCRIPTS.prepareDevice, ['10.0.0.8', 5403, 'on'], {
      PAYLOAD_PROGRAM: UMPIRE_DEVICE.text,
      PAYLOAD_NOTE: 'A note',
    }),
    does: [PROGRAM, DROP_IN, NOTE, SIDE],
    cases: [
      ...unwritable('hand_over_not_stored', [PROGRAM, DROP_IN, NOTE, SIDE]),
      [
        'systemd would ignore a hold',
        'qdevice_not_held',
        ignores('systemctl', 'show *'),
        { after: [PROGRAM, DROP_IN] },
      ],
    ],
  },
  {
    title: 'claim-device.sh',
    given: claimed,
    run: change(SCRIPTS.claimDevice, [6, 'claim', 6]),
    does: [NUMBER],
    cases: [
      ['the claim is not higher than the last order', SUPERSEDED, file(NUMBER, '6 5\n')],
      ['the number cannot be stored', 'hand_over_not_stored', fails('mv', `*${NUMBER}`), { after: [TEMPORARY] }],
    ],
  },
  {
    title: 'hold-device.sh',
    given: all(claimed, corosync({ nodes: 4 })),
    run: change(SCRIPTS.holdDevice, [3, 5, 'hold', 6, 4], { PAYLOAD_SECONDS: '2' }),
    does: [HOLD, ...KILLED],
    cases: [
      ...ORDER_CASES,
      ['quorum needs the vote of the device', 'votes_missing', corosync({ nodes: 4, away: 2 })],
      [
        'one of four nodes is away',
        'membership_differs',
        corosync({ nodes: 4, away: 1 }),
        { after: [NUMBER, HOLD, ...SPARED] },
      ],
      ['the node is too busy', 'hand_over_too_slow', on('sync', '*', 'sleep 1'), { after: [NUMBER, HOLD, ...SPARED] }],
      ['the hold cannot be stored', 'hand_over_not_stored', fails('mv', `*${HOLD}`), { after: [NUMBER, TEMPORARY] }],
      [
        'the device does not end',
        'qdevice_not_stopped',
        ignores('systemctl', '*KILL*'),
        { after: [NUMBER, HOLD, signal('STOP')] },
      ],
      [
        'systemd cannot stop the unit',
        'qdevice_not_stopped',
        fails('systemctl', 'stop *'),
        { after: [NUMBER, HOLD, ...KILLED] },
      ],
    ],
  },
  {
    title: 'release-device.sh',
    given: all(claimed, stopped(DEVICE), file(HOLD), copiedDatabase(LIVE)),
    run: change(SCRIPTS.releaseDevice, [5, 'release', 6, ...NEW_SIDE]),
    does: [LIVE, SIDE, HOLD, `systemctl start ${DEVICE}`],
    cases: [
      ...ORDER_CASES,
      ['the new database is gone', 'stage_missing', missing(STAGE), { after: [NUMBER] }],
      ['the database cannot be swapped', 'database_not_swapped', fails('cp'), { after: [NUMBER] }],
      [
        'the address cannot be stored',
        'hand_over_not_stored',
        fails('mv', `*${SIDE}`),
        { after: [...SWAPPED, TEMPORARY] },
      ],
      [
        'the device does not start',
        'qdevice_not_started',
        fails('systemctl', 'start *'),
        { after: [...SWAPPED, SIDE, HOLD, signal('CONT')] },
      ],
    ],
  },
  {
    title: 'umpire-device release, run by a person',
    given: all(claimed, stopped(DEVICE), file(HOLD), copiedDatabase(LIVE)),
    run: byHand('release', 6, ...NEW_SIDE),
    does: [HOLD, `systemctl start ${DEVICE}`],
    cases: [
      ['the number is too low', ends(3, 'Nothing was changed'), file(NUMBER, '7 5\n')],
      ['the number is the letter from the note', USAGE, nothing, { run: byHand('release', 'M', ...NEW_SIDE) }],
      ['arguments are missing', USAGE, nothing, { run: byHand('release', 6) }],
      [
        'the database is not ours',
        USAGE,
        nothing,
        { run: byHand('release', 6, '10.0.0.9', 5410, '../other'), after: [NUMBER] },
      ],
    ],
  },
];
