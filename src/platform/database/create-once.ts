import { isDeepStrictEqual } from 'node:util';
import { error } from '../../kernel/finding.ts';
import { conflict, type Refusal } from '../../kernel/refusal.ts';
import type { Transaction } from './database.ts';
import { lockNameIfShared } from './rows.ts';

/** What a request has created, or has found because it is a repeat. */
export type Created<Row> = Row & { readonly isNew: boolean };

/** By their names in the API. */
type Settings = Readonly<Record<string, unknown>>;

interface Creation<Row> {
  /** In the singular, such as "webhook". */
  readonly noun: string;
  /** The stored rows that are the same thing, oldest first; only those that the caller may see. Older versions allowed several. */
  readonly twins: () => Promise<readonly Row[]>;
  /** A setting that is undefined matches any value. */
  readonly asked: Settings;
  readonly settingsOf: (twin: Row, all: readonly Row[]) => Settings;
  readonly insert: () => Promise<Row>;
}

/** Makes others who would create or rename such a thing wait. No unique index can do that, because stored duplicates stay. */
export const lockCreation = (tx: Transaction, noun: string): Promise<void> => lockNameIfShared(tx, `new ${noun}`);

/** @param fields the settings that differ, never their values, which can be secret */
export const alreadyExists = (noun: string, { id }: { readonly id: string }, fields: readonly string[]): Refusal =>
  conflict(error('already_exists', noun, { id, fields }));

/**
 * Creates something, unless it exists. A repeat changes nothing.
 * @throws a problem: 409 `already_exists` if it exists with other settings
 */
export const createOnce = async <Row extends { readonly id: string }>(
  tx: Transaction,
  { noun, twins, asked, settingsOf, insert }: Creation<Row>,
): Promise<Created<Row>> => {
  await lockCreation(tx, noun);
  const stored = await twins();
  const [first] = stored;
  if (!first) return { ...(await insert()), isNew: true };
  const same = stored.find((twin) => differences(asked, settingsOf(twin, stored)).length === 0);
  if (!same) throw alreadyExists(noun, first, differences(asked, settingsOf(first, stored)));
  return { ...same, isNew: false };
};

const differences = (asked: Settings, stored: Settings): string[] =>
  Object.keys(asked).filter((field) => asked[field] !== undefined && !isSame(asked[field], stored[field]));

/** The order of a list, such as that of events, means nothing. */
const isSame = (one: unknown, other: unknown): boolean =>
  Array.isArray(one) && Array.isArray(other)
    ? isDeepStrictEqual(new Set(one), new Set(other))
    : isDeepStrictEqual(one, other);
