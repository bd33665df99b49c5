import { describe, expect, it } from 'vitest';
import {
  aboutCluster,
  adopted,
  adoptedDetail,
  differs,
  jobFromBackup,
  lostHost,
  nodeNotCompared,
  notCompared,
  summarize,
} from '../../../src/backups/rules/differences.ts';
import { caKeyMissing } from '../../../src/certificates/rules/found-authority.ts';
import type { HostAddress } from '../../../src/kernel/names.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';

const YES = 'Recommended answer: yes.';
const NODE = { subject: 'pve (10.0.0.2)', called: 'ACME/pve (10.0.0.2)' };
const failure = (code: 'ssh_unreachable' | 'tunnel_absent' | 'ssh_authentication_failed') =>
  new SshFailure(code, '10.0.0.2' as HostAddress).finding;

describe('the summary of a restore', () => {
  it('says that nothing differs if only routine records have changed', () => {
    expect(summarize([adoptedDetail('routine', 'service', 'Later jobs have left 1 higher fencing numbers.')])).toEqual({
      paragraphs: ['Nothing differs between the backup and the hosts.'],
      findings: [],
      recommendation: YES,
    });
  });

  it('says what differs, without serial numbers', () => {
    const certificates = ['0A1B', '2C3D'].map((serial) => adoptedDetail('certificates', 'pve', `It has ${serial}.`));
    const others = [
      aboutCluster('ACME/pve', adopted('pve', 'It has moved.')),
      adopted('north:5403', 'It was retired.'),
    ];
    expect(
      summarize([...certificates, ...others])
        .paragraphs.join()
        .split('\n'),
    ).toEqual([
      'This has changed since the backup, and Umpire has recorded it:',
      '  Certificates were renewed or revoked.',
      '  ACME/pve: It has moved.',
      '  north:5403: It was retired.',
    ]);
  });

  it.each(['ssh_unreachable', 'tunnel_absent'] as const)('takes a node with %s for no error', (code) => {
    expect(summarize([nodeNotCompared(NODE, failure(code))])).toEqual({
      paragraphs: [expect.stringContaining('the hosts that answered'), expect.stringContaining(NODE.called)],
      findings: [],
      recommendation: YES,
    });
  });

  it('shows a cancelled job, which is no reason to wait', () => {
    const job = jobFromBackup('rotate', 'id');
    expect(summarize([job])).toEqual({ paragraphs: [], findings: [job], recommendation: YES });
  });

  it.each([
    ['a node that refuses the key', nodeNotCompared(NODE, failure('ssh_authentication_failed'))],
    ['a silent arbiter, which alone knows the revocations', notCompared('north', failure('ssh_unreachable'))],
    ['an unknown cluster', differs('north:5403', 'Register it, and compare again.')],
  ])('recommends to wait because of %s, unless the repair of another fault is a job', (_what, finding) => {
    expect(summarize([finding])).toEqual({
      paragraphs: [],
      findings: [finding],
      recommendation: expect.stringContaining('answer: no'),
    });
    for (const other of [lostHost('north', 'votes.example'), caKeyMissing('north:5403')])
      expect(summarize([finding, other]).recommendation).toContain('yes. Then do');
  });
});
