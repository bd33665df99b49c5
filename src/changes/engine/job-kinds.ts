import type { JobKind } from './job-kind.ts';
import type { JobKindName, NewJob } from './records/job-requests.schema.ts';
import { error } from '../../kernel/finding.ts';
import { invalidField } from '../../platform/invalid-field.ts';
import { invalid } from '../../kernel/refusal.ts';

/** The kinds of job by their names. */
export class JobKinds {
  constructor(private readonly kinds: readonly JobKind[]) {}

  named(name: JobKindName): JobKind {
    const kind = this.kinds.find((candidate) => candidate.name === name);
    if (!kind) throw new Error(`no kind of job is named "${name}"`);
    return kind;
  }

  all(): readonly JobKind[] {
    return this.kinds;
  }
}

/** @throws a refusal that names each option that this kind of job does not accept */
export const parseOptions = (kind: JobKind, asked: NewJob): unknown => {
  const parsed = kind.options.safeParse(asked.options);
  if (parsed.success) return parsed.data;
  const findings = parsed.error.issues.map((issue) => {
    const field = ['options', ...issue.path].join('.');
    return issue.code === 'unrecognized_keys'
      ? error('unknown_field', field, { kind: kind.name, options: issue.keys })
      : invalidField(field, issue);
  });
  throw invalid(findings);
};
