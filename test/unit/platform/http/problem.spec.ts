import { BadRequestException, InternalServerErrorException, NotFoundException } from '@nestjs/common';
import { describe, expect, it } from 'vitest';
import { refused } from '../../../../src/kernel/refusal.ts';
import { documentOf, Problem, problemOfRefusal } from '../../../../src/platform/http/problem.ts';
import { problemOf } from '../../../../src/platform/http/problem-of.ts';
import { problemSchema } from '../../../../src/platform/http/schemas.ts';
import { anyError, anyInfo } from '../../any-finding.ts';

describe('problems', () => {
  it('are RFC 9457 documents with a stable code and the request id', () => {
    const document = documentOf(new Problem(409, 'external_ref_taken', 'Taken.'), 'r-1');
    expect(document).toEqual({
      type: 'urn:umpire:problem:external_ref_taken',
      title: 'External ref taken',
      status: 409,
      detail: 'Taken.',
      remedy: 'Correct the reference, or first remove it from the customer that has it.',
      code: 'external_ref_taken',
      requestId: 'r-1',
    });
    expect(problemSchema.parse(document)).toEqual(document);
  });

  it('include all findings, and omit the field if there are none', () => {
    const findings = [anyInfo('note', 'a', 'By the way.'), anyError('too_few', 'b', 'Too few.', { have: 1 })];
    const document = documentOf(problemOfRefusal(refused(findings)), 'r-1');
    expect(document.findings).toEqual(
      findings.map((finding) => Object.assign({ subjectName: null, remedy: null, action: null }, finding)),
    );
    expect(document.detail).toBe('Too few.');
    expect(problemSchema.safeParse(document).success).toBe(true);
    expect('findings' in documentOf(new Problem(404, 'not_found', '-'), 'r-1')).toBe(false);
  });

  it('wrap Nest’s exceptions with our own codes', () => {
    expect(problemOf(new NotFoundException('Cannot GET /secret-path'))).toMatchObject({
      status: 404,
      code: 'not_found',
    });
    expect(problemOf(new NotFoundException('Cannot GET /secret-path'))?.detail).not.toContain('secret-path');
    expect(problemOf(new BadRequestException('no'))).toMatchObject({ status: 400, code: 'bad_request' });
  });

  it('do not wrap unexpected errors', () => {
    for (const thrown of [
      new Error('x'),
      new InternalServerErrorException('x'),
      'x',
      null,
      undefined,
      { status: 404 },
    ]) {
      expect(problemOf(thrown)).toBeNull();
    }
  });
});
