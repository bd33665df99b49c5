import { describe, expect, it } from 'vitest';
import { environmentFile } from '../../../../src/corosync/sbd/environment-file.ts';
import { watchdogTimeout } from '../../../../src/corosync/sbd/watchdog-timeout.ts';

const timeoutIn = (text: string) => watchdogTimeout(environmentFile(text));

describe('the watchdog timeout in /etc/default/sbd', () => {
  it.each<[string, number]>([
    ['SBD_WATCHDOG_TIMEOUT=35', 35],
    ['SBD_WATCHDOG_TIMEOUT="35"\n', 35],
    ["SBD_WATCHDOG_TIMEOUT='35'  \n", 35],
    ['  SBD_WATCHDOG_TIMEOUT = " 35"\n', 35],
    ['SBD_PACEMAKER=yes\r\nSBD_WATCHDOG_TIMEOUT=35\r\nSBD_OPTS=\r\n', 35],
    ['SBD_WATCHDOG_TIMEOUT=\\\n35\n', 35],
    ['SBD_WATCHDOG_TIMEOUT=5\nSBD_WATCHDOG_TIMEOUT=35\n', 35],
    ['SBD_WATCHDOG_TIMEOUT=5\n#SBD_WATCHDOG_TIMEOUT=35\n ; SBD_WATCHDOG_TIMEOUT=35\n', 5],
    ['SBD_NOTE="two\nSBD_WATCHDOG_TIMEOUT=35\nlines"\n', 5],
    ['export SBD_WATCHDOG_TIMEOUT=35\n', 5],
    ['SBD_WATCHDOG_TIMEOUT=\n', 5],
    ['', 5],
  ])('%j is read as systemd reads it: %i s', (text, seconds) => {
    expect(timeoutIn(text)).toBe(seconds);
  });

  it.each<[string, number]>([
    ['35s', 35],
    ['35 sec', 35],
    ['35000ms', 35],
    ['35999msec', 35],
    ['1min', 60],
    ['1h', 3600],
    ['35.9', 35],
    ['35 # as crmsh sets it', 0],
    ['long', 0],
    ['-35', 0],
  ])('%j is interpreted as sbd does: %i s', (value, seconds) => {
    expect(timeoutIn(`SBD_WATCHDOG_TIMEOUT=${value}`)).toBe(seconds);
  });

  it.each<[string, number]>([
    ['-1 35', 35],
    ['-135', 35],
    ['-v -R -1 20 -1 35', 35],
    ['-vR1 35', 35],
    ['-w /dev/watchdog1 -C 1', 5],
    ['-n -1 -5 35', 5],
  ])('is overridden by options: SBD_OPTS="%s" gives %i s', (options, seconds) => {
    expect(timeoutIn(`SBD_WATCHDOG_TIMEOUT=5\nSBD_OPTS="${options}"`)).toBe(seconds);
  });

  it.each<[string, number | null]>([
    ['SBD_DEVICE="/dev/disk/by-id/a;/dev/disk/by-id/b"', null],
    ['SBD_OPTS="-d /dev/sdb1"', null],
    ['SBD_DEVICE=""', 5],
    ['SBD_DEVICE=/dev/sdb1\nSBD_OPTS=-z', 5],
  ])('matters only if no disk keeps the node up: %j', (text, seconds) => {
    expect(timeoutIn(text)).toBe(seconds);
  });
});
