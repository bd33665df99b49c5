import { NAME_SERVER_PACKAGES } from '../../lab/name-server.ts';
import { debianPackage } from '../../package/debian-package.ts';
import { releasedPackage, releasedTree } from '../../package/released-tree.ts';
import type { Worlds } from './world-plan.ts';

/** The cluster of the manual's examples. */
const ACME_PVE = 'pve=acme-pve:2:pve';

const UNITS = { clusters: ['duo:2'], otherHosts: ['standby', 'shared', 'container'], minutes: 6 };

const UPGRADE = { clusters: [ACME_PVE, 'dental=dental-pve:2:nat'], arbiter: 'fresh', minutes: 9 } as const;
const APT = { clusters: ['duo:2'], prepare: () => releasedTree('1.1.0').then(debianPackage), minutes: 9 };

const TWO_SERVERS = {
  arbiter: 'fresh',
  otherHosts: ['second', 'dns'],
  extraPackages: NAME_SERVER_PACKAGES,
  prepare: debianPackage,
} as const;

export const MANUAL: Worlds = {
  'manual-clusters': {
    clusters: [ACME_PVE, 'bakery=bakery-pve:2:pve', 'works=works-pve:3:pve', 'ha:2:sbd'],
    arbiter: 'fresh',
    otherHosts: ['server'],
    extraPackages: { 'pacemaker-cli-utils': ['ha-1', 'ha-2'] },
    minutes: 14,
  },
  'manual-remove': {
    clusters: [ACME_PVE, 'bakery=bakery-pve:2:pve', 'shop:2:nat', 'works=works-pve:2'],
    arbiter: 'fresh',
    otherHosts: ['server'],
    minutes: 6,
  },
  'manual-service': {
    clusters: [ACME_PVE],
    arbiter: 'fresh',
    otherHosts: ['server'],
    extraPackages: { 'poppler-utils': ['server'] },
    prepare: debianPackage,
    minutes: 11,
  },
  'manual-arbiters': {
    clusters: [ACME_PVE],
    arbiter: 'fresh',
    otherHosts: ['server', 'arbiter-2', 'arbiter-3', 'standby'],
    minutes: 8,
  },
  'manual-routers': {
    clusters: ['dental=dental-pve:2:nat', 'bank:2:bastion'],
    arbiter: 'fresh',
    otherHosts: ['server'],
    minutes: 3,
  },
  'many-sites': {
    clusters: Array.from({ length: 10 }, (_, at) => `s${at + 1}:2${at < 2 ? ':pve' : ''}:nat`),
    arbiter: 'fresh',
    otherHosts: ['server'],
    minutes: 6,
  },
  'manual-containers': {
    clusters: [ACME_PVE, 'dental=dental-pve:2:nat'],
    arbiter: 'fresh:trixie',
    otherHosts: ['dns'],
    extraPackages: NAME_SERVER_PACKAGES,
    minutes: 7,
  },
  'manual-restrict': { clusters: [ACME_PVE], arbiter: 'fresh', otherHosts: ['server'], minutes: 4 },
  'manual-upgrades': { clusters: [ACME_PVE], arbiter: 'fresh', minutes: 5 },
  tutorial: { clusters: [ACME_PVE], arbiter: 'fresh', prepare: debianPackage, minutes: 2 },
  'command-line': { clusters: ['duo:2', 'pve:2:pve'], arbiter: 'fresh', spareArbiter: true, minutes: 3, isQuick: true },
  'one-server': { clusters: ['duo:2'], arbiter: 'fresh', minutes: 3 },
  'second-server': { ...TWO_SERVERS, clusters: [ACME_PVE, 'dental=dental-pve:2:nat'], minutes: 13, isQuick: true },
  'take-over-faults': { ...TWO_SERVERS, clusters: [ACME_PVE], minutes: 9 },
  'few-sessions': { clusters: ['duo:2:pve'], arbiter: 'fresh', minutes: 3 },
  'sshd-settings': { clusters: ['duo:2'], arbiter: 'fresh', spareArbiter: true, minutes: 3 },
  units: { ...UNITS, arbiter: 'fresh', slices: [1, 3] },
  'units-debian-13': { ...UNITS, arbiter: 'fresh:trixie', slices: [2, 4] },
  install: { clusters: ['duo:2'], arbiter: 'fresh', spareArbiter: true, minutes: 10 },
  apt: { ...APT, arbiter: 'bare', slices: [2] },
  'apt-debian-13': { ...APT, arbiter: 'bare:trixie' },
  'upgrade-from-1.0': {
    clusters: [ACME_PVE, 'dental=dental-pve:2:nat'],
    arbiter: 'fresh',
    prepare: () =>
      releasedTree('1.0.0')
        .then(() => releasedTree('1.1.0'))
        .then(debianPackage),
    minutes: 12,
  },
  'upgrade-from-1.1': { ...UPGRADE, prepare: () => releasedPackage('1.1.0').then(debianPackage) },
  'upgrade-from-after-1.1': { ...UPGRADE, prepare: () => releasedPackage('after-1.1.0').then(debianPackage) },
  'upgrade-from-1.2': {
    ...UPGRADE,
    otherHosts: ['second'],
    prepare: () => releasedPackage('1.2.0').then(debianPackage),
    minutes: 13,
  },
};
