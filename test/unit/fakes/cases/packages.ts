import { SCRIPTS } from '../../../../src/corosync/scripts.ts';
import { call, onNode, type Given, type NodeCase } from '../case.ts';

const [RECORD, OTHER_RECORD] = ['/var/lib/umpire/packages-1', '/var/lib/umpire/packages-2'];
const INSTALL = call(SCRIPTS.installPackages, [RECORD, 'libnss3-tools', 'corosync-qdevice']);
const ALL = ['corosync', 'corosync-qdevice', 'libnss3-tools'];

export const hasPackage =
  (name: string): Given =>
  (_, node) =>
    node.packages.add(name);

export const PACKAGES: readonly NodeCase[] = [
  ...onNode(call(SCRIPTS.checkPackages, ['corosync-qdevice']), { 'installs nothing': {} }),
  ...onNode(INSTALL, {
    'installs them': { prints: 'corosync-qdevice\nlibnss3-tools\n', changes: { packages: ALL, records: [RECORD] } },
    'prints only those that it has added': {
      given: [hasPackage('libnss3-tools')],
      prints: 'corosync-qdevice\n',
      changes: { packages: ALL, records: [RECORD] },
    },
    'refuses if apt fails': { injected: (host) => host.fails('apt-get'), refuses: 'packages_unavailable' },
  }),
  ...onNode(call(SCRIPTS.removePackages, [RECORD]), {
    'removes only what the job has added': {
      given: [hasPackage('libnss3-tools')],
      earlier: [INSTALL],
      changes: { packages: ['corosync', 'libnss3-tools'], records: [] },
    },
    'removes any package that the job has added': {
      earlier: [call(SCRIPTS.installPackages, [RECORD, 'curl'])],
      changes: { packages: ['corosync'], records: [] },
    },
    'leaves them to another job': {
      earlier: [INSTALL, call(SCRIPTS.installPackages, [OTHER_RECORD, 'corosync-qdevice'])],
      changes: { records: [OTHER_RECORD] },
    },
    'removes nothing without a record': { given: [hasPackage('corosync-qdevice')] },
  }),
  ...onNode(call(SCRIPTS.forgetPackages, [RECORD]), {
    'leaves the packages': { earlier: [INSTALL], changes: { records: [] } },
  }),
  ...onNode(call(SCRIPTS.purgePackages, ['corosync-qdevice']), {
    'removes only those that it is given': {
      given: ALL.map(hasPackage),
      changes: { packages: ['corosync', 'libnss3-tools'] },
    },
  }),
];
