import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import type { Percentiles } from './percentiles.ts';

export interface Pages {
  readonly open: number;
  /** How many are still up to date at the end. */
  readonly live: number;
  readonly firstPageMs: Percentiles;
}

/** Drives the browsers from another process. Playwright hears of everything that a page loads, which would delay the lists timed here. */
export class Browsers implements Disposable {
  private visitors: ChildProcess | null = null;
  private readonly ended = new AbortController();

  async open(url: string, count: number): Promise<void> {
    if (count === 0) return;
    this.visitors = fork(new URL('./visitors.ts', import.meta.url), [url, String(count)]);
    this.visitors.once('exit', () => this.ended.abort('the browsers have ended'));
    await once(this.visitors, 'message', { signal: this.ended.signal });
  }

  async end(): Promise<Pages | null> {
    if (!this.visitors) return null;
    this.visitors.send('end');
    const [pages] = await once(this.visitors, 'message', { signal: this.ended.signal });
    return pages as Pages;
  }

  [Symbol.dispose](): void {
    if (this.visitors?.connected) this.visitors.disconnect();
  }
}
