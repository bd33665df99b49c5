import { explainedIn } from './declaration.ts';

export const LINES = explainedIn('how-to/incidents.md#a-bad-connection', {
  line_slow: {
    message: (node: string, { roundTripMs, limitMs }: { roundTripMs: number; limitMs: number }) =>
      `A packet from the arbiter to ${node} and back takes ${roundTripMs} ms. Above ${limitMs} ms, a device that loses its connection may not get it back.`,
    remedy:
      'Find out what saturates or slows the internet connection, such as a backup, and give the traffic to the arbiter priority. If the connection is always this slow, move the cluster to a closer arbiter.',
  },
  line_loses_packets: {
    message: (node: string, { retransmittedPercent }: { retransmittedPercent: number }) =>
      `The arbiter had to send ${retransmittedPercent} % of its packets to ${node} again in the last hour.`,
    remedy:
      'Check the cables, the router and the internet connection between the node and the arbiter for lost packets.',
  },
  line_reconnects: {
    message: (node: string, { reconnections }: { reconnections: number }) =>
      `The device of ${node} had to reconnect ${reconnections} times in the last hour, and had no vote for some seconds each time.`,
    remedy:
      'Check whether the site’s router forgets idle connections within 10 s or changes its address, and whether something restarts corosync-qdevice.',
  },
});
