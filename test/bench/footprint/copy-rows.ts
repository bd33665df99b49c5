import { randomBytes } from 'node:crypto';
import type { Row, Value } from '../harness/seed.ts';
import type { Episode, Sample, Subject } from './sample.ts';

const UUID_V7 = /[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}/g;
/** Any greater number is a time. */
const FIRST_INSTANT = 1e12;
const UNIQUE_DIGITS = new Set(['serial', 'sha256', 'key_sha256']);

/** An id begins with its time, so the copy sorts as if it had been made then. */
const movedId = (id: string, byMs: number): string => {
  const time = (Number.parseInt(id.slice(0, 8) + id.slice(9, 13), 16) + byMs).toString(16).padStart(12, '0');
  return `${time.slice(0, 8)}-${time.slice(8)}${id.slice(13)}`;
};

/** Gives the rows of an episode to another cluster at another time. Two copies of one episode need different times. */
export const copier = (sample: Sample, { begunAt }: Episode, subject: Subject, at: number): ((row: Row) => Row) => {
  const byMs = at - begunAt;
  const roles = Object.keys(subject) as (keyof Subject)[];
  const known = new Map([
    ...sample.sharedIds.map((id) => [id, id] as const),
    ...roles.map((role) => [sample.subject[role], subject[role]] as const),
  ]);
  const copy = (column: string, value: Value): Value => {
    if (typeof value === 'number') return value > FIRST_INSTANT ? value + byMs : value;
    if (typeof value !== 'string') return value;
    if (UNIQUE_DIGITS.has(column)) return randomBytes(value.length / 2).toString('hex');
    return value.replace(UUID_V7, (id) => known.get(id) ?? movedId(id, byMs));
  };
  return (row) => Object.fromEntries(Object.entries(row).map(([column, value]) => [column, copy(column, value)]));
};
