import type { ArbiterKind, Release } from '../lab/plan.ts';

/** The hosts that each end-to-end suite needs; every suite has a lab of its own. */
export interface WorldPlan {
  readonly clusters: readonly string[];
  readonly arbiter: ArbiterKind;
  readonly spareArbiter?: boolean;
  readonly otherHosts?: readonly string[];
  /** Debian packages, each with the hosts that get it on top of their layers. */
  readonly extraPackages?: Readonly<Record<string, readonly string[]>>;
}

/** ufw, and what it needs beyond the lab's own packages. */
const UFW = ['ufw', 'iptables', 'libip4tc2', 'libip6tc2', 'libxtables12', 'libnetfilter-conntrack3', 'libnfnetlink0'];

/** The cluster of the manual's examples. */
const ACME_PVE = 'pve=acme-pve:2:pve';

const pairs = (letter: string, length: number): string[] =>
  Array.from({ length }, (_, index) => `${letter}${index + 1}:2`);

/** In starting order: the longest come first, so that all end at about the same time. */
export const WORLDS: Readonly<Record<string, WorldPlan>> = {
  'manual-clusters': {
    clusters: [ACME_PVE, 'bakery=bakery-pve:2:pve', 'works=works-pve:3:pve', 'ha:2:sbd'],
    arbiter: 'fresh',
    otherHosts: ['server'],
    extraPackages: { 'pacemaker-cli-utils': ['ha-1', 'ha-2'] },
  },
  'manual-service': { clusters: [ACME_PVE], arbiter: 'fresh', otherHosts: ['server'] },
  'manual-arbiters': {
    clusters: [ACME_PVE],
    arbiter: 'fresh',
    otherHosts: ['server', 'arbiter-2', 'arbiter-3', 'standby'],
  },
  'manual-routers': {
    clusters: ['dental=dental-pve:2:nat', 'bank:2:bastion'],
    arbiter: 'fresh',
    otherHosts: ['server'],
  },
  tutorial: { clusters: [ACME_PVE], arbiter: 'fresh' },
  rollover: { clusters: pairs('g', 10), arbiter: 'fresh' },
  'what-if': { clusters: ['duo:2', 'trio:3', 'quad:4'], arbiter: 'fresh' },
  'fault-table': { clusters: ['duo:2', 'pair:2', 'pve:2:pve'], arbiter: 'fresh' },
  'advice-device': { clusters: ['life:2'], arbiter: 'fresh' },
  failover: { clusters: ['duo:2', 'pair:2'], arbiter: 'fresh', spareArbiter: true },
  'sites-cuts': { clusters: ['acme:2:nat', 'bank:2:bastion'], arbiter: 'fresh' },
  watchdogs: {
    clusters: ['duo:2:sbd'],
    arbiter: 'fresh',
    extraPackages: { 'pacemaker-cli-utils': ['duo-1', 'duo-2'] },
  },
  'advice-certificates': { clusters: ['life:2'], arbiter: 'fresh' },
  'advice-arbiter': { clusters: ['life:2'], arbiter: 'fresh' },
  dashboard: { clusters: ['hansen-pve:2:pve', 'lager:3'], arbiter: 'fresh' },
  reconcile: { clusters: ['life:3'], arbiter: 'stock', spareArbiter: true },
  restore: { clusters: [...pairs('r', 8), 'pve:2:pve', 'quad:4'], arbiter: 'fresh' },
  'power-cuts': { clusters: ['pve:2:pve', 'duo:2'], arbiter: 'fresh' },
  sites: { clusters: ['acme:2:pve:nat', 'bank:2:bastion'], arbiter: 'fresh' },
  situations: { clusters: ['duo:2', 'pair:2', 'twin:2'], arbiter: 'fresh' },
  recovery: { clusters: ['duo:2', 'pair:2'], arbiter: 'fresh', spareArbiter: true },
  'advice-votes': { clusters: ['life:2'], arbiter: 'fresh' },
  'advice-sbd': {
    clusters: ['life:2:sbd'],
    arbiter: 'fresh',
    extraPackages: { 'pacemaker-cli-utils': ['life-1', 'life-2'] },
  },
  'advice-authorities': { clusters: ['life:2'], arbiter: 'fresh' },
  advice: { clusters: ['life:3'], arbiter: 'stock' },
  'advice-members': { clusters: ['life:4'], arbiter: 'fresh' },
  'advice-records': { clusters: ['life:2:pve'], arbiter: 'fresh', spareArbiter: true },
  walk: { clusters: ['plain:5', 'pve:5:pve', 'pcs:5'], arbiter: 'stock' },
  rotation: { clusters: ['duo:2', 'trio:3', 'quad:4'], arbiter: 'fresh' },
  campaigns: { clusters: pairs('k', 10), arbiter: 'fresh' },
  refusals: { clusters: ['duo:2', 'trio:3', 'other:2'], arbiter: 'stock' },
  redirect: { clusters: ['duo:2:bastion'], arbiter: 'fresh', spareArbiter: true },
  'vote-address': { clusters: ['duo:2'], arbiter: 'fresh', spareArbiter: true },
  'hand-over': { clusters: ['duo:2', 'other:2'], arbiter: 'stock' },
  firewall: { clusters: ['open:2:bastion', 'shut:2:bastion'], arbiter: 'fresh' },
  histories: {
    clusters: ['revoked', 'rotated', 'offboarded', 'onboarded', 'moved', 'new-ca', 'unheard-of'].map(
      (name) => `${name}:2`,
    ),
    arbiter: 'fresh',
  },
  'split-brain-promotion': { clusters: ['duo:2'], arbiter: 'fresh', spareArbiter: true },
  offboarding: { clusters: ['duo:2', 'quad:4', 'trio:3', 'pve:2:pve', 'raw:2:bare'], arbiter: 'fresh' },
  years: { clusters: ['duo:2', 'pair:2'], arbiter: 'fresh' },
  'black-holes': { clusters: ['raw:2:bare'], arbiter: 'fresh' },
  revocation: { clusters: ['duo:2'], arbiter: 'fresh' },
  spreadsheet: { clusters: pairs('s', 12), arbiter: 'fresh' },
  tour: { clusters: ['duo:2', 'pair:2', 'pve:2:pve'], arbiter: 'fresh' },
  'split-brain-proxmox': {
    clusters: ['a', 'b', 'c', 'd'].map((name) => `${name}:2:pve`),
    arbiter: 'stock',
    spareArbiter: true,
  },
  'sites-invite': { clusters: ['acme:2:pve:nat', 'shop:2:443'], arbiter: 'fresh' },
  'site-forms': { clusters: ['bank:2:bastion', 'shop:3:nat', 'acme:3:nat'], arbiter: 'fresh' },
  'sites-access': {
    clusters: ['corp:2:proxy', 'bank:2:bastion'],
    arbiter: 'bare',
    spareArbiter: true,
    extraPackages: {
      'tinyproxy-bin': ['corp-jump'],
      ...Object.fromEntries(UFW.map((name) => [name, ['arbiter', 'bank-jump']])),
    },
  },
  'command-line': { clusters: ['duo:2', 'pve:2:pve'], arbiter: 'fresh', spareArbiter: true },
  'first-steps': { clusters: ['acme:2:nat', 'shop:2:nat', 'bank:2:bastion'], arbiter: 'fresh' },
  'before-adoption': { clusters: ['duo:2', 'pair:2'], arbiter: 'stock' },
  'split-alerts': { clusters: ['duo:2', 'pair:2', 'far:2', 'calm:2'], arbiter: 'fresh' },
  hosts: { clusters: ['duo:2', 'pair:2', 'twin:2'], arbiter: 'fresh' },
  strangers: { clusters: ['duo:2', 'twin:2'], arbiter: 'fresh' },
  move: { clusters: ['duo:2', 'trio:3', 'pve:2:pve'], arbiter: 'fresh' },
  undo: { clusters: ['duo:2', 'trio:3', 'pve:2:pve', 'raw:2:bare'], arbiter: 'fresh' },
  'debian-13': { clusters: ['old:2', 'new:2:pve:trixie'], arbiter: 'fresh:trixie' },
  'regained-trust': { clusters: ['duo:2'], arbiter: 'fresh:trixie' },
  conformance: { clusters: ['duo:2'], arbiter: 'fresh' },
  backup: { clusters: ['duo:2', 'pair:2'], arbiter: 'fresh' },
  isolation: { clusters: ['ant:2', 'ape:2', 'bee:2', 'bat:2'], arbiter: 'fresh' },
  onboarding: { clusters: ['duo:2', 'quad:4', 'trio:3', 'pve:2:pve'], arbiter: 'fresh' },
  'real-files': { clusters: ['duo:2', 'pve:2:pve'], arbiter: 'fresh' },
  sbd: { clusters: ['duo:2:sbd'], arbiter: 'fresh' },
  'proxmox-states': { clusters: ['pve:2:pve'], arbiter: 'fresh' },
  records: { clusters: ['pve:2:pve'], arbiter: 'fresh' },
  'proxmox-ha': { clusters: ['pve:2:pve'], arbiter: 'fresh' },
  agent: { clusters: ['duo:2'], arbiter: 'fresh' },
  stranded: { clusters: ['duo:2'], arbiter: 'fresh' },
  lines: { clusters: ['duo:2'], arbiter: 'fresh' },
  freeze: { clusters: ['duo:2'], arbiter: 'fresh' },
  'named-arbiter': { clusters: ['duo:2'], arbiter: 'fresh', spareArbiter: true },
  'nightly-proof': { clusters: ['duo:2'], arbiter: 'fresh', spareArbiter: true },
  'one-server': { clusters: ['duo:2'], arbiter: 'fresh' },
  install: { clusters: ['duo:2'], arbiter: 'fresh', spareArbiter: true },
  'bare-hosts': { clusters: ['raw:2:bare'], arbiter: 'bare' },
};

/**
 * What `npm test` runs, the longest first: the suites that prove a promise, and one for each other kind of host, route and user. The
 * last needs the root file system of another Debian release, which a new machine makes meanwhile.
 */
export const QUICK: readonly string[] = [
  'what-if',
  'failover',
  'dashboard',
  'power-cuts',
  'split-brain-promotion',
  'hand-over',
  'tour',
  'command-line',
  'firewall',
  'split-brain-proxmox',
  'strangers',
  'sites',
  'fault-table',
  'backup',
  'sbd',
  'proxmox-states',
  'debian-13',
];

/** How many nodes a suite's lab has. */
export const nodesOf = (suite: string): number =>
  (WORLDS[suite]?.clusters ?? []).reduce((sum, cluster) => sum + Number(cluster.split(':')[1]), 0);

/** The same hosts on another Debian release. Bare hosts and those with sbd exist only on the machine's own. */
export const onRelease = (world: WorldPlan, release: Release): WorldPlan => ({
  ...world,
  clusters: world.clusters.map((cluster) => (/:\d+(:pve)?$/.test(cluster) ? `${cluster}:${release}` : cluster)),
  arbiter: world.arbiter === 'fresh' || world.arbiter === 'stock' ? `${world.arbiter}:${release}` : world.arbiter,
});
