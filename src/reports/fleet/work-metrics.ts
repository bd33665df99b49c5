import { Injectable, type OnModuleInit } from '@nestjs/common';
import { SECOND_MS } from '../../kernel/time.ts';
import type { Job } from '../../changes/engine/records/job.entity.ts';
import { JobEnds } from '../../changes/engine/records/job-ends.ts';
import { GaugeFamily, labelText } from '../../platform/metrics/exposition.ts';
import { Metrics } from '../../platform/metrics/metrics.ts';
import { LocalQueue } from '../../platform/queue/memory-queue.ts';
import { WorkQueue } from '../../platform/queue/queue.ts';

/** Seconds. A verification takes a few, onboarding many nodes takes minutes. */
const BUCKETS = [1, 2.5, 5, 10, 30, 60, 120, 300, 600, 1_800, 3_600];

/** A queue that is down takes seconds to fail, which would delay the scrape. */
const TIMEOUT_MS = 1_000;

/** Metrics about the duration of this process's jobs and the length of the queue. */
@Injectable()
export class WorkMetrics implements OnModuleInit {
  constructor(
    private readonly metrics: Metrics,
    private readonly ends: JobEnds,
    private readonly queue: WorkQueue,
    private readonly local: LocalQueue,
  ) {}

  onModuleInit(): void {
    const durations = this.metrics.histogram({
      name: 'umpire_job_duration_seconds',
      help: 'Duration of jobs that ended in this process.',
      labelNames: ['kind', 'state'],
      buckets: BUCKETS,
    });
    this.ends.listen(({ kind, state, startedAt, endedAt }: Job) => {
      if (startedAt !== null && endedAt !== null) durations.observe({ kind, state }, (endedAt - startedAt) / SECOND_MS);
    });
    this.metrics.add(() => this.depth());
  }

  private async depth(): Promise<readonly Buffer[]> {
    const up = new GaugeFamily('umpire_queue_up', '1 if the queue answers, otherwise 0.');
    const depth = new GaugeFamily('umpire_queue_depth', 'Entries in the queue, by type of work.');
    const counts = await this.counts();
    up.set('', counts === null ? 0 : 1);
    const local = await this.local.counts();
    for (const { name, ...states } of [...(counts ?? []), ...(local.ok ? local.value : [])])
      for (const [state, ids] of Object.entries(states)) depth.set(labelText({ work: name, state }), ids);
    return [...up.parts(), ...depth.parts()];
  }

  private async counts() {
    const late = Promise.withResolvers<null>();
    const timer = setTimeout(() => late.resolve(null), TIMEOUT_MS);
    try {
      const counts = await Promise.race([this.queue.counts(), late.promise]);
      return counts?.ok ? counts.value : null;
    } finally {
      clearTimeout(timer);
    }
  }
}
