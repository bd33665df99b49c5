import type { Worlds } from './world-plan.ts';

export const CERTIFICATES: Worlds = {
  rollover: { clusters: ['duo:2', 'pair:2'], arbiter: 'fresh', minutes: 4 },
  rotation: { clusters: ['duo:2', 'trio:3'], arbiter: 'fresh', minutes: 5 },
  'new-connections': { clusters: ['duo:2'], arbiter: 'fresh', minutes: 4 },
  'renewal-hours': { clusters: ['duo:2'], arbiter: 'fresh', minutes: 2 },
  revocation: { clusters: ['duo:2'], arbiter: 'fresh', minutes: 3 },
  years: { clusters: ['duo:2'], arbiter: 'fresh', minutes: 2, isQuick: true },
  histories: {
    clusters: ['revoked', 'offboarded', 'onboarded', 'moved', 'new-ca', 'unheard-of'].map((name) => `${name}:2`),
    arbiter: 'fresh',
    minutes: 7,
  },
  restore: { clusters: ['duo:2', 'pve:2:pve', 'quad:4'], arbiter: 'fresh', minutes: 5 },
  backup: { clusters: ['duo:2', 'pair:2'], arbiter: 'fresh', minutes: 6, isQuick: true },
  'restored-hosts': { clusters: ['duo:2'], arbiter: 'fresh', minutes: 3 },
  'restored-access': { clusters: ['duo:2'], arbiter: 'fresh', spareArbiter: true, minutes: 7 },
  'regained-trust': { clusters: ['duo:2'], arbiter: 'fresh:trixie', minutes: 2 },
  'advice-certificates': { clusters: ['life:2'], arbiter: 'fresh', minutes: 7, slices: [1] },
  'advice-authorities': { clusters: ['life:2'], arbiter: 'fresh', minutes: 6, slices: [2] },
  strangers: { clusters: ['duo:2', 'twin:2'], arbiter: 'fresh', minutes: 2, isQuick: true },
  'leaked-command': { clusters: ['dental:2:pve:nat', 'thief:2:nat'], arbiter: 'fresh', minutes: 4, isQuick: true },
  isolation: { clusters: ['ant:2', 'bee:2'], arbiter: 'fresh', minutes: 4 },
  'nightly-proof': { clusters: ['duo:2'], arbiter: 'fresh', spareArbiter: true, minutes: 5 },
};
