import { describe, expect, it } from 'vitest';
import type { ToolOutput } from '../../../../src/kernel/tool-output.ts';
import { hostFacts } from '../../../../src/corosync/facts/host-facts.ts';
import { readSections } from '../../../../src/corosync/facts/sections.ts';
import { instant } from '../../../../src/kernel/time.ts';
import { NONCE, report, told } from './frames.ts';
import { ASKED_AT, recorded } from './recorded.ts';

const factsOf = (sections: Readonly<Record<string, ToolOutput>>) =>
  hostFacts(readSections(report(sections), NONCE), instant(1_700_000_000_000));
const failed: ToolOutput = { exitCode: 1, stdout: '', stderr: 'no such thing' };

describe('the facts of a host, from recorded output', () => {
  const facts = hostFacts(recorded('plain-node.txt'), ASKED_AT);

  it('identify the user and the machine', () => {
    expect(facts.isRoot).toBe(true);
    expect(facts.machineId).toMatch(/^[0-9a-f]{32}$/);
    expect(facts.addresses).toEqual(['10.77.1.1']);
  });

  it('list installed packages with their versions, and omit those unknown to dpkg', () => {
    expect(Object.fromEntries(facts.packages)).toEqual({
      corosync: '3.1.7-1+deb12u2',
      'corosync-qdevice': '3.0.3-1',
      'libnss3-tools': '2:3.87.1-1+deb12u4',
    });
  });

  it('include the systemd state of each unit', () => {
    expect(Object.fromEntries(facts.units)).toEqual({
      'corosync.service': { active: 'active', enabled: 'enabled' },
      'corosync-qdevice.service': { active: 'inactive', enabled: 'disabled' },
    });
  });

  it('include the lowest free space, and a clock within minutes of the given time', () => {
    expect(facts.freeKiB).toBeGreaterThan(1_000_000);
    expect(Math.abs(facts.clockOffsetMs ?? Infinity)).toBeLessThan(1_800_000);
  });
});

describe('the facts of a host', () => {
  it('are never guessed if there is no output', () => {
    expect(factsOf({})).toEqual({
      isRoot: false,
      clockOffsetMs: null,
      machineId: null,
      addresses: [],
      packages: new Map(),
      units: new Map(),
      freeKiB: null,
      signs: null,
      startObstacles: [],
    });
  });

  it.each([
    ['0', true],
    ['1000', false],
    ['', false],
    ['0 (root)', false],
  ])('recognise root by the user id alone: "%s"', (id, isRoot) => {
    expect(factsOf({ user: told(`${id}\n`) }).isRoot).toBe(isRoot);
  });

  it('do not infer root from a failed command', () => {
    expect(factsOf({ user: { ...failed, stdout: '0\n' } }).isRoot).toBe(false);
  });

  it.each([
    ['1700000045000', 45_000],
    ['1699999970000', -30_000],
    // uutils 0.8 prints nanoseconds, without their leading zeros.
    ['1700000045123456789', 45_123],
    ['170000004594933752', 45_094],
    ['17000000459493', 45_000],
    ['17000000451234567890', null],
    // A date(1) without %3N prints the letters.
    ['17000000453N', null],
    ['1700000045', null],
    ['', null],
  ])('compare clocks only if the host printed the fraction of a second: "%s"', (clock, offset) => {
    expect(factsOf({ clock: told(`${clock}\n`) }).clockOffsetMs).toBe(offset);
  });

  it.each(['', 'uninitialized', 'A'.repeat(32), 'a'.repeat(31), `${'a'.repeat(32)}\nb`])(
    'reject an invalid machine id (machine-id(5)): "%s"',
    (id) => {
      expect(factsOf({ machine: told(id) }).machineId).toBeNull();
    },
  );

  it('list every IPv4 and IPv6 address in lower case, and ignore other numbers on the line', () => {
    const text = [
      '2: eth0    inet 192.0.2.7/24 brd 192.0.2.255 scope global dynamic eth0\\       valid_lft 1sec',
      '2: eth0    inet6 2001:DB8::7/64 scope global \\       valid_lft forever preferred_lft forever',
      '3: tun0    inet 10.8.0.2 peer 10.8.0.1/32 scope global tun0',
      'garbage',
    ].join('\n');
    expect(factsOf({ addresses: told(text) }).addresses).toEqual(['192.0.2.7', '2001:db8::7']);
  });

  it('ignore packages that are removed, half installed or have only configuration left', () => {
    const packages = ['a installed 1.0', 'b config-files 2.0', 'c half-installed 3.0', 'd not-installed ', ''].join(
      '\n',
    );
    expect([...factsOf({ packages: told(packages) }).packages.keys()]).toEqual(['a']);
  });

  it('list a missing unit with empty values', () => {
    const units = 'Id=corosync.service\nActiveState=inactive\nSubState=dead\nUnitFileState=\n';
    expect(factsOf({ units: told(units) }).units.get('corosync.service')).toEqual({ active: 'inactive', enabled: '' });
  });

  it('take the file system with the least space', () => {
    const space = [
      'Filesystem 1024-blocks Used Available Capacity Mounted on',
      '/dev/sda1 1000 100 900 10% /',
      '/dev/sda2 1000 100 80 92% /var/lib',
    ].join('\n');
    expect(factsOf({ space: told(space) }).freeKiB).toBe(80);
  });

  it.each(['1e9', '0x7fffffff', '-5', '١٢', '12.5', '9'.repeat(16)])('reject %j as a number of KiB', (free) => {
    expect(factsOf({ space: told(`Filesystem\n/dev/sda1 1000 100 ${free} 10% /\n`) }).freeKiB).toBeNull();
    expect(factsOf({ space: told(`Filesystem\n/dev/a 9 1 ${free} 1% /\n/dev/b 9 1 80 1% /b\n`) }).freeKiB).toBe(80);
  });

  it.each(['', 'Filesystem 1024-blocks Used Available\n', 'Filesystem\n/dev/sda1 - - - - /\n'])(
    'leave the free space unknown if df printed no number: %j',
    (space) => {
      expect(factsOf({ space: told(space) }).freeKiB).toBeNull();
    },
  );
});
