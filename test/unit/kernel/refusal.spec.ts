import { describe, expect, it } from 'vitest';
import { error } from '../../../src/kernel/finding.ts';
import { conflict, invalid, tooOften } from '../../../src/kernel/refusal.ts';

describe('a refusal', () => {
  const finding = error('reference_not_found', 'arbiterId', { what: 'arbiter' });

  it('gets its sentence from the catalogue', () => {
    expect(conflict('report_not_ready', { state: 'queued' })).toMatchObject({
      reason: 'conflict',
      code: 'report_not_ready',
      detail: 'The report is queued. Try again when it is done.',
      findings: [],
    });
  });

  it('can take the code and the sentence of its only finding', () => {
    expect(invalid(finding)).toMatchObject({
      code: 'reference_not_found',
      detail: 'arbiterId: there is no such arbiter.',
      findings: [finding],
    });
  });

  it('stays the same when findings are added', () => {
    expect(tooOften('rate_limited', 1.5, { perMinute: 60 }).withFindings([finding])).toMatchObject({
      reason: 'too-often',
      detail: 'This token is limited to 60 requests per minute.',
      retryAfter: 2,
      findings: [finding],
    });
  });

  it('takes the code and the sentence of the first of several findings', () => {
    const findings = [finding, error('clock_unknown', 's')];
    expect(invalid(findings)).toMatchObject({ code: finding.code, detail: finding.message, findings });
  });

  it('can be stored as a finding', () => {
    expect(conflict('report_not_ready', { state: 'queued' }).asFinding('weekly')).toEqual({
      code: 'report_not_ready',
      severity: 'error',
      subject: 'weekly',
      message: 'The report is queued. Try again when it is done.',
      params: {},
    });
  });
});
