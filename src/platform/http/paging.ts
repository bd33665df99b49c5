import { z } from 'zod';
import type { Page, PageRequest } from '../database/page.ts';
import { invalid, type Refusal } from '../../kernel/refusal.ts';

/** The query fields of every list; a route adds its filters with `.extend`. */
export const pageQuery = z.strictObject({
  limit: z.coerce.number().int().min(1).max(500).default(50).describe('How many items, at most 500.'),
  cursor: z.string().max(200).optional().describe('`nextCursor` from the previous page.'),
});

/** @param more further fields of the page */
export const pageOf = <T extends z.ZodType>(item: T, more: z.ZodRawShape = {}) =>
  z
    .object({
      items: z.array(item),
      nextCursor: z.string().nullable().describe('Pass it as `cursor` to get the next page; null on the last page.'),
      ...more,
    })
    .meta({ id: `${item.meta()?.id ?? ''}Page` });

const CURSOR = /^[0-9a-f-]{36}$/;

export const invalidCursor = (): Refusal => invalid('invalid_cursor');

/** @throws Refusal `invalid_cursor` */
export const pageRequest = (query: { limit: number; cursor?: string | undefined }): PageRequest => {
  if (query.cursor === undefined) return { limit: query.limit, after: null };
  const after = Buffer.from(query.cursor, 'base64url').toString('latin1');
  if (!CURSOR.test(after)) throw invalidCursor();
  return { limit: query.limit, after };
};

export const presentPage = <T>(page: Page<T>): { items: readonly T[]; nextCursor: string | null } => ({
  items: page.items,
  nextCursor: page.next === null ? null : Buffer.from(page.next, 'latin1').toString('base64url'),
});
