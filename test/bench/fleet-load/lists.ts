import assert from 'node:assert/strict';
import { once } from 'node:events';
import { setTimeout as wait } from 'node:timers/promises';
import { parentPort } from 'node:worker_threads';
import { Client } from '../../e2e/client.ts';
import { median, shown } from '../harness/bench.ts';

/* A thread with the load from people and Prometheus: five lists a second in turn, and a scrape every 15 s. A failed request ends it. */

export interface ListsOrder {
  readonly url: string;
  readonly token: string;
  readonly forMs: number;
}

export interface ListTimes {
  /** By path. */
  readonly medianMs: Readonly<Record<string, number>>;
  readonly scrapeMs: number;
  /** The highest number of unknown votes in a summary. */
  readonly mostUnknown: number;
}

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

const parent = parentPort ?? assert.fail();
const [{ url, token, forMs }] = (await once(parent, 'message')) as [ListsOrder];
const client = new Client(url, token);
let mostUnknown = 0;

const list = async (path: string): Promise<void> => {
  const body = await client.get<{ clusters: { byState: { unknown: number } } }>(path);
  if (path === SUMMARY) mostUnknown = Math.max(mostUnknown, body.clusters.byState.unknown);
};

/** Drops the answer: decoding its megabytes would be counted against the lists that are being timed. */
const scrape = async (): Promise<void> => {
  const response = await fetch(`${url}/metrics`, { headers: { authorization: `Bearer ${token}` } });
  assert.ok(response.ok);
  await response.body?.pipeTo(new WritableStream());
};

/** It keeps its pace even if answers are late. */
const medianMsOf = async (request: () => Promise<void>, everyMs: number, firstMs = 0): Promise<number> => {
  const times = Array.from({ length: Math.ceil(forMs / everyMs) }, async (_, round) => {
    await wait(firstMs + round * everyMs);
    const begun = performance.now();
    await request();
    return performance.now() - begun;
  });
  return shown(median(await Promise.all(times)));
};

const lists = PATHS.map(async (path, at) => [path, await medianMsOf(() => list(path), 200 * PATHS.length, 200 * at)]);
const [scrapeMs, entries] = await Promise.all([medianMsOf(scrape, 15_000), Promise.all(lists)]);
parent.postMessage({ medianMs: Object.fromEntries(entries), scrapeMs, mostUnknown } satisfies ListTimes);
