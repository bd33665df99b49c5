import {
  Global,
  Inject,
  Logger,
  Module,
  type BeforeApplicationShutdown,
  type DynamicModule,
  type OnApplicationBootstrap,
  type OnApplicationShutdown,
} from '@nestjs/common';
import type { Finding } from '../../kernel/finding.ts';
import { LocalQueue } from './memory-queue.ts';
import { ManagedQueue, WorkQueue } from './queue.ts';
import { openQueue, type QueuePlace } from './open-queue.ts';

export interface QueueOptions extends QueuePlace {
  /** Whether this process works, or only wakes others. */
  readonly works: boolean;
  /** How long a shutdown waits for running work, in milliseconds. */
  readonly shutdownMs: number;
}

const OPTIONS = Symbol('QueueOptions');
const LEVELS = { error: 'error', warning: 'warn', info: 'log' } as const;

/** Provides the queues to every module, and starts them once all of them have registered their processors. */
@Global()
@Module({})
export class QueueModule implements OnApplicationBootstrap, BeforeApplicationShutdown, OnApplicationShutdown {
  constructor(
    @Inject(WorkQueue) private readonly queue: ManagedQueue,
    @Inject(LocalQueue) private readonly local: LocalQueue,
    @Inject(OPTIONS) private readonly options: QueueOptions,
  ) {}

  static forRoot(options: QueueOptions): DynamicModule {
    const logger = new Logger('Queue');
    const report = (finding: Finding): void => logger[LEVELS[finding.severity]](finding);
    return {
      module: QueueModule,
      providers: [
        { provide: OPTIONS, useValue: options },
        { provide: WorkQueue, useFactory: () => openQueue(options, report) },
        { provide: LocalQueue, useFactory: () => new LocalQueue(report) },
      ],
      exports: [WorkQueue, LocalQueue],
    };
  }

  onApplicationBootstrap(): void {
    if (this.options.works) for (const queue of [this.queue, this.local]) queue.start();
  }

  /** Running work ends here, while the database is still open: the next phase closes it. */
  async beforeApplicationShutdown(): Promise<void> {
    await Promise.all([this.queue, this.local].map((queue) => queue.stop(this.options.shutdownMs)));
  }

  async onApplicationShutdown(): Promise<void> {
    await Promise.all([this.queue.close(), this.local.close()]);
  }
}
