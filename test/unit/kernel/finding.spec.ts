import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  error,
  fail,
  hasError,
  info,
  scriptError,
  succeed,
  warning,
  type Finding,
} from '../../../src/kernel/finding.ts';

const anyFinding: fc.Arbitrary<Finding> = fc.record({
  code: fc.constantFrom('clock_skew', 'disk_full'),
  severity: fc.constantFrom('error' as const, 'warning' as const, 'info' as const),
  subject: fc.string(),
  message: fc.string(),
  params: fc.constant({}),
});

describe('a finding', () => {
  it.each([
    [error, 'error'],
    [warning, 'warning'],
    [info, 'info'],
  ])('has a code, a subject, a message, parameters and a severity', (make, severity) => {
    expect(make('clock_skew', 'node 1', { seconds: 40 })).toEqual({
      code: 'clock_skew',
      severity,
      subject: 'node 1',
      message: "The clock of node 1 is 40 s ahead of Umpire's clock. Synchronise both with NTP.",
      params: { seconds: 40 },
    });
  });

  it('gets its sentence from the catalogue', () => {
    expect(error('node_set_differs', 'duo', { configured: 3, registered: 2 })).toMatchObject({
      message: expect.stringContaining('corosync.conf lists 3 nodes, but 2 are registered.') as string,
      params: { configured: 3, registered: 2 },
    });
  });

  it('can call its subject by other words', () => {
    expect(error('clock_unknown', { subject: '10.0.0.1', called: 'pve-1' })).toMatchObject({
      subject: '10.0.0.1',
      message: expect.stringMatching(/^pve-1 did not report/) as string,
    });
  });

  it('has no parameters by default', () => {
    expect(info('clock_unknown', 's').params).toEqual({});
  });

  it('leaves out of its parameters what is only for the sentence', () => {
    const { message, params } = error('signer_failed', 's', { serial: '01', detail: 'It broke.' });
    expect(message).toBe('The certificate could not be issued. It broke.');
    expect(params).toEqual({ serial: '01' });
  });

  it('chooses among several sentences by its reason', () => {
    expect(error('config_unreadable', 'n1', { reason: 'empty' }).message).toMatch(/^corosync.conf is empty/);
    expect(error('config_unreadable', 'n1', { reason: 'file', path: '/f' }).message).toBe('/f on n1 cannot be read.');
  });

  it('needs the parameters of its sentence', () => {
    // @ts-expect-error The sentence for this reason needs a path.
    expect(error('config_unreadable', 'n1', { reason: 'file' }).params).not.toHaveProperty('path');
  });

  it('quotes a script that refuses with a code for scripts', () => {
    expect(scriptError('votes_missing', 'n1', 'too few votes')).toEqual({
      code: 'votes_missing',
      severity: 'error',
      subject: 'n1',
      message: 'n1: too few votes.',
      params: {},
    });
  });

  it.each(['clock_skew', 'undeclared'])('is not made for a script that refuses with %s', (code) => {
    expect(scriptError(code, 'n1', 'anything')).toBeNull();
  });
});

describe('a list of findings', () => {
  it('has an error exactly when any of them is an error', async () => {
    await fc.assert(
      fc.property(fc.array(anyFinding), (findings) => {
        expect(hasError(findings)).toBe(findings.map(({ severity }) => severity).includes('error'));
      }),
    );
  });
});

describe('a result', () => {
  it('is either a value with findings', () => {
    const said = [warning('clock_unknown', 's')];
    expect(succeed(7, said)).toEqual({ ok: true, value: 7, findings: said });
    expect(succeed(undefined)).toEqual({ ok: true, value: undefined, findings: [] });
  });

  it('or all the reasons for the failure', () => {
    const reasons = [error('clock_unknown', 's'), error('missing_rights', 's')];
    expect(fail(...reasons)).toEqual({ ok: false, findings: reasons });
  });
});
