import { SCRIPTS } from '../../../../../src/corosync/scripts.ts';
import { STATE } from '../sandbox/sandbox.ts';
import {
  CLIENT_CASES,
  clientCount,
  DIGEST,
  duplicateAddress,
  INSTANCE,
  rulesStay,
  serving,
  silent,
  STOCK,
} from './arbiter.ts';
import {
  active,
  all,
  change,
  DECLINES,
  directory,
  enabled,
  ends,
  fails,
  file,
  ignores,
  link,
  missing,
  on,
  prints,
  UNITS,
  WANTS,
  type Case,
  type Step,
  type Table,
} from './table.ts';

const ADDRESS = '10.0.0.9';
const DEFAULTS = '/etc/default/corosync-qnetd';
const TEMPLATE = `${UNITS}/umpire-qnetd@.service`;
const GUARD = '*umpire-guard*';
const STOCK_MARK = '/var/lib/umpire/stock-qnetd';
const STOCK_DATABASE = '/etc/corosync/qnetd/nssdb';
const [HOME, PRIVATE] = ['/var/lib/umpire-qnetd/5410', '/var/lib/private/umpire-qnetd/5410'];
const atBoot = (unit: string): string => `${WANTS}/${unit}`;
const stop = (unit: string): string => `systemctl stop ${unit}`;
const STOCK_SETTINGS = [`${DEFAULTS}*`, GUARD];
const STOCK_ENABLED = [...STOCK_SETTINGS, atBoot(STOCK), '/run/umpire/unrivalled'];
const INSTANCE_STARTED = [TEMPLATE, GUARD, '*umpire-qnetd@5410*', '/run/umpire/*'];

const idle = (unit: string): Step => all(enabled(unit), active(unit));
const noTemplate = fails('mv', `*${TEMPLATE}`);
const noDefaults = fails('mv', `*${DEFAULTS}`);
const keepsRunning = ignores('systemctl', 'stop *');
const certified = file(`${STOCK_DATABASE}/cluster-other.crt`);

export const QNETD_TABLES: readonly Table[] = [
  {
    title: 'start-qnetd.sh',
    given: all(active(STOCK), file(DEFAULTS, 'COROSYNC_QNETD_OPTIONS=""\n')),
    run: change(SCRIPTS.startQnetd, [ADDRESS]),
    does: [...STOCK_ENABLED, `systemctl restart ${STOCK}`],
    cases: [
      ['the options cannot be saved for the undo', 'options_not_written: be copied', fails('cp')],
      [
        'the setting for NSS cannot be written',
        'options_not_written',
        on('grep', '-qxF NSS*.umpire-new', 'exit 1'),
        { after: ['*.before-umpire'] },
      ],
      [
        'the options cannot be written',
        'options_not_written',
        all(file(DEFAULTS, 'NSS_DISABLE_PKIX_VERIFY=1\n'), noDefaults),
        { after: ['*.before-umpire'] },
      ],
      ['another host has its address', 'duplicate_address', duplicateAddress, { after: [`${DEFAULTS}*`, '*.conf'] }],
      ['qnetd has a client', 'qnetd_in_use: 1 clients', clientCount(1), { after: STOCK_SETTINGS }],
      ['qnetd does not count its clients', 'qnetd_in_use: does not answer', silent, { after: STOCK_SETTINGS }],
      ['qnetd would not start at the next boot', 'qnetd_not_started', missing(WANTS), { after: STOCK_SETTINGS }],
      ['qnetd does not start', 'qnetd_not_started', fails('systemctl', 'restart *'), { after: STOCK_ENABLED }],
      [
        'qnetd runs as root',
        'qnetd_privileged',
        prints('stat', '-c %u *', '0'),
        { after: [...STOCK_ENABLED, 'systemctl restart *', '*/qnetd'] },
      ],
    ],
  },
  {
    title: 'start-instance.sh',
    given: idle(STOCK),
    run: change(SCRIPTS.startInstance, [5410, 'yes', ADDRESS]),
    does: [stop(STOCK), `systemctl restart ${INSTANCE}`],
    cases: [
      ['the unit cannot be written', 'unit_not_written', noTemplate],
      [
        'the state of Debian’s qnetd cannot be saved',
        'unit_not_written',
        directory(`${STOCK_MARK}.new`),
        { after: [TEMPLATE, GUARD] },
      ],
      [
        'Debian’s qnetd does not stop',
        'qnetd_not_stopped',
        fails('systemctl', 'stop *'),
        { after: [TEMPLATE, GUARD, STOCK_MARK, atBoot(STOCK)] },
      ],
      ['the instance has clients', 'qnetd_in_use', all(active(INSTANCE), clientCount(2)), { after: [TEMPLATE, GUARD] }],
      [
        'it would have to stop Debian’s qnetd, which has clients',
        DECLINES,
        clientCount(2, '-s'),
        { after: INSTANCE_STARTED },
      ],
      ['it would have to stop Debian’s qnetd, which does not answer', DECLINES, silent, { after: INSTANCE_STARTED }],
      [
        'it would have to stop Debian’s qnetd, which has certified a cluster',
        DECLINES,
        certified,
        { after: INSTANCE_STARTED },
      ],
    ],
  },
  {
    title: 'enable-qnetd.sh',
    run: change(SCRIPTS.enableQnetd, [5410, ADDRESS]),
    does: [atBoot(INSTANCE)],
    cases: [
      ['the unit cannot be written', 'unit_not_written', noTemplate],
      ['the link cannot be created', 'unit_not_enabled', fails('ln'), { after: [TEMPLATE, GUARD] }],
    ],
  },
  {
    title: 'stop-instance.sh',
    given: all(idle(INSTANCE), file(TEMPLATE)),
    run: change(SCRIPTS.stopInstance, [5410]),
    does: [stop(INSTANCE), TEMPLATE],
    cases: [
      ['qnetd has a client', 'qnetd_in_use', clientCount(1)],
      ['qnetd does not stop', 'qnetd_not_stopped', keepsRunning, { after: [atBoot(INSTANCE)] }],
    ],
  },
  {
    title: 'stop-qnetd.sh for a qnetd that ran before',
    given: idle(STOCK),
    run: change(SCRIPTS.stopQnetd, ['yes', 'yes']),
    does: [`systemctl restart ${STOCK}`],
    cases: [
      ['qnetd has a client', DECLINES, clientCount(1)],
      ['qnetd does not count its clients', DECLINES, silent],
    ],
  },
  {
    title: 'stop-arbiter.sh',
    given: all(serving(STOCK), idle(INSTANCE)),
    run: change(SCRIPTS.stopArbiter, ['5410=', `stock=${DIGEST}`]),
    does: [atBoot(STOCK), atBoot(INSTANCE), `systemctl stop ${INSTANCE} ${STOCK}`],
    cases: [...CLIENT_CASES, ['qnetd does not stop', 'qnetd_not_stopped', keepsRunning, { after: [`${WANTS}/*`] }]],
  },
  {
    title: 'retire-stock-qnetd.sh',
    given: all(idle(STOCK), file(`${STOCK_DATABASE}/cluster-ours.crt`)),
    run: change(SCRIPTS.retireStockQnetd, [], { PAYLOAD_ADOPTED: 'ours' }),
    does: [stop(STOCK), `${STOCK_DATABASE}/cluster-ours.crt`],
    cases: [
      ['the database is one of ours', 'foreign_nss_database', link(STOCK_DATABASE, 'nssdb.umpire-1')],
      ['qnetd has certified another cluster', ends(0, '1'), certified],
      ...['our', 'ours2', 'OURS', 'o.rs'].map((name): Case => [
        `qnetd has certified "${name}", which only resembles the adopted "ours"`,
        ends(0, '1'),
        file(`${STOCK_DATABASE}/cluster-${name}.crt`),
      ]),
      ['qnetd has clients', ends(0, '2'), clientCount(2)],
      [
        'a client comes back after some seconds',
        ends(0, '1'),
        on('sleep', '9', `echo 'echo Connected clients: 1; exit' >${STATE}/rules/corosync-qnetd-tool`),
      ],
      ['qnetd does not count its clients', 'qnetd_hung', silent],
      ['qnetd does not stop', 'qnetd_not_stopped', fails('systemctl', 'stop *'), { after: ['*/umpire-retiring'] }],
      [
        'the database cannot be moved',
        'database_not_swapped',
        fails('mv', '-T *nssdb*'),
        { after: ['*/umpire-retiring', `*${STOCK}`] },
      ],
    ],
  },
  {
    title: 'park-instance.sh',
    given: all(active(INSTANCE), idle(STOCK)),
    run: change(SCRIPTS.parkInstance, [5410, 5410]),
    does: [stop(INSTANCE), TEMPLATE, stop(STOCK)],
    cases: [
      ['the standby has taken over', 'standby_took_over', file('/var/lib/umpire-standby/took-over')],
      ['the standby has a client', 'standby_in_use', clientCount(1)],
      ['the standby does not count its clients', 'standby_in_use', silent],
      ['qnetd does not stop', 'qnetd_not_stopped', keepsRunning],
      ['the redirect cannot be removed', 'firewall_not_dropped', rulesStay('redirect'), { after: [stop(INSTANCE)] }],
      ['the unit cannot be written', 'unit_not_written', noTemplate, { after: [stop(INSTANCE)] }],
      [
        'the state of Debian’s qnetd cannot be saved',
        'unit_not_written',
        directory(`${STOCK_MARK}.new`),
        { after: [stop(INSTANCE), TEMPLATE] },
      ],
    ],
  },
  {
    title: 'park-instance.sh for the shared qnetd',
    run: change(SCRIPTS.parkInstance, ['stock', 'stock']),
    does: [DEFAULTS],
    cases: [['the options cannot be written', 'options_not_written', noDefaults, { after: [stop(STOCK)] }]],
  },
  {
    title: 'try-instance.sh',
    given: file(TEMPLATE),
    run: change(SCRIPTS.tryInstance, [5410, 5410, 'stand-in']),
    does: ['systemctl restart umpire-test@5410.service'],
    cases: [
      ['the instance runs', 'standby_in_use', active(INSTANCE)],
      ['the relay cannot be written', 'unit_not_written', directory('/run/umpire-test-5410.pl')],
      [
        'the test does not start',
        'qnetd_not_started',
        fails('systemctl', 'restart *'),
        { after: ['/run/*umpire-test*'] },
      ],
    ],
  },
  {
    title: 'delete-instance.sh',
    given: all(file(`${PRIVATE}/key4.db`), link(HOME, PRIVATE)),
    run: change(SCRIPTS.deleteInstance, [5410]),
    does: [HOME, `${PRIVATE}/key4.db`],
    cases: [
      ['the instance runs', 'qnetd_in_use', active(INSTANCE)],
      ['systemd’s private directory cannot be deleted', 'database_not_deleted', fails('rm', `*${PRIVATE}`)],
      [
        'the directory cannot be deleted',
        'database_not_deleted',
        all(missing(HOME), file(`${HOME}/key4.db`), ignores('rm')),
      ],
      ['the firewall cannot be removed', 'firewall_not_dropped', rulesStay('firewall'), { after: ['/var/lib/*'] }],
      ['the redirect cannot be removed', 'firewall_not_dropped', rulesStay('redirect'), { after: ['/var/lib/*'] }],
    ],
  },
];
