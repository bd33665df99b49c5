import { NAME_SERVER_PACKAGES } from '../../lab/name-server.ts';
import type { Worlds } from './world-plan.ts';

export const FAILURES: Worlds = {
  failover: { clusters: ['duo:2', 'pair:2'], arbiter: 'fresh', spareArbiter: true, minutes: 17, isQuick: true },
  recovery: { clusters: ['duo:2', 'pair:2'], arbiter: 'fresh', spareArbiter: true, minutes: 6 },
  'power-cuts': { clusters: ['pve:2:pve', 'duo:2'], arbiter: 'fresh', minutes: 6, isQuick: true },
  'hand-over': { clusters: ['duo:2', 'other:2'], arbiter: 'stock', minutes: 5, isQuick: true },
  'split-brain-promotion': { clusters: ['duo:2'], arbiter: 'fresh', spareArbiter: true, minutes: 4, isQuick: true },
  'split-brain-proxmox': {
    clusters: ['a', 'b', 'c', 'd'].map((name) => `${name}:2:pve`),
    arbiter: 'stock',
    spareArbiter: true,
    minutes: 7,
    isQuick: true,
  },
  survivor: {
    clusters: ['pve:2:pve'],
    arbiter: 'fresh',
    spareArbiter: true,
    otherHosts: ['dns'],
    extraPackages: NAME_SERVER_PACKAGES,
    minutes: 8,
    isQuick: true,
  },
  'support-files': {
    clusters: ['old:2', 'new:2:trixie'],
    arbiter: 'fresh',
    spareArbiter: true,
    otherHosts: ['dns'],
    extraPackages: { ...NAME_SERVER_PACKAGES, nscd: ['old-1'] },
    minutes: 7,
  },
  'run-alone': { clusters: ['pve:2:pve'], arbiter: 'fresh', minutes: 11, isQuick: true },
  'run-alone-larger': { clusters: ['trio:3', 'quad:4'], arbiter: 'fresh', minutes: 6 },
  stranded: { clusters: ['duo:2'], arbiter: 'fresh', minutes: 6 },
  'named-arbiter': { clusters: ['duo:2'], arbiter: 'fresh', spareArbiter: true, minutes: 1 },
  watchdogs: {
    clusters: ['duo:2:sbd'],
    arbiter: 'fresh',
    extraPackages: { 'pacemaker-cli-utils': ['duo-1', 'duo-2'] },
    minutes: 7,
  },
  sbd: { clusters: ['duo:2:sbd'], arbiter: 'fresh', minutes: 2, isQuick: true },
  'proxmox-states': { clusters: ['pve:2:pve'], arbiter: 'fresh', minutes: 5, isQuick: true },
  ha: { clusters: ['pve:2:pve'], arbiter: 'fresh', minutes: 6, isQuick: true },
  'proxmox-leftovers': { clusters: ['pve:2:pve'], arbiter: 'fresh', minutes: 4 },
  'debian-13': { clusters: ['old:2', 'new:2:pve:trixie'], arbiter: 'fresh:trixie', minutes: 2 },
};
