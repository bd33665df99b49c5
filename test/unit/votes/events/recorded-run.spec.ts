import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { linesOf, reconstructed, seenEvent, type Told } from './accounts.ts';

/** All boots of a lab share the uptime of its machine. With this start, the times are those of the samples. */
const START = 8_739.056;
const PERIOD = [23_953, 24_330] as const;

const told = (node: string): Told => {
  const journal = readFileSync(new URL(`../../../fixtures/journals/${node}.txt`, import.meta.url), 'utf8');
  const ids = [...journal.matchAll(/^boot (\w+)/gm)].map(([, id = '']) => id);
  return { journal, seen: { [ids[0] ?? '']: START, [ids.at(-1) ?? '']: START }, ring: '1.46' };
};
const NODES = [told('duo-1'), told('duo-2')];

it('tells from two real journals what was done to the nodes while Umpire saw nothing', () => {
  const { events } = reconstructed(NODES, PERIOD, [seenEvent('unchecked', ...PERIOD)]);
  // The comments have the times at which the lab's samples changed, or the power went.
  expect(linesOf(events)).toEqual([
    '23969-23999 no_vote', // line cut: 23968.7 to 23999.4
    '24030-24077 no_vote', // switch off: 24030.3 to 24073.6
    '24031-24072 no_quorum', // 24031.3 to 24071.6
    '24094-24127 no_vote', // qnetd stopped: 24093.4 to 24110.7, then a device: 24118.5 to 24126.9. One that was killed at 24134.7 lost no vote
    '24145-24175 pve-2 crashed, saved', // 24145.8 to 24174.6
    '24194-24215 pve-2 cut_off, saved', // 24193.7 to 24214.8
    '24228-24246 pve-2 shut_down, saved', // 24228.2 to 24246.1
    '24258-24262 pve-2 corosync_stopped, saved', // killed: 24258.8 to 24262.3
    '24274-24278 pve-2 corosync_stopped, saved', // restarted: 24274.2 to 24277.6
    '24278~24298-24298 no_quorum', // power cut: 24285.5 to 24297.7
    '24278~24298-24315 pve-1 crashed', // until 24315.3
    '24278~24297-24297 pve-2 crashed', // until 24297.4
  ]);
});

it('changes nothing when it reads them again', () => {
  const { events } = reconstructed(NODES, PERIOD, [seenEvent('unchecked', ...PERIOD)]);
  expect(reconstructed(NODES, PERIOD, events).events).toEqual(events);
});
