import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { error, fail, hasError, info, succeed, warning, type Finding } from '../../../src/kernel/finding.ts';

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
      message: 'The clock of node 1 is 40 s ahead of the clock of this service. Synchronise both with NTP.',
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

  it('takes another sentence than the catalogue’s only from a finding that is passed on', () => {
    // @ts-expect-error The catalogue has the sentence of this code.
    const stored = error('clock_unknown', 's', 'An older sentence.');
    expect(warning(stored.code, stored.subject, stored.message).message).toBe('An older sentence.');
  });
});

describe('a list of findings', () => {
  it('has an error exactly when any of them is an error', () => {
    fc.assert(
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
