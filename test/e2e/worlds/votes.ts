import type { Worlds } from './world-plan.ts';

export const VOTES: Worlds = {
  'what-if': { clusters: ['duo:2'], arbiter: 'fresh', minutes: 5, isQuick: true },
  'what-if-larger': { clusters: ['trio:3', 'quad:4'], arbiter: 'fresh', minutes: 4 },
  'fault-table': { clusters: ['duo:2', 'pair:2', 'pve:2:pve'], arbiter: 'fresh', minutes: 6 },
  'changed-sites': { clusters: ['duo:2', 'pair:2', 'pve:2:pve'], arbiter: 'stock', minutes: 6 },
  situations: { clusters: ['duo:2'], arbiter: 'fresh', minutes: 2 },
  'split-alerts': { clusters: ['duo:2'], arbiter: 'fresh', minutes: 3 },
  'overlapping-faults': { clusters: ['duo:2', 'pair:2'], arbiter: 'fresh', minutes: 20, isQuick: true },
  advice: { clusters: ['life:3'], arbiter: 'stock', minutes: 7, slices: [4] },
  'advice-device': { clusters: ['life:2'], arbiter: 'fresh', minutes: 16, slices: [3] },
  'advice-arbiter': { clusters: ['life:2'], arbiter: 'fresh', minutes: 7, slices: [1] },
  'advice-votes': { clusters: ['life:2'], arbiter: 'fresh', minutes: 6, slices: [3] },
  'advice-members': { clusters: ['life:4'], arbiter: 'fresh', minutes: 9, slices: [2] },
  'advice-records': { clusters: ['life:2:pve'], arbiter: 'fresh', spareArbiter: true, minutes: 6, slices: [4] },
  'advice-sbd': {
    clusters: ['life:2:sbd'],
    arbiter: 'fresh',
    extraPackages: { 'pacemaker-cli-utils': ['life-1', 'life-2'] },
    minutes: 6,
    slices: [4],
  },
  lines: { clusters: ['duo:2'], arbiter: 'fresh', minutes: 1 },
  agent: { clusters: ['duo:2'], arbiter: 'fresh', minutes: 1, isQuick: true },
  hosts: {
    clusters: ['duo:2', 'pair:2', 'twin:2'],
    arbiter: 'fresh',
    extraPackages: { fish: ['duo-1'], tcsh: ['arbiter'] },
    minutes: 3,
  },
  conformance: { clusters: ['duo:2'], arbiter: 'fresh', minutes: 3 },
  dashboard: { clusters: ['hansen-pve:2:pve', 'lager:3'], arbiter: 'fresh', minutes: 14 },
};
