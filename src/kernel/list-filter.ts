import { nameKey } from './folded.ts';
import type { Instant } from './time.ts';

/** What every list can be asked, as far as it has a meaning there. A missing field matches everything. */
export interface ListFilter {
  readonly customerId?: string;
  readonly clusterId?: string;
  readonly state?: string;
  readonly name?: string;
  readonly from?: Instant;
  readonly to?: Instant;
}

type Item = { readonly [Field in 'customerId' | 'clusterId' | 'state' | 'name']?: string | null };

/** The filter for items that are not read from one table. It ignores the period. */
export const matching =
  ({ customerId, clusterId, state, name }: ListFilter) =>
  (item: Item): boolean =>
    (customerId === undefined || item.customerId === customerId) &&
    (clusterId === undefined || item.clusterId === clusterId) &&
    (state === undefined || item.state === state) &&
    (name === undefined || nameKey(item.name ?? '') === nameKey(name));
