import type { Words } from './words.ts';

/** The causes outside corosync: disks, clocks, name servers and lines. */
export const EN_SURROUNDINGS = {
  node_disk_full: ({ hosts }) => ({
    what: `The disk is full on ${hosts}.`,
    next: 'Make room there; the command lists what takes the most. Then start what has stopped.',
  }),
  arbiter_clock_wrong: ({ hosts }) => ({
    what: `${hosts} has a wrong clock, so it refuses valid certificates.`,
    next: 'Set its clock, and switch on time synchronisation there. The nodes then reconnect by themselves, and no certificate has to be replaced.',
  }),
  name_not_resolved: ({ hosts }) => ({
    what: `${hosts} cannot resolve the arbiter’s name.`,
    next: 'Repair the name server, or add the name to /etc/hosts there. Then reconcile the cluster, so that its nodes store the address.',
  }),
  handshake_stalls: ({ hosts, isPlural }) => ({
    what: `${hosts} ${isPlural ? 'reach' : 'reaches'} the port of qnetd, but the handshake does not finish.`,
    next: 'The line probably loses large packets. Switch on MSS clamping on the site’s router, or lower its MTU (/manual/how-to/routers#large-packets-get-lost).',
  }),
} satisfies Partial<Words['causes']>;
