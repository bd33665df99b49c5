import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { supportState } from '../../../../src/corosync/facts/support-state.ts';
import { nodeSeen, ofNode, output, unmet } from './seen.ts';

const FILES = `files ${'c'.repeat(64)}\n`;
const NOT_CURRENT = 'failed support_files_current';

const unmetWith = (host: string, support: string): string[] => {
  const cmap = output(`quorum.device.net.host (str) = ${host}\nquorum.device.net.tls (str) = required\n`);
  const lines = unmet(ofNode(nodeSeen({ cmap, support: output(support) })));
  return lines.filter((line) => !line.endsWith('device_points_at_instance'));
};

describe('the checks of the support files', () => {
  it.each([
    [
      'votes.example',
      'files none\n',
      ['failed device_restarts', 'failed vote_without_dns', 'failed can_run_alone', NOT_CURRENT],
    ],
    ['10.77.0.2', 'files none\n', ['failed device_restarts', 'failed can_run_alone', NOT_CURRENT]],
    ['10.77.0.2', `files ${'d'.repeat(64)}\nalone\nsupervisor\n`, [NOT_CURRENT]],
    ['fd00::2', `${FILES}alone\nsupervisor\n`, []],
    ['Votes.Example', `${FILES}alone\nsupervisor\nname other.example\nname votes.example\n`, []],
    ['votes.example', `${FILES}alone\nsupervisor\nname other.example\n`, ['failed vote_without_dns']],
    ['votes.example', `${FILES}supervisor\nname votes.example\n`, ['failed can_run_alone']],
    [
      'votes.example',
      'supervisor\n',
      ['unknown device_restarts', 'unknown vote_without_dns', 'unknown can_run_alone', 'unknown support_files_current'],
    ],
  ])('for %s and %j', (host, support, expected) => expect(unmetWith(host, support)).toEqual(expected));

  it('take nothing for present that the node has not printed as a line of its own', async () => {
    const piece = fc.oneof(fc.constantFrom(FILES, 'files none', 'alone', 'supervisor', 'name ', '\n'), fc.string());
    await fc.assert(
      fc.property(fc.array(piece), (pieces) => {
        const text = pieces.join('');
        const state = supportState(new Map([['support', output(text)]]));
        const lines = text.split('\n').map((line) => line.trimEnd().toLowerCase());
        if (state?.isSupervised) expect(lines).toContain('supervisor');
        if (state?.canRunAlone) expect(lines).toContain('alone');
        for (const name of state?.storedNames ?? []) expect(lines).toContain(`name ${name}`);
      }),
    );
  });
});
