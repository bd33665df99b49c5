import { Module } from '@nestjs/common';
import { AccessModule } from '../access.module.ts';
import { CustomersModule } from '../../customers/customers.module.ts';
import { ApprovalsController } from './approvals.controller.ts';
import { ApprovalsStore } from './approvals.store.ts';
import { ApprovableChanges } from './approvable-change.ts';
import { RequestApproval } from './request-approval.ts';
import { DecideApproval } from './decide-approval.ts';
import { WaiveApprovals } from './waive-approvals.ts';

@Module({
  imports: [AccessModule, CustomersModule],
  controllers: [ApprovalsController],
  providers: [ApprovalsStore, ApprovableChanges, RequestApproval, DecideApproval, WaiveApprovals],
  exports: [ApprovalsStore, ApprovableChanges, RequestApproval, DecideApproval, WaiveApprovals],
})
export class ApprovalsModule {}
