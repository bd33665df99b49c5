import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { ToolOutput } from '../../../../src/kernel/tool-output.ts';
import {
  ARBITER_SECTIONS,
  arbiterSeen,
  INSTANCE_SECTIONS,
  instanceSeen,
  NODE_SECTIONS,
  nodeSeen,
  ofArbiter,
  ofInstance,
  ofNode,
  results,
} from './seen.ts';
import { repeats } from '../../../runner/selection.ts';

/** The checks that depend on each section. None of them may be met if the section contains garbage. */
const REST_ON: Readonly<Record<string, readonly string[]>> = {
  'arbiter keys': ['no_customer_key'],
  'arbiter packages': ['qnetd_version'],
  'arbiter clock': ['clock_right'],
  'instance arguments': ['tls_demanded', 'client_certificates_demanded'],
  'instance identity': ['process_unprivileged'],
  'instance environment': ['trust_restorable'],
  'instance restarts': ['runs_steadily'],
  'instance boot': ['qnetd_starts_at_boot'],
  'node support': ['device_restarts', 'can_run_alone', 'support_files_current'],
  'node boot': ['device_starts_at_boot'],
  'instance status': ['client_certificates_demanded'],
  'node config': ['tls_in_config', 'device_points_at_instance', 'device_as_counted'],
  'node cmap': ['tls_in_corosync', 'device_points_at_instance', 'vote_without_dns'],
  'node modes': ['key_file_private'],
  'node packages': ['qdevice_version'],
  'node clock': ['clock_right'],
  'node machine': ['arbiter_apart'],
};

const judged = (place: string, section: string, output: ToolOutput): Record<string, string> => {
  const change = { [section]: output };
  if (place === 'arbiter') return results(ofArbiter(arbiterSeen(change)));
  return results(place === 'instance' ? ofInstance(instanceSeen(change)) : ofNode(nodeSeen(change)));
};

const SECTIONS = { arbiter: ARBITER_SECTIONS, instance: INSTANCE_SECTIONS, node: NODE_SECTIONS };

describe('garbage', () => {
  it.each(Object.entries(REST_ON))('in the section %s never meets a check', async (name, codes) => {
    const [place = '', section = ''] = name.split(' ');
    const garbage = fc.oneof(
      fc.string({ maxLength: 200 }),
      fc.string({ unit: 'binary', maxLength: 200 }),
      fc.base64String({ maxLength: 200 }),
    );
    await fc.assert(
      fc.property(garbage, fc.integer({ min: 0, max: 255 }), (stdout, exitCode) => {
        const found = judged(place, section, { exitCode, stdout, stderr: '' });
        for (const code of codes) expect(found[code], code).not.toBe('met');
      }),
      { numRuns: repeats(200) },
    );
  });

  it('from a failed command never meets a check, even if the output looks correct', () => {
    for (const [name, codes] of Object.entries(REST_ON)) {
      const [place = '', section = ''] = name.split(' ');
      const fine = SECTIONS[place as keyof typeof SECTIONS][section];
      if (!fine || section === 'packages') continue;
      const found = judged(place, section, { ...fine, exitCode: 1 });
      for (const code of codes) expect(found[code], `${name} ${code}`).not.toBe('met');
    }
  });

  it('never causes an exception or unbounded evidence', async () => {
    const all = Object.entries(SECTIONS).flatMap(([place, sections]) =>
      Object.keys(sections).map((section) => [place, section] as const),
    );
    await fc.assert(
      fc.property(
        fc.constantFrom(...all),
        fc.string({ unit: 'binary', maxLength: 3_000 }),
        ([place, section], stdout) => {
          const checked =
            place === 'arbiter'
              ? ofArbiter(arbiterSeen({ [section]: { exitCode: 0, stdout, stderr: '' } }))
              : place === 'instance'
                ? ofInstance(instanceSeen({ [section]: { exitCode: 0, stdout, stderr: '' } }))
                : ofNode(nodeSeen({ [section]: { exitCode: 0, stdout, stderr: '' } }));
          expect(JSON.stringify(checked.map(({ evidence }) => evidence)).length).toBeLessThan(40_000);
          for (const { result, mend } of checked) expect(mend === null).toBe(result !== 'failed');
        },
      ),
      { numRuns: repeats(300) },
    );
  });
});
