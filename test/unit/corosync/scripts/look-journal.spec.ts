import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { beforeEach, expect, it } from 'vitest';
import { answer, readSections } from '../../../../src/corosync/facts/sections.ts';
import { SCRIPTS } from '../../../../src/corosync/scripts.ts';
import { journalIn } from '../../../../src/corosync/tools/journal.ts';
import { forEachTest } from '../../../runner/set-up.ts';
import { ScriptHost } from './change-script.ts';

const NONCE = '0123456789abcdef';
const BOOT = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim().replaceAll('-', '');
const fixture = (name: string): string => fileURLToPath(new URL(`../../../fixtures/journals/${name}`, import.meta.url));
const RECORDED = `cat '${fixture('duo-2-journalctl.txt')}'`;

const host = forEachTest(() => ScriptHost.make());
beforeEach(async () => {
  await host.program('corosync-cmapctl', 'echo "logging.to_syslog (str) = yes"');
  await host.program('systemd-analyze', 'true');
  await host.program('systemctl', 'true');
});

/** @param lines a command that prints the lines of the two units, newest first */
const printed = async (lines: string, since = '0', otherCases = ''): Promise<string> => {
  await host.program(
    'journalctl',
    `case "$*" in
      ${otherCases}
      *PRIORITY=6) echo 'Reached target' ;;
      *export*) printf '__REALTIME_TIMESTAMP=1798823933978000\\n__MONOTONIC_TIMESTAMP=15194921000\\n' ;;
      *'-u corosync.service -u corosync-qdevice.service') ${lines} ;;
    esac`,
  );
  const text = SCRIPTS.lookJournal.text.replaceAll('/run/umpire-look', `${host.directory}/look`);
  const { stdout } = await host.runAlone(text, NONCE, '-', BOOT, since);
  return answer(readSections(stdout, NONCE), 'journal') ?? '';
};
const entriesOf = async (lines: string, since?: string) => journalIn(await printed(lines, since))[0]?.entries;

it('turns the lines of a real node into the entries that the other tests use', async () => {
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
  expect(await entriesOf(week)).toEqual([{ atMs: 604_810_000, kind: 'unconnected', forMs: 604_816_000 }]);
});

/** @param lines oldest first, each with its second */
const entriesOfLines = (...lines: [number, string][]) =>
  entriesOf(
    `printf '%s\\n' ${lines
      .toReversed()
      .map(([at, text]) => `"[${at}.0] pve ${text}"`)
      .join(' ')}`,
  );

it.each([
  ['the start of an attempt that has timed out', 'Connect timeout', 16_000],
  ['a failure that comes at once', "Can't connect to qnetd host. (-5986)", 8_000],
])('dates a lost connection from %s', async (_, first, forMs) => {
  const entries = await entriesOfLines(
    [100, `corosync-qdevice[1]: ${first}`],
    [108, 'corosync-qdevice[1]: Connect timeout'],
  );
  expect(entries).toEqual([{ atMs: 108_000, kind: 'unconnected', forMs }]);
});

const KILLED = 'systemd[1]: corosync-qdevice.service: Main process exited, code=killed, status=9/KILL';
const LOST = 'corosync[41]:   [VOTEQ ] lost contact with quorum device Qdevice';
const STARTED = 'systemd[1]: Started corosync-qdevice.service - Corosync Qdevice daemon.';

it('ends the vote of a killed device only when corosync loses contact with it', async () => {
  expect(await entriesOfLines([100, KILLED], [107, STARTED], [116, KILLED], [122, LOST], [126, STARTED])).toEqual([
    { atMs: 107_000, kind: 'device_start' },
    { atMs: 122_000, kind: 'device_stop' },
    { atMs: 126_000, kind: 'device_start' },
  ]);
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

it.each([
  ['corosync-cmapctl', 'logging.to_syslog (str) = no'],
  ['corosync-cmapctl', 'logging.logger_subsys.QUORUM.syslog_priority (str) = warning'],
  ['systemd-analyze', 'MaxLevelStore=info\nMaxLevelStore = notice'],
  ['systemctl', 'LogLevel=warning'],
  ['systemctl', 'LogTarget=console'],
  ['systemctl', 'LogFilterPatterns=~Members'],
])('has no journal if %s shows %j', async (program, settings) => {
  await host.program(program, `echo '${settings}'`);
  expect(await printed(RECORDED)).toBe('');
});

it('believes the last setting of journald, and no comment', async () => {
  await host.program('systemd-analyze', `echo 'MaxLevelStore=notice\nMaxLevelStore=debug\n#MaxLevelStore=err'`);
  expect(await entriesOf(RECORDED)).not.toHaveLength(0);
});

const suppressed = (at: number, unit: string): string =>
  `*_TRANSPORT=driver*) echo '[${at}.0] pve systemd-journald[9]: Suppressed 7 messages from ${unit}' ;;`;

it.each([
  ['lines of corosync were suppressed', suppressed(15300, 'corosync.service'), false],
  ['that was before the time in question', suppressed(15100, 'corosync.service'), true],
  ['those of another unit were', suppressed(15300, 'pveproxy.service'), true],
  ['the boot has no ordinary line of systemd', '*PRIORITY=6) ;;', false],
])('if %s', async (_, otherCases, isComplete) => {
  expect((await printed(RECORDED, '15213', otherCases)).endsWith('complete')).toBe(isComplete);
});
