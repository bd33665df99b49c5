import { z } from 'zod';
import { optionalDiagnosis } from '../diagnosis/diagnosis.schema.ts';
import { clusterSchema, kind, tag } from '../inventory/clusters/clusters.schema.ts';
import { parseJson } from '../kernel/json.ts';
import { isoOrNull, type Instant } from '../kernel/time.ts';
import { invalidCursor, pageOf, pageQuery, pageRequest, resource, uuid } from '../platform/http/schemas.ts';
import { isCurrent } from '../votes/rules/state-now.ts';
import type { VoteStateRow } from '../votes/store/vote.entity.ts';
import { presence, state, voteSchema } from '../votes/serve/votes.schema.ts';
import { termsIn } from './rules/filter-terms.ts';
import { by } from '../platform/http/filters.ts';

const MAX_WORDS = 6;

const filter = z
  .object({
    q: z
      .string()
      .max(200)
      .refine(
        (text) => text.normalize('NFKD').trim().split(/\s+/).length <= MAX_WORDS,
        `can have at most ${MAX_WORDS} words`,
      )
      .describe(
        'Each word must occur in the name of the cluster, its customer or a node, in an address or in a reference.',
      ),
    filter: z
      .string()
      .max(200)
      .refine((text) => termsIn(text).length <= MAX_WORDS, `can have at most ${MAX_WORDS} words`)
      .describe(
        'Like `q`, but as people type it: `hansen at-risk arbiter:fra tag:ring-1 -customer:"Spedition Krüger"`. A minus excludes.',
      ),
    state: z
      .enum([...state.options, 'not-ok', 'in-maintenance', 'registered', 'onboarded'])
      .describe('The state of the vote or of the record. `not-ok`: at risk, lost or unknown.'),
    presence,
    kind,
    tag,
    arbiterId: uuid,
  })
  .partial()
  .extend({ ...by.customer, ...by.name });
export type ClusterFilter = z.output<typeof filter>;

export const clusterQuery = pageQuery.extend({
  ...filter.shape,
  cursor: z.string().max(8_000).optional().describe('`nextCursor` from the previous page.'),
  sort: z
    .enum(['newest', 'trouble', 'name', 'customer', 'since'])
    .default('newest')
    .describe('`trouble`: most urgent first. `since`: latest change of state first.'),
});
export type ClusterQuery = z.output<typeof clusterQuery>;
export type Sort = ClusterQuery['sort'];

const alertSeverity = z
  .enum(['critical', 'error'])
  .nullable()
  .describe('Of its worst alert whose problem lasts; null if that is only a warning. Its vote may still be ok.');

const voteSummary = resource('VoteSummary', {
  ...voteSchema.pick({ state: true, since: true, findings: true, votes: true, lossesSurvived: true }).shape,
  presence: presence.describe('Whether the external vote is there.'),
  diagnosis: optionalDiagnosis,
  alertSeverity,
  isAnnounced: z
    .boolean()
    .describe(
      'It stopped being ok in a maintenance window that is still open, so it needs no attention. A lost quorum needs one with `stopsCluster`. Never with two votes or an `alertSeverity`.',
    ),
});

export const listedClusterSchema = clusterSchema
  .extend({ vote: voteSummary.nullable().describe('null unless it is onboarded.') })
  .meta({ id: 'ClusterWithVote' });

export const clusterPageSchema = pageOf(listedClusterSchema, {
  total: z.int().describe('How many match, on all pages.'),
});

const markSchema = resource('FieldMark', {
  at: z.int().describe("Its place from 0. A customer's clusters are next to each other."),
  id: uuid,
  name: z.string(),
  customerId: uuid,
  state,
  alertSeverity,
});

export const fieldSchema = resource('Field', {
  arbiters: z.array(
    resource('FieldBlock', {
      arbiterId: uuid,
      total: z.int(),
      notOk: z.array(markSchema),
      okWithAlert: z.array(markSchema).describe('Their vote is ok, but they have an `alertSeverity`.'),
    }),
  ),
});

const NO_VOTES = { expected: null, total: null, quorum: null, qdevice: null };

/** A stored state whose views have expired says nothing any more. */
export const presentVoteSummary = (stored: VoteStateRow | undefined, now: Instant) => {
  const vote = stored && (isCurrent(stored, now) || stored.state === 'unknown') ? stored : undefined;
  return {
    state: vote?.state ?? 'unknown',
    presence: vote && isCurrent(vote, now) ? vote.presence : 'unknown',
    since: isoOrNull(vote?.since ?? stored?.freshUntil ?? null),
    findings: vote?.findings ?? [],
    votes: vote?.votes ?? NO_VOTES,
    lossesSurvived: {
      withArbiter: vote?.lossesWithArbiter ?? null,
      withoutArbiter: vote?.lossesWithoutArbiter ?? null,
    },
  };
};

/** Where a cluster is in a sorted list. */
export type ListPosition = { readonly id: string; readonly key: string | number | null };

/** In the default order, a cursor is the same as in every other list. */
export const cursorAt = ({ id, key }: ListPosition, sort: Sort): string =>
  Buffer.from(sort === 'newest' ? id : JSON.stringify([sort, key, id])).toString('base64url');

/** @throws Refusal `invalid_cursor`, also for a cursor of another order */
export const placeIn = ({ cursor, sort, limit }: ClusterQuery): ListPosition | null => {
  if (cursor === undefined) return null;
  if (sort === 'newest') return { id: pageRequest({ limit, cursor }).after ?? '', key: null };
  const key = sort === 'name' || sort === 'customer' ? z.string().regex(/^[^\0]*$/) : z.coerce.number().int();
  const read = z.tuple([z.literal(sort), key, uuid]).safeParse(parseJson(Buffer.from(cursor, 'base64url').toString()));
  if (!read.success) throw invalidCursor();
  return { key: read.data[1], id: read.data[2] };
};
