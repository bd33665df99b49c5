import { MemoryQueue } from './memory-queue.ts';

/** The queue for work that must stay in this process, because it uses the connections that this process keeps open. */
export class LocalQueue extends MemoryQueue {}
