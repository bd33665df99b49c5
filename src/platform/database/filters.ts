import type { EntityTarget, FindOptionsWhere } from 'typeorm';
import { type Scope, narrowed, ownedBy } from '../../kernel/scope.ts';
import type { Session } from './database.ts';
import { type PageRequest, type Page, findPage } from './page.ts';

/** The values that some columns must have. A column without a value matches every row. */
export type Filter<T, K extends keyof T> = { readonly [Column in K]?: NonNullable<T[Column]> };

/** Leaves out the conditions that are undefined, which TypeORM does not accept. */
export const definedOnly = <T extends object>(conditions: T): Partial<T> =>
  Object.fromEntries(Object.entries(conditions).filter(([, value]) => value !== undefined)) as Partial<T>;

/** One page of the rows in the scope that match the filter. A filter for a customer outside the scope matches nothing. */
export const pageInScope = async <T extends { id: string; customerId: string | null }>(
  session: Session,
  entity: EntityTarget<T>,
  scope: Scope,
  filter: NoInfer<FindOptionsWhere<T>> & { readonly customerId?: string },
  request: PageRequest,
): Promise<Page<T>> => {
  const visible = narrowed(scope, filter.customerId);
  if (visible === null) return { items: [], next: null };
  const where = { ...definedOnly(filter), ...ownedBy(visible) } as FindOptionsWhere<T>;
  return findPage(session.manager, entity, where, request);
};
