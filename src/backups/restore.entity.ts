import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { Finding } from '../kernel/finding.ts';
import type { Instant } from '../kernel/time.ts';
import { id, instant, json, word } from '../platform/database/columns.ts';

/** `backup`: the database says itself that it is one. `hosts`: an arbiter knows of later events. `request`: a person said so. */
export const RESTORE_CAUSES = ['backup', 'hosts', 'request'] as const;

/** One time that the database was older than the hosts. */
@Entity('restores')
export class Restore {
  @PrimaryColumn(id())
  id!: string;

  @Column(word())
  cause!: (typeof RESTORE_CAUSES)[number];

  /** When the service froze itself; null in a backup that no service has been started from yet. */
  @Column(instant({ name: 'noticed_at', nullable: true }))
  noticedAt!: Instant | null;

  /** null until the hosts have been read. */
  @Column(instant({ name: 'compared_at', nullable: true }))
  comparedAt!: Instant | null;

  /** What was changed in the records. */
  @Column(json())
  adopted!: readonly Finding[];

  /** What a person has to look at. */
  @Column(json())
  unresolved!: readonly Finding[];
}
