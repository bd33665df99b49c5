import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { Instant } from '../../kernel/time.ts';
import { count, id, instant } from '../../platform/database/columns.ts';
import type { Delivery } from './delivery.entity.ts';
import type { Pace } from './rules/pace.ts';

/** The pace of one receiver. It is stored, because all processes share its limit. */
@Entity('paces')
export class PaceRow implements Pace {
  /** The id of a webhook, `mail` or `heartbeat`. */
  @PrimaryColumn(id())
  id!: string;

  @Column(instant({ name: 'next_at' }))
  nextAt!: Instant;

  @Column(instant({ name: 'paused_until' }))
  pausedUntil!: Instant;

  @Column(count())
  pauses!: number;
}

/** Each webhook has its own pace. All mail goes to one server, and shares one. */
export const paceIdOf = ({ channel, targetId }: Pick<Delivery, 'channel' | 'targetId'>): string =>
  channel === 'mail' ? channel : targetId;
