import { pairs, type Worlds } from './world-plan.ts';

export const SITES: Worlds = {
  sites: { clusters: ['acme:2:pve:nat', 'bank:2:bastion'], arbiter: 'fresh', minutes: 5, isQuick: true },
  'site-upkeep': { clusters: ['acme:3:pve:nat'], arbiter: 'bare', minutes: 5, isQuick: true },
  'waiting-sites': { clusters: ['acme:3:pve:nat'], arbiter: 'fresh', minutes: 5 },
  'captured-server': { clusters: ['duo:2', 'acme:2:pve:nat'], arbiter: 'fresh', minutes: 5, isQuick: true },
  restrict: { clusters: ['duo:2', 'acme:2:pve:nat'], arbiter: 'fresh', minutes: 6 },
  'for-customers': { clusters: ['duo:2', 'acme:2:pve:nat'], arbiter: 'fresh', minutes: 5 },
  listener: { clusters: ['acme:2:nat'], arbiter: 'fresh', minutes: 4 },
  'tunnel-keys': { clusters: ['acme:2:pve:nat'], arbiter: 'fresh', minutes: 4 },
  'site-addresses': { clusters: ['acme:2:nat', 'duo:2', 'copy:2:nat'], arbiter: 'fresh', minutes: 10 },
  'tunnel-changes': { clusters: ['acme:2:pve:nat'], arbiter: 'fresh', minutes: 5 },
  'restricted-life': { clusters: ['acme:2:pve:nat'], arbiter: 'fresh', minutes: 6, isQuick: true },
  'outside-faults': { clusters: ['acme:2:nat', 'bank:2:nat'], arbiter: 'fresh', minutes: 3 },
  'sites-cuts': { clusters: ['acme:2:nat', 'bank:2:bastion'], arbiter: 'fresh', minutes: 4 },
  'site-forms': {
    clusters: ['bank:2:bastion', 'shop:3:nat', 'acme:3:nat', 'cafe:2:443'],
    arbiter: 'fresh',
    minutes: 4,
  },
  'sites-access': {
    clusters: ['corp:2:proxy', 'bank:2:bastion'],
    arbiter: 'bare',
    spareArbiter: true,
    extraPackages: { 'tinyproxy-bin': ['corp-jump'], ufw: ['arbiter', 'bank-jump'] },
    minutes: 4,
  },
  'first-steps': { clusters: ['bank:2:bastion', ...pairs('s', 3)], arbiter: 'fresh', spareArbiter: true, minutes: 4 },
  redirect: { clusters: ['duo:2:bastion'], arbiter: 'fresh', spareArbiter: true, minutes: 7 },
  'vote-address': { clusters: ['duo:2'], arbiter: 'fresh', spareArbiter: true, minutes: 7 },
  firewall: { clusters: ['open:2:bastion', 'shut:2:bastion'], arbiter: 'fresh', minutes: 4, isQuick: true },
  'leaving-firewall': { clusters: ['duo:2', 'trio:3'], arbiter: 'fresh', spareArbiter: true, minutes: 3 },
};
