import type { HeldScope, Things } from './world.ts';

/** Who may use a route, and the expected result. There is one for each route in the OpenAPI document. */
export interface Row {
  /** The required scope; `any` for every valid token, `open` for public routes, `agent` for node agents only. */
  readonly needs: HeldScope | 'any' | 'open' | 'agent';
  /** Its answer never ends, so only the beginning is read. */
  readonly streams?: true;
  /** It also answers without a token, with less detail. */
  readonly alsoWithout?: true;
  /** Its path for these resources. */
  readonly at: (things: Things) => string;
  readonly body?: (own: Things) => object;
  /** Bodies that refer to a customer's resources; sent to the caller's own path. */
  readonly naming?: (own: Things, named: Things) => readonly object[];
  /** What a customer's token with the required scope gets for its own resources. */
  readonly own: number;
  /** What the MSP's token gets, if different; null if the request would affect other tests. */
  readonly msp?: number;
}

type Make = (at: Row['at'] | string, more?: Partial<Row>) => Row;

const path = (at: Row['at'] | string): Row['at'] => (typeof at === 'string' ? () => at : at);
const made =
  (needs: Row['needs'], own: number): Make =>
  (at, more = {}) => ({ needs, own, at: path(at), ...more });

export const read = made('read', 200);
export const operate = made('operate', 200);
export const admin = made('admin', 200);
export const anybody = made('any', 200);
export const open = made('open', 200);
/** Reports are for outsiders, so their routes need only the scope `report`. */
export const report = made('report', 200);
