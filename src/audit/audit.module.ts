import { Global, Module } from '@nestjs/common';
import { NamesModule } from '../names/names.module.ts';
import { AuditController } from './audit.controller.ts';
import { AuditStore } from './audit.store.ts';
import { AuditTreeStore } from './audit-tree.store.ts';
import { CheckpointsController } from './checkpoints.controller.ts';
import { CheckpointsStore } from './checkpoints.store.ts';
import { AuditCheckpoints } from './checkpoints.ts';
import { ExportAudit } from './export-audit.ts';
import { ExportController } from './export.controller.ts';
import { KeepCheckpoints, RecheckLog } from './keep-checkpoints.ts';
import { LogKey } from './log-key.ts';
import { CheckpointFiles } from './checkpoint-files.ts';
import { NamedEvents } from './named-events.ts';

/** Global, because every room writes audit events. */
@Global()
@Module({
  imports: [NamesModule],
  controllers: [AuditController, CheckpointsController, ExportController],
  providers: [
    AuditStore,
    AuditTreeStore,
    LogKey,
    CheckpointsStore,
    CheckpointFiles,
    AuditCheckpoints,
    NamedEvents,
    ExportAudit,
    RecheckLog,
    KeepCheckpoints,
  ],
  exports: [AuditStore, NamedEvents, AuditCheckpoints, KeepCheckpoints, ExportAudit, LogKey],
})
export class AuditModule {}
