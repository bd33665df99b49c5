import type { Worlds } from './world-plan.ts';

export const JOBS: Worlds = {
  reconcile: { clusters: ['life:3'], arbiter: 'stock', minutes: 6 },
  walk: { clusters: ['plain:4', 'pve:3:pve', 'pcs:3'], arbiter: 'stock', minutes: 2 },
  onboarding: { clusters: ['duo:2', 'trio:3', 'pve:2:pve'], arbiter: 'fresh', minutes: 4 },
  offboarding: { clusters: ['quad:4'], arbiter: 'fresh', minutes: 2 },
  refusals: { clusters: ['duo:2', 'trio:3', 'other:2'], arbiter: 'stock', minutes: 5 },
  'before-adoption': { clusters: ['duo:2', 'pair:2'], arbiter: 'stock', minutes: 3 },
  'real-files': { clusters: ['duo:2', 'pve:2:pve'], arbiter: 'fresh', minutes: 3 },
  'first-onboardings': { clusters: ['duo:2'], arbiter: 'bare', minutes: 2 },
  'third-node': { clusters: ['life:3:pve'], arbiter: 'fresh', minutes: 3 },
  'bare-hosts': { clusters: ['raw:2:bare'], arbiter: 'bare', minutes: 6 },
  packages: {
    clusters: ['raw:2:bare'],
    arbiter: 'bare',
    extraPackages: { needrestart: ['raw-1', 'raw-2'] },
    minutes: 3,
    isQuick: true,
  },
  records: { clusters: ['pve:2:pve'], arbiter: 'fresh', minutes: 6 },
  safeguards: { clusters: ['duo:2', 'pair:2'], arbiter: 'fresh', minutes: 6, isQuick: true },
  'slow-hosts': { clusters: ['duo:2'], arbiter: 'fresh', minutes: 7 },
  tour: { clusters: ['duo:2'], arbiter: 'fresh', minutes: 5, isQuick: true },
};
