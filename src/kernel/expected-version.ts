import { refusalFor } from './findings/catalogue.ts';
import { Refusal } from './refusal.ts';

/** The version of a resource as callers see it (over HTTP its ETag). It grows with each change. */
export const versionTag = (version: number): string => `"${version}"`;

/**
 * Refuses a change that was not based on the current version.
 * @param expected the tags sent by the caller, separated by commas; `*` matches any; undefined if it sent none
 */
export const requireMatch = (expected: string | undefined, version: number): void => {
  if (expected === undefined) {
    throw new Refusal('version-missing', 'precondition_required', refusalFor('precondition_required'));
  }
  const tags = expected.split(',').map((tag) => tag.trim().replace(/^W\//, ''));
  // People copy the `version` field, and shells remove quotes.
  if (!['*', versionTag(version), String(version)].some((tag) => tags.includes(tag))) throw changedSince();
};

/**
 * Refuses a change, even with `*`, if another process changed the row between the read and the update, which can happen on PostgreSQL. In that
 * case nothing was written.
 */
export const requireWritten = (isWritten: boolean): void => {
  if (!isWritten) throw changedSince();
};

const changedSince = (): Refusal =>
  new Refusal('version-changed', 'precondition_failed', refusalFor('precondition_failed'));
