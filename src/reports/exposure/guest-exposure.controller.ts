import { Controller, Get, Query } from '@nestjs/common';
import { z } from 'zod';
import { presentTally, tallySchema } from '../../guests/guests.schema.ts';
import type { GuestVerdict } from '../../guests/rules/protection.ts';
import type { Caller } from '../../kernel/caller.ts';
import { narrowed } from '../../kernel/scope.ts';
import { Answers, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { invalidCursor, pageOf, pageQuery, resource, uuid } from '../../platform/http/schemas.ts';
import { FindGuestExposure, type ClusterGuests } from './find-guest-exposure.ts';
import { by } from '../../platform/http/filters.ts';
import { matching } from '../../kernel/list-filter.ts';

const guestExposureQuery = pageQuery.extend({ ...by.customer, ...by.cluster });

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
const pageSchema = pageOf(clusterGuestsSchema, {
  counts: z
    .object({ protected: z.int(), exposed: z.int(), unknown: z.int() })
    .describe('How many Proxmox VE clusters have each verdict.'),
});

const LISTED: readonly GuestVerdict[] = ['exposed', 'unknown'];

/** Sorts as text in the order of the list. */
const placeOf = ({ verdict, clusterId }: ClusterGuests): string => `${LISTED.indexOf(verdict)}.${clusterId}`;

@Controller('v1/fleet/guests')
export class GuestExposureController {
  constructor(private readonly exposure: FindGuestExposure) {}

  @Get()
  @Operation(
    'fleet.guests',
    'List the clusters whose guests would not all restart',
    'A cluster whose guests are not known is listed too. `guests.get` has the reasons.',
  )
  @Requires('read')
  @Answers(200, 'Those that are known to be exposed come first.', pageSchema)
  async list(
    @TheCaller() { scope }: Caller,
    @Query({ schema: guestExposureQuery }) {
      customerId,
      clusterId,
      limit,
      cursor = '',
    }: z.output<typeof guestExposureQuery>,
  ) {
    if (!/^(\d\.[0-9a-f-]{36})?$/.test(cursor)) throw invalidCursor();
    const visible = narrowed(scope, customerId);
    const all = visible ? (await this.exposure.run(visible)).filter(matching({ clusterId })) : [];
    const withVerdict = (verdict: GuestVerdict): ClusterGuests[] => all.filter((one) => one.verdict === verdict);
    const rest = LISTED.flatMap(withVerdict).filter((cluster) => placeOf(cluster) > cursor);
    const last = rest.length > limit ? rest[limit - 1] : undefined;
    return {
      items: rest.slice(0, limit).map((cluster) => ({ ...cluster, ...presentTally(cluster) })),
      nextCursor: last ? placeOf(last) : null,
      counts: Object.fromEntries(['protected' as const, ...LISTED].map((one) => [one, withVerdict(one).length])),
    };
  }
}
