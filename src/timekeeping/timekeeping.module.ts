import { Module } from '@nestjs/common';
import { ReportsModule } from '../reports/reports.module.ts';
import { StoredTimesStore } from './stored-times.store.ts';
import { WatchClock } from './watch-clock.ts';

@Module({
  imports: [ReportsModule],
  providers: [StoredTimesStore, WatchClock],
})
export class TimekeepingModule {}
