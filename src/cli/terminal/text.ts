import type { Actor, JobSummary } from '../../../client/umpire.ts';
import { tokenLabel } from '../../kernel/bearer.ts';
import { MINUTE_MS } from '../../kernel/time.ts';
import { inUnits, unitsFor } from '../../kernel/written-span.ts';

/** Names and the output of hosts must not be able to move the cursor, or to reorder a line. */
export const printable = (text: string): string =>
  text.replace(/[\x00-\x08\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]/g, '\ufffd');

export const oneLine = (text: string): string => printable(text.replace(/\s*[\r\n\t]\s*/g, ' '));

/** "hansen-pve (Bäckerei Hansen)" */
export const fullName = ({ name, customerName }: { name: string; customerName?: string | null }): string =>
  oneLine(customerName ? `${name} (${customerName})` : name);

/** "1 cluster", "1,284 clusters". Loading a locale is slow, so small numbers go without. */
export const counted = (count: number, one: string, many = `${one}s`): string =>
  `${count < 1_000 ? count : count.toLocaleString('en')} ${count === 1 ? one : many}`;

/** "12 min" */
export const duration = (ms: number): string =>
  ms < MINUTE_MS
    ? inUnits(ms, ['second'])
    : inUnits(ms, ms < 2 * MINUTE_MS ? ['minute'] : unitsFor(ms, 2).slice(0, 1), { round: Math.floor });

export const age = (since: string | null | undefined): string =>
  since ? duration(Date.now() - Date.parse(since)) : '';

export const indented = (text: string): string => text.replace(/^(?=.)/gm, '  ');

const COMMANDS: Partial<Record<JobSummary['kind'], string>> = {
  'prepare-arbiter': 'prepare',
  'retire-instance': 'retire',
  'prove-arbiter': 'test-arbiter',
  'sync-standby': 'test-standby',
  'install-agent': 'agent install',
  'remove-agent': 'agent remove',
};

/** A job is called after the command that requests it. The API has other names for some. */
export const jobName = ({ kind, options }: Pick<JobSummary, 'kind' | 'options'>): string => {
  if (kind === 'reconcile' && options['toArbiterId']) return 'move';
  return kind === 'restrict' && options['lift'] ? 'restrict --lift' : (COMMANDS[kind] ?? kind);
};

export const actorName = (actor: Actor): string => {
  if (actor.kind === 'token') return actor.userName ?? actor.subject ?? tokenLabel(actor.tokenName) ?? 'another token';
  return actor.kind === 'job' ? 'a job' : 'Umpire';
};
