import { LessThan, type EntityManager, type EntityTarget, type FindOptionsWhere, type ObjectLiteral } from 'typeorm';

/** How many rows, and after which one. */
export interface PageRequest {
  readonly limit: number;
  /** The id of the last row of the previous page; null for the first page. */
  readonly after: string | null;
}

export interface Page<T> {
  readonly items: readonly T[];
  /** Where the next page starts; null on the last page. */
  readonly next: string | null;
}

/** Converts the items of a page. */
export const mapPage = <A, B>(page: Page<A>, present: (item: A) => B): Page<B> => ({
  items: page.items.map(present),
  next: page.next,
});

/** @param rows one more than the limit if another page follows */
export const pageFrom = <T extends { id: string }>(rows: readonly T[], limit: number): Page<T> => {
  const items = rows.slice(0, limit);
  return { items, next: rows.length > limit ? (items.at(-1)?.id ?? null) : null };
};

/**
 * One page of rows, newest first. Ids are UUIDv7 and so sort by creation time. Rows created in the meantime come before the first page, so
 * paging neither skips a row nor repeats one.
 */
export const findPage = async <T extends ObjectLiteral & { id: string }>(
  manager: EntityManager,
  entity: EntityTarget<T>,
  where: FindOptionsWhere<T>,
  request: PageRequest,
): Promise<Page<T>> => {
  const rows = await manager.find(entity, {
    where: request.after === null ? where : { ...where, id: LessThan(request.after) },
    order: { id: 'DESC' } as never,
    take: request.limit + 1,
  });
  return pageFrom(rows, request.limit);
};

/** One page of rows that are not always created in the order of their time, latest first. */
export const findPageByTime = async <T extends ObjectLiteral & { id: string }>(
  manager: EntityManager,
  entity: EntityTarget<T>,
  time: keyof T & string,
  where: FindOptionsWhere<T>,
  { limit, after }: PageRequest,
): Promise<Page<T>> => {
  const query = manager.createQueryBuilder(entity, 'r').where(where);
  if (after !== null) {
    // If that row has been deleted since, the time in its id is the next best thing.
    const last = await manager.findOneBy(entity, { id: after } as FindOptionsWhere<T>);
    const at: unknown = last?.[time] ?? Number.parseInt(after.replace('-', '').slice(0, 12), 16);
    query.andWhere(`(r.${time}, r.id) < (:at, :after)`, { at: at || 0, after });
  }
  const rows = await query
    .orderBy({ [`r.${time}`]: 'DESC', 'r.id': 'DESC' })
    .limit(limit + 1)
    .getMany();
  return pageFrom(rows, limit);
};

/** For lists that are short, such as that of the open incidents. */
export const allPages = async <T>(read: (request: PageRequest) => Promise<Page<T>>): Promise<T[]> => {
  const items: T[] = [];
  let after: string | null = null;
  do {
    const page: Page<T> = await read({ limit: 500, after });
    items.push(...page.items);
    after = page.next;
  } while (after !== null);
  return items;
};

/** Merges the same page of two lists, newest first. */
export const mergedPage = <T extends { id: string }>(one: Page<T>, other: Page<T>, { limit }: PageRequest): Page<T> => {
  const all = [...one.items, ...other.items].toSorted((a, b) => (a.id < b.id ? 1 : -1));
  const items = all.slice(0, limit);
  const isCut = all.length > limit || one.next !== null || other.next !== null;
  return { items, next: isCut ? (items.at(-1)?.id ?? null) : null };
};

/** The values that some columns must have. A column without a value matches every row. */
export type Filter<T, K extends keyof T> = { readonly [Column in K]?: NonNullable<T[Column]> };

/** Leaves out the conditions that are undefined, which TypeORM does not accept. */
export const definedOnly = <T extends object>(conditions: T): Partial<T> =>
  Object.fromEntries(Object.entries(conditions).filter(([, value]) => value !== undefined)) as Partial<T>;
