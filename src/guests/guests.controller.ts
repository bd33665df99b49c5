import { Controller, Delete, Get, Param, Put, Query } from '@nestjs/common';
import type { z } from 'zod';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import type { Caller } from '../kernel/caller.ts';
import { Database } from '../platform/database/database.ts';
import { Answers, Id, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { guestParam, guestsQuery, guestsSchema, presentAnyLoss } from './guests.schema.ts';
import { MarkGuest } from './mark-guest.ts';
import { PredictGuests } from './predict-guests.ts';
import { WatchGuests } from './watch-guests.ts';

type GuestParam = z.output<typeof guestParam>;

@Controller('v1/clusters/:id/guests')
export class GuestsController {
  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly watch: WatchGuests,
    private readonly predict: PredictGuests,
    private readonly mark: MarkGuest,
  ) {}

  @Get()
  @Operation(
    'guests.get',
    'Ask whether the guests of a cluster would restart',
    'For each guest, the worst that the loss of any one node would do to it. The cluster must also keep its quorum.',
  )
  @Requires('read')
  @Answers(200, 'The guests that run or should run, each with its outcome and the reasons.', guestsSchema)
  async get(
    @TheCaller() { scope }: Caller,
    @Id() id: string,
    @Query({ schema: guestsQuery }) { refresh }: z.output<typeof guestsQuery>,
  ) {
    const cluster = await this.clusters.require(this.database.read, scope, id);
    if (refresh === 'true' && cluster.kind === 'pve' && cluster.state === 'onboarded')
      await this.watch.refresh(cluster);
    return presentAnyLoss(await this.predict.afterAnyLoss(cluster));
  }

  @Put(':guestId/not-needed')
  @Operation('guests.markNotNeeded', 'Mark a guest as not needed', 'It is still listed, but no longer counts.')
  @Requires('operate')
  @Answers(204, 'It is marked, until the mark is removed or the guest is deleted.')
  async markNotNeeded(@TheCaller() caller: Caller, @Param({ schema: guestParam }) { id, guestId }: GuestParam) {
    await this.mark.asNeeded(caller, id, guestId, false);
  }

  @Delete(':guestId/not-needed')
  @Operation('guests.markNeeded', 'Let a guest count again', 'Removes the mark that it is not needed.')
  @Requires('operate')
  @Answers(204, 'It counts again.')
  async markNeeded(@TheCaller() caller: Caller, @Param({ schema: guestParam }) { id, guestId }: GuestParam) {
    await this.mark.asNeeded(caller, id, guestId, true);
  }

  @Put(':guestId/confirmation')
  @Operation(
    'guests.confirm',
    'Confirm that a guest restarts',
    'Only for one with a storage, folder or setting that Umpire cannot evaluate.',
  )
  @Requires('operate')
  @Answers(204, 'It is confirmed, until its disks or devices change.')
  async confirm(@TheCaller() caller: Caller, @Param({ schema: guestParam }) { id, guestId }: GuestParam) {
    await this.mark.confirm(caller, id, guestId);
  }

  @Delete(':guestId/confirmation')
  @Operation('guests.unconfirm', 'Withdraw the confirmation of a guest', 'Its outcome is unknown again.')
  @Requires('operate')
  @Answers(204, 'It is no longer confirmed.')
  async unconfirm(@TheCaller() caller: Caller, @Param({ schema: guestParam }) { id, guestId }: GuestParam) {
    await this.mark.unconfirm(caller, id, guestId);
  }
}
