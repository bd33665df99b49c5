import { Injectable, type OnModuleInit } from '@nestjs/common';
import { CloseWindows, type WindowUse } from '../../../inventory/permits/close-windows.ts';
import { warning } from '../../../kernel/finding.ts';
import type { Session } from '../../../platform/database/database.ts';
import { JobsStore } from '../records/jobs.store.ts';

/** Nothing but Umpire releases a device that one of these steps has held. */
const HAND_OVERS: readonly string[] = ['hand-over-devices', 'replace-server-certificate'];

/** Finds the jobs that are running in a window, so that closing it can warn about them. */
@Injectable()
export class JobsInWindows implements OnModuleInit {
  constructor(
    private readonly jobs: JobsStore,
    private readonly closing: CloseWindows,
  ) {}

  onModuleInit(): void {
    this.closing.consider((session, customerId) => this.find(session, customerId));
  }

  /** A job about an arbiter belongs to no customer, but may hold the devices of any. */
  private async find(session: Session, customerId: string | null): Promise<WindowUse[]> {
    const uses: WindowUse[] = [];
    for (const job of await this.jobs.open(session)) {
      if (job.state === 'frozen' || (customerId ?? job.customerId) !== (job.customerId ?? customerId)) continue;
      const steps = await this.jobs.stepsOf(session, job.id);
      const atWork = steps.filter(({ state }) => state === 'running' || state === 'undoing');
      const isInHandOver = atWork.some(({ name }) => HAND_OVERS.includes(name));
      if (job.plan.windowMinutes === undefined && !(isInHandOver && job.clusterId === null)) continue;
      uses.push({ isInHandOver, finding: warning('job_in_window', job.kind, { jobId: job.id }) });
    }
    return uses;
  }
}
