import { describe, expect, it } from 'vitest';
import { readSections } from '../../../../src/corosync/facts/sections.ts';
import { sbdFacts } from '../../../../src/corosync/sbd/sbd-facts.ts';
import { sbdTimeouts } from '../../../../src/corosync/sbd/outlasts-device.ts';
import { NONCE, report, told } from '../facts/frames.ts';

const printed = (change: Readonly<Record<string, string>> = {}): string =>
  Object.entries({
    ActiveState: 'active',
    UnitFileState: 'enabled',
    Started: '1000',
    Changed: '900',
    Settings: btoa('SBD_WATCHDOG_TIMEOUT=20\n'),
    ...change,
  })
    .map(([name, value]) => `${name}=${value}\n`)
    .join('');
const factsFrom = (text: string) => sbdFacts(readSections(report({ sbd: told(text) }), NONCE));

describe('an sbd', () => {
  it('that is running has the timeout from its settings', () => {
    expect(factsFrom(printed())).toEqual({ watchdogSeconds: 20, isChangedSinceStart: false });
  });

  it('may have a different timeout if its settings changed after it started', () => {
    expect(factsFrom(printed({ Changed: '1001' }))?.isChangedSinceStart).toBe(true);
    expect(factsFrom(printed({ Changed: '1001', ActiveState: 'inactive' }))?.isChangedSinceStart).toBe(false);
  });

  it('counts if it is enabled but failed, or if systemd reports no state', () => {
    expect(factsFrom(printed({ ActiveState: 'failed' }))).not.toBeNull();
    expect(factsFrom(printed({ ActiveState: 'active', UnitFileState: 'disabled' }))).not.toBeNull();
    expect(factsFrom('Settings=\n')).toEqual({ watchdogSeconds: 5, isChangedSinceStart: false });
  });

  it('does not count if it is not installed, or neither running nor enabled', () => {
    expect(factsFrom('')).toBeNull();
    expect(factsFrom(printed({ ActiveState: 'inactive', UnitFileState: 'disabled' }))).toBeNull();
    expect(factsFrom(printed({ ActiveState: 'failed', UnitFileState: 'masked' }))).toBeNull();
  });

  it('has the default timeout if its settings cannot be read', () => {
    for (const Settings of ['', '!', 'YQ']) expect(factsFrom(printed({ Settings }))?.watchdogSeconds).toBe(5);
  });
});

describe('the two timeouts', () => {
  it.each([
    [29, null, false],
    [30, null, true],
    [5, 5_999, true],
    [5, 6_000, false],
  ])('of %i s and %s ms are compared in whole seconds, as sbd does: %s', (watchdogSeconds, syncTimeoutMs, outlasts) => {
    const device = syncTimeoutMs === null ? null : { syncTimeoutMs };
    expect(sbdTimeouts({ watchdogSeconds }, device).outlasts).toBe(outlasts);
  });

  it('are five seconds apart in the suggested setting', () => {
    expect(sbdTimeouts({ watchdogSeconds: 5 }, null).setting).toBe('SBD_WATCHDOG_TIMEOUT=35');
    expect(sbdTimeouts({ watchdogSeconds: 5 }, { syncTimeoutMs: 60_000 }).setting).toBe('SBD_WATCHDOG_TIMEOUT=65');
  });
});
