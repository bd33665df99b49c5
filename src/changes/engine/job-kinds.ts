import type { JobKind } from './job-kind.ts';
import type { JobKindName } from './records/job-requests.schema.ts';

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
