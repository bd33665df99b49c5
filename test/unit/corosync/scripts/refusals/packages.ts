import { SCRIPTS } from '../../../../../src/corosync/scripts.ts';
import { all, change, directory, fails, file, prints, type Case, type Step, type Table } from './table.ts';

const PACKAGE = 'corosync-qnetd';
const RECORD = '/var/lib/umpire/packages-1';
const BROUGHT = `${RECORD}.brought`;
const [UPDATE, PURGE] = ['apt-get * update', `apt-get * purge ${PACKAGE}`];

const plans = (text: string): Step => prints('apt-get', '-s *', text);
const purgeable = all(prints('dpkg-query', '*', `installed ${PACKAGE}`), plans(`Purg ${PACKAGE} [3.0.3-1]`));
const needed = plans(`Purg ${PACKAGE} [3.0.3-1]\nPurg other [1]`);
const cannotPlan = fails('apt-get', '-s *');
const cannotChange = fails('apt-get', `-q *${PACKAGE}`);
const STOP = `systemctl stop ${PACKAGE}.service`;

const PURGE_CASES: readonly Case[] = [
  ['apt cannot tell what it would remove', 'packages_unavailable: cannot tell', cannotPlan],
  ['apt cannot purge the packages', 'packages_unavailable: purge failed', cannotChange, { after: [STOP] }],
];

export const PACKAGE_TABLES: readonly Table[] = [
  {
    title: 'check-packages.sh',
    given: plans(`Inst ${PACKAGE} (3.0.3-1 Debian:12 [amd64])`),
    run: change(SCRIPTS.checkPackages, [PACKAGE]),
    does: [UPDATE],
    cases: [
      ['apt would remove a package', 'packages_would_change: remove nano', plans('Remv nano [1]'), { after: [UPDATE] }],
    ],
  },
  {
    title: 'install-packages.sh',
    given: plans(`Inst ${PACKAGE} (3.0.3-1 Debian:12 [amd64])`),
    run: change(SCRIPTS.installPackages, [RECORD, PACKAGE]),
    does: [BROUGHT, `apt-get * install ${PACKAGE}`],
    cases: [
      ['apt does not know the packages', 'packages_unavailable: cannot tell', cannotPlan, { after: [UPDATE] }],
      ...[
        ['upgrade libnss3', 'Inst libnss3 [1] (2 Debian:12 [amd64])'],
        ['remove corosync', 'Remv corosync [1]'],
        ['configure corosync', 'Conf corosync (2 Debian:12 [amd64])'],
      ].map(([effect, line]): Case => [
        `apt would ${effect}`,
        `packages_would_change: apt would also ${effect}`,
        plans(`${line}\nInst ${PACKAGE} (3.0.3-1 Debian:12 [amd64])`),
        { after: [UPDATE] },
      ]),
      ['apt has no lists', 'packages_unavailable: update failed', fails('apt-get')],
      [
        'the packages cannot be noted for the undo',
        'packages_unavailable',
        directory(`${BROUGHT}.new`),
        { after: [UPDATE] },
      ],
      ['apt cannot install the packages', 'packages_unavailable', cannotChange, { after: [UPDATE, BROUGHT] }],
    ],
  },
  {
    title: 'remove-packages.sh',
    given: all(purgeable, file(BROUGHT, `${PACKAGE}\n`)),
    run: change(SCRIPTS.removePackages, [RECORD]),
    does: [PURGE, BROUGHT],
    cases: PURGE_CASES,
  },
  {
    title: 'purge-packages.sh',
    given: purgeable,
    run: change(SCRIPTS.purgePackages, [PACKAGE]),
    does: [STOP, PURGE],
    cases: [...PURGE_CASES, ['another package needs them', 'packages_needed: other', needed]],
  },
];
