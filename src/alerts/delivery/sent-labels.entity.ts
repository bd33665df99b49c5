import { Column, Entity, PrimaryColumn } from 'typeorm';
import { id, json, word } from '../../platform/database/columns.ts';
import type { Labels } from './rules/receivers/format.ts';

/** The labels under which the receiver of a webhook has an open problem. */
@Entity('sent_labels')
export class SentLabels {
  @PrimaryColumn(id({ name: 'webhook_id' }))
  webhookId!: string;

  @PrimaryColumn(word({ name: 'dedup_key' }))
  dedupKey!: string;

  @Column(json())
  labels!: Labels;
}
