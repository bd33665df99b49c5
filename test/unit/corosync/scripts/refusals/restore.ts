import { REARM_HA, RESTORE } from '../../../../../src/corosync/scripts.ts';
import { changeCorosync, LOSE_NODE } from '../sandbox/corosync.ts';
import { STATE } from '../sandbox/sandbox.ts';
import {
  AFTER,
  BEFORE,
  CONF,
  EDITED,
  editedMeanwhile,
  HOME,
  MASTER,
  PVE_LOCK,
  RESTORE_ARGS,
  RESTORED,
  THE_TIMER,
  TIMER,
} from './config.ts';
import {
  active,
  all,
  command,
  corosync,
  DECLINES,
  DEVICE,
  directory,
  ends,
  fails,
  file,
  missing,
  on,
  stopped,
  type Case,
  type Run,
  type Step,
  type Table,
} from './table.ts';

const RELOAD = 'corosync-cfgtool -R';
const STOP_DEVICE = `systemctl stop ${DEVICE}`;
const NODE_AWAY = ends(0, 'not now: a node is away');
const NO_PVE = ends(0, 'not now: /etc/pve is not mounted, or has no quorum');
const away = corosync({ version: 8, away: 1 });
const THREE_OF_FOUR = { version: 8, nodes: 4, away: 1 };
/** pmxcfs reloads corosync when the file is replaced. */
const pmxcfs = on('mv', '*', `sed -i '/config_version/s/8/9/' ${STATE}/cmap`);

const unconfirmed = (path: string): Step =>
  all(
    file(path, AFTER),
    file(`${HOME}/before`, BEFORE),
    file(`${HOME}/restored`, RESTORED),
    corosync({ version: 8 }),
    active(DEVICE),
  );
const restore = (path: string, role: string): Run => command(RESTORE, [TIMER, path, role, ...RESTORE_ARGS]);

const replaceCases = (path: string): Case[] => [
  ['the file was edited', ends(0, 'the edited version stays'), file(path, EDITED), { after: [THE_TIMER] }],
  ['the file is edited just before the swap', DECLINES, editedMeanwhile(path), { files: { [path]: EDITED } }],
  ['the file cannot be replaced', DECLINES, fails('mv')],
];

export const RESTORE_TABLES: readonly Table[] = [
  {
    title: 'restore.sh on the node that reloads',
    given: unconfirmed(CONF),
    run: restore(CONF, 'reloads'),
    does: [CONF, RELOAD, STOP_DEVICE, `${HOME}/before`],
    cases: [
      ...replaceCases(CONF),
      ['a job holds the lock of the host', DECLINES, fails('flock')],
      ['the file is missing', ends(0, 'cannot be read'), missing(CONF)],
      ['corosync is stopped', ends(0, 'not now: corosync does not run'), stopped('corosync.service')],
      ['corosync runs a later change', ends(0, 'does not belong'), corosync({ version: 12 }), { after: [THE_TIMER] }],
      ['a node is away', NODE_AWAY, away, { after: [CONF] }],
      [
        'a node is lost before the device is stopped',
        NODE_AWAY,
        on('corosync-cfgtool', '*', LOSE_NODE),
        { after: [CONF, RELOAD] },
      ],
    ],
  },
  {
    title: 'restore.sh on another node, before the reload',
    given: unconfirmed(CONF),
    run: restore(CONF, 'follows'),
    does: [CONF],
    cases: replaceCases(CONF),
  },
  {
    title: 'restore.sh on another node, after the reload',
    given: all(unconfirmed(CONF), file(CONF, RESTORED), corosync({ version: 9 })),
    run: restore(CONF, 'follows'),
    does: [STOP_DEVICE],
    cases: [['a node is away', NODE_AWAY, corosync({ version: 9, away: 1 })]],
  },
  {
    title: 'restore.sh for a change that corosync has not loaded',
    given: all(unconfirmed(CONF), corosync({ version: 7 })),
    run: restore(CONF, 'reloads'),
    does: [CONF, `${HOME}/before`],
    cases: replaceCases(CONF),
  },
  {
    title: 'restore.sh on Proxmox VE',
    given: all(unconfirmed(MASTER), pmxcfs),
    run: restore(MASTER, 'writes'),
    does: [MASTER, STOP_DEVICE],
    cases: [
      ...replaceCases(MASTER),
      ['/etc/pve is empty', NO_PVE, missing(MASTER)],
      ['a node is away', NODE_AWAY, away],
      ['a node is lost while the writes wait', DECLINES, on('sync', '*', LOSE_NODE)],
      ['pvecm holds the lock', DECLINES, directory(PVE_LOCK)],
    ],
  },
  {
    title: 'restore.sh on Proxmox VE, where three of four nodes would have enough votes',
    given: all(unconfirmed(MASTER), corosync({ version: 8, nodes: 4 }), pmxcfs),
    run: command(RESTORE, [TIMER, MASTER, 'writes', ...RESTORE_ARGS.slice(0, -3), 4, 3, 'stops']),
    does: [MASTER, STOP_DEVICE],
    cases: [
      ['a node is away', NODE_AWAY, corosync(THREE_OF_FOUR)],
      ['a node is lost while the writes wait', DECLINES, on('sync', '*', changeCorosync(THREE_OF_FOUR))],
    ],
  },
  {
    title: 'rearm-ha.sh',
    given: all(file(MASTER, AFTER), file(`/etc/pve/${TIMER}`), file(`${HOME}/due`)),
    run: command(REARM_HA, [TIMER]),
    does: ['ha-manager crm-command arm-ha', `${HOME}/due`],
    cases: [
      ['/etc/pve is empty', NO_PVE, missing('/etc/pve')],
      ['ha-manager fails', ends(0, 'not now: HA cannot be armed'), fails('ha-manager')],
      ['it was not this job that disarmed HA', DECLINES, missing(`/etc/pve/${TIMER}`), { after: [THE_TIMER] }],
    ],
  },
];
