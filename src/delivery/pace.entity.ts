import { count, id, instant, table, type Row } from '../platform/database/table.ts';
import type { Delivery } from './delivery.entity.ts';

/** The pace of one receiver. It is stored, because all processes share its limit. */
export const PaceRow = table('paces', {
  /** The id of a webhook, `mail` or `heartbeat`. */
  id: id().primary(),
  nextAt: instant(),
  pausedUntil: instant(),
  pauses: count(),
});
export type PaceRow = Row<typeof PaceRow>;

/** Each webhook has its own pace. All mail goes to one server, and shares one. */
export const paceIdOf = ({ channel, targetId }: Pick<Delivery, 'channel' | 'targetId'>): string =>
  channel === 'mail' ? channel : targetId;
