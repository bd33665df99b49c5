import { describe, expect, it } from 'vitest';
import type { ToolOutput } from '../../../../src/kernel/tool-output.ts';
import { readSections } from '../../../../src/corosync/facts/sections.ts';
import { signOf, signsOf } from '../../../../src/corosync/facts/signs.ts';
import { NONCE, report, told } from './frames.ts';

const sections = (outputs: Readonly<Record<string, ToolOutput>>) => readSections(report(outputs), NONCE);
const killed: ToolOutput = { exitCode: 137, stdout: '', stderr: '' };

describe('the signs of a host', () => {
  it('each have a kind and a detail', () => {
    const text = 'read-only /etc/corosync\npackage-lock apt-get 12 /var/lib/dpkg/lock\n\n';
    expect(signsOf(sections({ signs: told(text) }))).toEqual([
      { kind: 'read-only', detail: '/etc/corosync' },
      { kind: 'package-lock', detail: 'apt-get 12 /var/lib/dpkg/lock' },
    ]);
  });

  it('are empty if the host reported none, and unknown if it did not report (invariant 21)', () => {
    expect(signsOf(sections({ signs: told('\n') }))).toEqual([]);
    expect(signsOf(sections({}))).toBeNull();
    expect(signsOf(sections({ signs: { exitCode: 1, stdout: '', stderr: '' } }))).toBeNull();
  });

  it.each(['sunny', 'hung corosync', 'read-only', 'READ-ONLY /etc', 'read-only /etc\nsh: not found'])(
    'are all unknown if one line is not recognised: %j',
    (text) => {
      expect(signsOf(sections({ signs: told(`going-down /run/nologin\n${text}\n`) }))).toBeNull();
    },
  );

  it('name a hung daemon once, however many of its tools were killed', () => {
    const outputs = { quorum: killed, version: killed, device: told(''), signs: told('') };
    const tools = { quorum: 'corosync', version: 'corosync', device: 'qdevice' };
    expect(signsOf(sections(outputs), tools)).toEqual([{ kind: 'hung', detail: 'corosync' }]);
  });

  it('can be looked up by kind and optionally by detail', () => {
    const signs = [{ kind: 'hung', detail: 'qdevice' } as const];
    expect(signOf(signs, 'hung')?.detail).toBe('qdevice');
    expect(signOf(signs, 'hung', 'corosync')).toBeNull();
    expect(signOf(null, 'hung')).toBeNull();
  });
});
