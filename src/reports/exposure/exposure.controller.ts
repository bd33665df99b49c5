import { Controller, Get, Query } from '@nestjs/common';
import { z } from 'zod';
import { presentTally, tallySchema } from '../../guests/guests.schema.ts';
import type { GuestVerdict } from '../../guests/rules/protection.ts';
import type { Caller } from '../../kernel/caller.ts';
import { matching } from '../../kernel/list-filter.ts';
import { narrowed } from '../../kernel/scope.ts';
import { isoOrNull } from '../../kernel/time.ts';
import { Answers, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { by } from '../../platform/http/filters.ts';
import { invalidCursor, pageOf, pageQuery, resource, time, uuid } from '../../platform/http/schemas.ts';
import { wordsIn } from '../rules/words/words.ts';
import { FindExposure, type ExposedCluster, type ClusterGuests } from './find-exposure.ts';
import { EXPOSURES, FIXES, rankOf } from './rules/exposure.ts';

const exposureQuery = pageQuery.extend({ ...by.customer, ...by.cluster });
type ExposureQuery = z.output<typeof exposureQuery>;

const exposure = z.enum(EXPOSURES);
const exposedSchema = resource('ExposedCluster', {
  clusterId: uuid,
  customerId: uuid,
  arbiterId: uuid,
  exposure: exposure.describe(
    '`stopped`: it has no quorum. `exposed`: one more failure stops it. `unknown`: reports are missing. `unprotected`: two nodes that are not onboarded.',
  ),
  since: time.nullable().describe('When its state last changed.'),
  fix: z.enum(FIXES).describe('The cheapest thing that helps.'),
  nodes: z.array(z.string()).describe('The addresses of the nodes that the fix is about.'),
  advice: z.string().describe('The fix as a sentence.'),
});
const exposedPageSchema = pageOf(exposedSchema, {
  counts: z
    .object({ stopped: z.int(), exposed: z.int(), unknown: z.int(), unprotected: z.int() })
    .describe('How many there are, on all pages.'),
});

/** Sorts as text in the order of the list. */
const placeOf = (cluster: ExposedCluster): string => `${String(rankOf(cluster)).padStart(2, '0')}.${cluster.clusterId}`;

const clusterGuestsSchema = resource('ClusterGuests', {
  clusterId: uuid,
  customerId: uuid,
  ...tallySchema.shape,
  keepsQuorum: z
    .boolean()
    .nullable()
    .describe(
      'After the loss of any one node; null if unknown. With true, the vote is fine and only the guests are not.',
    ),
});
const guestsPageSchema = pageOf(clusterGuestsSchema, {
  counts: z
    .object({ protected: z.int(), exposed: z.int(), unknown: z.int() })
    .describe('How many Proxmox VE clusters have each verdict.'),
});

const LISTED: readonly GuestVerdict[] = ['exposed', 'unknown'];

/** Sorts as text in the order of the list. */
const placeOfGuests = ({ verdict, clusterId }: ClusterGuests): string => `${LISTED.indexOf(verdict)}.${clusterId}`;

@Controller('v1/fleet')
export class ExposureController {
  constructor(private readonly exposure: FindExposure) {}

  @Get('exposure')
  @Operation(
    'fleet.exposure',
    'List who would not survive the next failure',
    'Each cluster comes with the cheapest way to fix it. A cluster whose state is unknown is listed too.',
  )
  @Requires('read')
  @Answers(200, 'The most urgent first, and among those the cheapest to fix.', exposedPageSchema)
  async clusters(@TheCaller() { scope }: Caller, @Query({ schema: exposureQuery }) query: ExposureQuery) {
    const { customerId, limit, cursor = '' } = query;
    if (!/^(\d\d\.[0-9a-f-]{36})?$/.test(cursor)) throw invalidCursor();
    const visible = narrowed(scope, customerId);
    const all = visible ? (await this.exposure.clusters(visible)).filter(matching(query)) : [];
    const rest = all.filter((cluster) => placeOf(cluster) > cursor);
    const last = rest.length > limit ? rest[limit - 1] : undefined;
    return {
      items: rest.slice(0, limit).map((cluster) => ({
        ...cluster,
        since: isoOrNull(cluster.since),
        advice: wordsIn('en').exposure.fixes[cluster.fix](cluster.nodes.join(', ')),
      })),
      nextCursor: last ? placeOf(last) : null,
      counts: Object.fromEntries(
        EXPOSURES.map((one) => [one, all.filter((cluster) => cluster.exposure === one).length]),
      ),
    };
  }

  @Get('guests')
  @Operation(
    'fleet.guests',
    'List the clusters whose guests would not all restart',
    'A cluster whose guests are not known is listed too. `guests.get` has the reasons.',
  )
  @Requires('read')
  @Answers(200, 'Those that are known to be exposed come first.', guestsPageSchema)
  async guests(@TheCaller() { scope }: Caller, @Query({ schema: exposureQuery }) query: ExposureQuery) {
    const { customerId, clusterId, limit, cursor = '' } = query;
    if (!/^(\d\.[0-9a-f-]{36})?$/.test(cursor)) throw invalidCursor();
    const visible = narrowed(scope, customerId);
    const all = visible ? (await this.exposure.guests(visible)).filter(matching({ clusterId })) : [];
    const withVerdict = (verdict: GuestVerdict): ClusterGuests[] => all.filter((one) => one.verdict === verdict);
    const rest = LISTED.flatMap(withVerdict).filter((cluster) => placeOfGuests(cluster) > cursor);
    const last = rest.length > limit ? rest[limit - 1] : undefined;
    return {
      items: rest.slice(0, limit).map((cluster) => ({ ...cluster, ...presentTally(cluster) })),
      nextCursor: last ? placeOfGuests(last) : null,
      counts: Object.fromEntries(['protected' as const, ...LISTED].map((one) => [one, withVerdict(one).length])),
    };
  }
}
