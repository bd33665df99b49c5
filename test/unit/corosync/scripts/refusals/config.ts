import { RESTORE, SCRIPTS } from '../../../../../src/corosync/scripts.ts';
import { sha256 } from '../../../../../src/platform/crypto/digest.ts';
import type { Payload } from '../../../../../src/platform/ssh/script.ts';
import { changeCorosync, LOSE_NODE } from '../sandbox/corosync.ts';
import { BOOT, UPTIME } from '../sandbox/sandbox.ts';
import {
  all,
  base64,
  change,
  corosync,
  DECLINES,
  DEVICE,
  directory,
  enabled,
  fails,
  file,
  ignores,
  missing,
  nothing,
  on,
  prints,
  type Args,
  type Case,
  type Run,
  type Step,
  type Table,
} from './table.ts';

export const CONF = '/etc/corosync/corosync.conf';
export const MASTER = '/etc/pve/corosync.conf';
export const PVE_LOCK = '/etc/pve/priv/lock/file-corosync_conf';
export const TIMER = 'umpire-restore-1';
export const HOME = `/var/lib/umpire/${TIMER}`;
/** Everything that belongs to the timer. */
export const THE_TIMER = `*${TIMER}*`;

const config = (version: number): string => `totem {\n  config_version: ${version}\n}\n`;
export const [BEFORE, AFTER, RESTORED, EDITED] = [config(7), config(8), config(9), `# By hand\n${config(7)}`];
/** The arguments of restore.sh that follow its role. */
export const RESTORE_ARGS = [sha256(BEFORE), 7, sha256(AFTER), 8, sha256(RESTORED), 9, 2, 2, 'stops'];
/** Someone saves the file after the script has first compared it. */
export const editedMeanwhile = (path: string): Step => on('sync', '*.umpire-new', `printf %s '${EDITED}' >${path}`);

const ASIDE = `${CONF}.umpire-new`;
const NOW = BOOT + UPTIME;
const swapArgs = (path: string): Args => [path, sha256(BEFORE), sha256(AFTER), 2, 2];

const writeConfig = (path: string, role: string, damaged: Payload = {}): Run =>
  change(SCRIPTS.writeConfig, [TIMER, 600, path, role, ...RESTORE_ARGS, ...swapArgs(path)], {
    PAYLOAD_BEFORE: base64(BEFORE),
    PAYLOAD_RESTORED: base64(RESTORED),
    PAYLOAD_RESTORE: RESTORE.text,
    PAYLOAD_CONFIG: base64(AFTER),
    ...damaged,
  });

const editCases = (path: string): Case[] => [
  ['the file was edited since the plan', 'config_changed: since the plan', file(path, EDITED)],
  [
    'the file is edited just before the swap',
    'config_changed: meanwhile',
    editedMeanwhile(path),
    { files: { [path]: EDITED } },
  ],
];

const WRITE_CASES: readonly Case[] = [
  ['the file is missing', 'config_unreadable', missing(CONF)],
  ['the new text cannot be written', 'config_not_written: be written', fails('base64'), { after: [ASIDE] }],
  ['the new text is cut short', 'config_not_written: not what was sent', prints('base64', '*', 'totem')],
  ['the file cannot be replaced', 'config_not_written', fails('mv', '*.conf'), { after: [ASIDE] }],
];

export const CONFIG_TABLES: readonly Table[] = [
  {
    title: 'swap-config.sh',
    given: file(CONF, BEFORE),
    run: change(SCRIPTS.swapConfig, swapArgs(CONF), { PAYLOAD_CONFIG: base64(AFTER) }),
    does: [CONF],
    cases: [...editCases(CONF), ...WRITE_CASES],
  },
  {
    title: 'swap-config.sh on Proxmox VE',
    given: all(file(MASTER, BEFORE), corosync()),
    run: change(SCRIPTS.swapConfig, swapArgs(MASTER), { PAYLOAD_CONFIG: base64(AFTER) }),
    does: [MASTER],
    cases: [
      ...editCases(MASTER),
      ['a node is away, without asking for the lock', 'votes_missing', all(corosync({ away: 1 }), directory(PVE_LOCK))],
      ['a node is lost while the writes wait', 'votes_missing', on('sync', '*', LOSE_NODE)],
      ['pvecm holds the lock', 'config_being_edited', directory(PVE_LOCK)],
    ],
  },
  {
    title: 'swap-config.sh on Proxmox VE, where three of four nodes would have enough votes',
    given: all(file(MASTER, BEFORE), corosync({ nodes: 4 })),
    run: change(SCRIPTS.swapConfig, [MASTER, sha256(BEFORE), sha256(AFTER), 3, 4], { PAYLOAD_CONFIG: base64(AFTER) }),
    does: [MASTER],
    cases: [
      [
        'a node is away, without asking for the lock',
        'votes_missing',
        all(corosync({ nodes: 4, away: 1 }), directory(PVE_LOCK)),
      ],
      ['a node is lost while the writes wait', 'votes_missing', on('sync', '*', changeCorosync({ nodes: 4, away: 1 }))],
    ],
  },
  {
    title: 'write-config.sh',
    given: file(CONF, BEFORE),
    run: writeConfig(CONF, 'reloads'),
    does: [`systemctl start ${TIMER}.timer`, CONF],
    cases: [
      ['the file was edited since the plan', 'config_changed', file(CONF, EDITED)],
      ['the timer gets no directory', 'restore_not_armed: be created', fails('mkdir', `*${TIMER}`)],
      [
        'restore.sh cannot be written',
        'restore_not_armed: restore.sh',
        directory(`${HOME}/restore.sh`),
        { after: [`${HOME}/*`] },
      ],
      [
        'a text to restore is cut short',
        'restore_not_armed: what was sent',
        ignores('base64'),
        { after: [`${HOME}/*`] },
      ],
      ...['before', 'restored'].map((name): Case => [
        `only the text "${name}" arrives cut short`,
        `restore_not_armed: ${name} is not what was sent`,
        nothing,
        {
          run: writeConfig(CONF, 'reloads', { [`PAYLOAD_${name.toUpperCase()}`]: base64('totem {') }),
          after: [`${HOME}/*`],
        },
      ]),
      ['the timer does not start', 'restore_not_armed', fails('systemctl', 'start *'), { after: [THE_TIMER] }],
    ],
  },
  {
    title: 'write-config.sh on Proxmox VE',
    given: all(file(MASTER, BEFORE), corosync()),
    run: writeConfig(MASTER, 'writes'),
    does: [`systemctl start ${TIMER}.timer`, MASTER],
    cases: [['a node is away', 'votes_missing', corosync({ away: 1 }), { after: [THE_TIMER] }]],
  },
  {
    title: 'reload.sh',
    given: all(file(CONF, AFTER), file(`${HOME}/deadline`, `${NOW + 1}\n`), corosync({ nodes: 4 })),
    run: change(SCRIPTS.reload, [sha256(AFTER), 8, 3, 4, TIMER]),
    does: ['corosync-cfgtool -R'],
    cases: [
      ['the file was edited since it was written', 'config_changed', file(CONF, EDITED)],
      ['the restore timer is gone', 'restore_not_armed', missing(HOME)],
      ['the deadline of the restore timer has come', 'restore_due', file(`${HOME}/deadline`, `${NOW}\n`)],
      ['one of four nodes is away', 'votes_missing', corosync({ nodes: 4, away: 1 })],
      ['corosync rejects the file', 'reload_failed', fails('corosync-cfgtool')],
    ],
  },
  {
    title: 'reload.sh in an undo, while one of four nodes is away',
    given: all(file(CONF, RESTORED), corosync({ nodes: 4, away: 1 })),
    run: change(SCRIPTS.reload, [sha256(RESTORED), 9, 3, 0, '-']),
    does: ['corosync-cfgtool -R'],
    cases: [
      ['quorum would need the device', 'votes_missing', corosync({ nodes: 4, away: 2 })],
      ['corosync runs that version already', DECLINES, corosync({ nodes: 4, away: 2, version: 9 })],
    ],
  },
  {
    title: 'disarm-restore.sh after the timer has replaced the file',
    given: all(file(CONF, RESTORED), file(`${HOME}/armed`), corosync({ version: 8 })),
    run: change(SCRIPTS.disarmRestore, [TIMER, CONF, sha256(AFTER), 8, sha256(RESTORED)], {
      PAYLOAD_KEPT: base64(AFTER),
    }),
    does: [CONF, `systemctl stop ${TIMER}.timer`],
    cases: [
      ['the file was edited', 'config_changed', file(CONF, EDITED)],
      ['the timer has also reloaded corosync', 'config_restored', corosync({ version: 9 })],
      ...WRITE_CASES,
    ],
  },
  {
    title: 'rejoin-node.sh',
    given: all(corosync({ version: 8, keys: ['quorum.device.model (str) = net'] }), enabled(DEVICE)),
    run: change(SCRIPTS.rejoinNode, [8]),
    does: [`systemctl start ${DEVICE}`],
    cases: [
      ['corosync runs another version', 'config_not_running', corosync({ version: 7 })],
      ['corosync sees no other node', 'config_not_running', corosync({ version: 8, away: 1 })],
    ],
  },
];
