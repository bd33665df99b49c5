import { StandardSchemaValidationPipe } from '@nestjs/common';
import type { StandardSchemaV1 } from '@standard-schema/spec';
import type { z } from 'zod';
import { error, type Finding } from '../../kernel/finding.ts';
import { invalidField } from '../invalid-field.ts';
import { invalid, type Refusal } from '../../kernel/refusal.ts';

const MOST_FINDINGS = 50;
const MOST_ISSUES = 1_000;

const pathOf = (issue: StandardSchemaV1.Issue): string =>
  (issue.path ?? []).map((part) => String(typeof part === 'object' ? part.key : part)).join('.') || 'body';

/** zod lists unknown fields in the issue; the type of Standard Schema does not have them. */
const unknownFields = (issue: StandardSchemaV1.Issue): readonly string[] =>
  'code' in issue && issue.code === 'unrecognized_keys' && 'keys' in issue && Array.isArray(issue.keys)
    ? issue.keys.slice(0, MOST_FINDINGS).map((key) => String(key).slice(0, 100))
    : [];

const findingsOf = (issue: StandardSchemaV1.Issue): Finding[] => {
  const unknown = unknownFields(issue);
  if (unknown.length === 0) return [invalidField(pathOf(issue), issue as z.core.$ZodIssue)];
  const parent = pathOf(issue) === 'body' ? '' : `${pathOf(issue)}.`;
  return unknown.map((field) => error('unknown_field', `${parent}${field}`));
};

const problemOf = (issues: readonly StandardSchemaV1.Issue[]): Refusal => {
  const all = issues.slice(0, MOST_ISSUES).flatMap(findingsOf);
  const unknown = all.find((finding) => finding.code === 'unknown_field');
  const findings = all.slice(0, MOST_FINDINGS);
  const detail = (unknown ?? findings[0])?.message ?? 'The request does not match its schema.';
  return invalid(unknown ? 'unknown_field' : 'invalid_request', { detail }).withFindings(findings);
};

/** Checks bodies, queries and path parameters against their schemas. Each mistake becomes a finding, up to a limit. */
export const validationPipe = (): StandardSchemaValidationPipe =>
  new StandardSchemaValidationPipe({ transform: true, exceptionFactory: problemOf });
