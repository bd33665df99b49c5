import { Module } from '@nestjs/common';
import { ClustersModule } from '../inventory/clusters/clusters.module.ts';
import { RebootLocksModule } from '../inventory/reboot-locks/reboot-locks.module.ts';
import { VotesModule } from '../votes/votes.module.ts';
import { GuestsController } from './guests.controller.ts';
import { GuestsStore } from './guests.store.ts';
import { MarkGuest } from './mark-guest.ts';
import { PredictGuests } from './predict-guests.ts';
import { StoreReadings, WatchGuests } from './watch-guests.ts';

@Module({
  imports: [ClustersModule, RebootLocksModule, VotesModule],
  controllers: [GuestsController],
  providers: [GuestsStore, StoreReadings, WatchGuests, PredictGuests, MarkGuest],
  exports: [GuestsStore, PredictGuests],
})
export class GuestsModule {}
