import { describe, expect, it } from 'vitest';
import { readSections } from '../../../../src/corosync/facts/sections.ts';
import { systemStateIn } from '../../../../src/corosync/facts/system-state.ts';
import { SCRIPTS } from '../../../../src/corosync/scripts.ts';
import { Sandbox } from './sandbox/sandbox.ts';

const NONCE = '0123456789abcdef';
const SCHEDULED = '/run/systemd/shutdown/scheduled';

const stateOf = async (host: Sandbox) =>
  systemStateIn(readSections((await host.run(SCRIPTS.lookNode, [NONCE])).stdout, NONCE));

describe('a reading of a node', () => {
  it.each([
    ['running', undefined],
    ['degraded', undefined],
    ['stopping', 'stopping'],
    ['initializing', 'starting'],
    ['starting', 'starting'],
    ['maintenance', 'unknown'],
    ['', 'unknown'],
  ])('whose systemd says "%s" shows %s', async (said, state) => {
    using host = new Sandbox();
    host.on('systemctl', 'is-system-running', `echo ${said}; exit ${said === 'running' ? 0 : 1}`);
    expect(await stateOf(host)).toBe(state);
  });

  it('shows a scheduled shutdown only once logind refuses logins', async () => {
    using host = new Sandbox();
    host.write(SCHEDULED);
    expect(await stateOf(host)).toBeUndefined();
    host.write('/run/nologin');
    expect(await stateOf(host)).toBe('stopping');
  });

  it('shows a shutdown that a program delays, and asks logind only if there is such a program', async () => {
    using host = new Sandbox();
    host.prints('busctl', '*PreparingForShutdown', 'b true');
    expect(await stateOf(host)).toBeUndefined();
    host.write('/run/systemd/inhibit/1');
    expect(await stateOf(host)).toBe('stopping');
    host.prints('busctl', '*PreparingForShutdown', 'b false');
    expect(await stateOf(host)).toBeUndefined();
  });
});
