import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { answer, readSections } from '../../../../src/corosync/facts/sections.ts';
import { SCRIPTS } from '../../../../src/corosync/scripts.ts';
import { journalIn } from '../../../../src/corosync/tools/journal.ts';
import { ScriptHost } from './change-script.ts';

const NONCE = '0123456789abcdef';
const BOOT = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim().replaceAll('-', '');
const fixture = (name: string): string => fileURLToPath(new URL(`../../../fixtures/journals/${name}`, import.meta.url));
const RECORDED = `cat '${fixture('duo-2-journalctl.txt')}'`;

let host: ScriptHost;
beforeEach(async () => {
  host = await ScriptHost.make();
  await host.program('corosync-cmapctl', 'echo "logging.to_syslog (str) = yes"');
});
afterEach(() => host[Symbol.asyncDispose]());

/** @param lines a command that prints the lines of the two units, newest first */
const printed = async (lines: string, since = '0'): Promise<string> => {
  await host.program(
    'journalctl',
    `case "$*" in
      *export*) printf '__REALTIME_TIMESTAMP=1798823933978000\\n__MONOTONIC_TIMESTAMP=15194921000\\n' ;;
      *'-u corosync.service -u corosync-qdevice.service') ${lines} ;;
    esac`,
  );
  const text = SCRIPTS.lookJournal.text.replaceAll('/run/umpire-look', `${host.directory}/look`);
  const { stdout } = await host.runAlone(text, NONCE, '-', BOOT, since);
  return answer(readSections(stdout, NONCE), 'journal') ?? '';
};
const entriesOf = async (lines: string, since?: string) => journalIn(await printed(lines, since))[0]?.entries;

it('prints what it printed on a real node for the same lines', async () => {
  const [onNode] = journalIn(readFileSync(fixture('duo-2.txt'), 'utf8'));
  expect(await entriesOf(RECORDED, '15213')).toEqual(onNode?.entries ?? expect.fail());
});

it('lets no text of the journal leave the node', async () => {
  const lines = ['password=hunter2', '[QUORUM] Members[1]: 1 hunter2', 'hunter2 within the primary component hunter2'];
  const text = await printed(`printf '[   12.000000] pve corosync[1]: %s\\n' '${lines.join("' '")}'`);
  expect(text.split('\n').slice(1)).toEqual(['12.000 quorate', 'complete']);
});

it('tells how long corosync did not run', async () => {
  const line =
    'Corosync main process was not scheduled (@1798825693545) for 14945.6953 ms (threshold is 2400.0000 ms).';
  expect(await entriesOf(`echo '[16954.497161] pve corosync[41]:   [MAIN  ] ${line}'`)).toEqual([
    { atMs: 16_954_497, kind: 'hang', forMs: 14_945 },
  ]);
});

it('makes one line of a week without a connection', async () => {
  const week = `awk 'BEGIN { for (at = 604810; at > 0; at -= 8) print "[" at ".0] pve corosync-qdevice[1]: Connect timeout" }'`;
  expect(await entriesOf(week)).toEqual([{ atMs: 604_810_000, kind: 'unconnected', forMs: 604_808_000 }]);
});

it.each([
  ['journalctl fails halfway', `${RECORDED} | head -n 20; exit 1`],
  ['there are over a thousand', `yes '[12.0] pve corosync[1]: within the primary component' | head -n 1002`],
])('has no entries, instead of some, if %s', async (_, lines) => {
  expect(await entriesOf(lines)).toBeNull();
});

it('is not believed beyond its limits, whatever the node prints', () => {
  const boot = (entries: number): string =>
    `boot ${BOOT} 1.000 1.000 2.000 2.000\n${'2.000 quorate\n'.repeat(entries)}complete\n`;
  expect([1000, 1001].map((entries) => journalIn(boot(entries))[0]?.entries?.length)).toEqual([1000, undefined]);
  expect([10, 11].map((boots) => journalIn(boot(1).repeat(boots)).length)).toEqual([10, 0]);
});

it('has no journal if corosync logs only to a file', async () => {
  await host.program('corosync-cmapctl', 'echo "logging.to_syslog (str) = no"');
  expect(await printed(RECORDED)).toBe('');
});
