import type { Client } from '../../e2e/client.ts';
import { percentiles, type Percentiles } from './percentiles.ts';

const SUMMARY = '/v1/fleet/summary';
const PATHS = [
  '/v1/clusters?limit=50',
  '/v1/clusters?state=not-ok&sort=trouble',
  '/v1/clusters?q=42&sort=customer',
  '/v1/search?q=42',
  SUMMARY,
  '/v1/fleet/field',
  '/v1/fleet/exposure',
  '/v1/alerts',
  '/v1/audit/events',
  '/v1/me',
];
const EVERY_MS = 200;
const SCRAPE_EVERY_MS = 15_000;

/** Concurrent load from users and Prometheus: five lists a second in turn, and a scrape every 15 s. */
export class Lists {
  private readonly took = new Map<string, number[]>();
  private readonly timers: NodeJS.Timeout[] = [];
  private readonly client: Client;
  private asked = 0;
  failures = 0;
  /** The highest number of unknown votes in a summary. */
  mostUnknown = 0;

  constructor(client: Client) {
    this.client = client;
  }

  begin(): void {
    this.timers.push(setInterval(() => void this.ask(PATHS[this.asked++ % PATHS.length] ?? ''), EVERY_MS));
    this.timers.push(setInterval(() => void this.scrape(), SCRAPE_EVERY_MS));
  }

  /** @returns milliseconds by path, and of all lists together */
  end(): Readonly<Record<string, Percentiles>> {
    this.timers.forEach(clearInterval);
    const { '/metrics': scrapes = [], ...lists } = Object.fromEntries(this.took);
    const all = percentiles(Object.values(lists).flat());
    const each = Object.entries(lists).map(([path, times]) => [path, percentiles(times)]);
    return { all, ...Object.fromEntries(each), '/metrics': percentiles(scrapes) };
  }

  private async ask(path: string): Promise<void> {
    await this.timed(path, () => (path === SUMMARY ? this.readSummary() : this.client.get(path)));
  }

  private async readSummary(): Promise<void> {
    const { clusters } = await this.client.get<{ clusters: { byState: { unknown: number } } }>(SUMMARY);
    this.mostUnknown = Math.max(this.mostUnknown, clusters.byState.unknown);
  }

  /** Drops the answer: decoding its megabytes here would be counted against the lists that are being timed. */
  private async scrape(): Promise<void> {
    const headers = { authorization: `Bearer ${this.client.token}` };
    await this.timed('/metrics', async () =>
      (await fetch(`${this.client.url}/metrics`, { headers })).body?.pipeTo(new WritableStream()),
    );
  }

  private async timed(path: string, work: () => Promise<unknown>): Promise<void> {
    const begun = performance.now();
    try {
      await work();
      this.took.set(path, [...(this.took.get(path) ?? []), performance.now() - begun]);
    } catch {
      this.failures += 1;
    }
  }
}
