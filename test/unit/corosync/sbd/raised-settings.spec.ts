import { expect, it } from 'vitest';
import { environmentFile } from '../../../../src/corosync/sbd/environment-file.ts';
import { fencingTimeoutsFor } from '../../../../src/corosync/sbd/fencing-timeouts.ts';
import { loweredSettings, raisedProperties, raisedSettings } from '../../../../src/corosync/sbd/raised-settings.ts';
import { watchdogTimeout } from '../../../../src/corosync/sbd/watchdog-timeout.ts';

const PROPERTIES = [{ name: 'stonith-timeout', from: 'unset', to: '84' }];

it.each([
  'A=1\nSBD_WATCHDOG_TIMEOUT=5\nB=\xe9\n',
  ' SBD_WATCHDOG_TIMEOUT = "5s"',
  'SBD_WATCHDOG_TIMEOUT=9\r\nSBD_WATCHDOG_TIMEOUT=5\r\n',
  'SBD_WATCHDOG_TIMEOUT=\n',
  'SBD_WATCHDOG_TIMEOUT=35\n',
  '#SBD_WATCHDOG_TIMEOUT=5',
])('%j is raised, and restored byte for byte with later edits kept', (text) => {
  const raised = raisedSettings(text, 35, PROPERTIES);
  expect(watchdogTimeout(environmentFile(raised))).toBe(35);
  expect(raisedProperties(raised)).toEqual(PROPERTIES);
  expect(loweredSettings(`${raised}\nC=1`)).toBe(`${text}\nC=1`);
});

it.each([
  [{}, []],
  [{ 'stonith-watchdog-timeout': '0' }, []],
  [{ 'stonith-watchdog-timeout': '2min', 'stonith-timeout': '150s' }, []],
  [{ 'stonith-watchdog-timeout': '-1' }, ['stonith-timeout=84', 'stonith-watchdog-timeout=70']],
  [
    { 'fencing-watchdog-timeout': '10', 'fencing-timeout': '71' },
    ['fencing-timeout=84', 'fencing-watchdog-timeout=70'],
  ],
])('Pacemaker with %j needs %j for a watchdog timeout of 35 s', (properties, expected) => {
  expect(fencingTimeoutsFor(properties, 35).map(({ name, to }) => `${name}=${to}`)).toEqual(expected);
});
