import { setTimeout as wait } from 'node:timers/promises';
import type { Request } from 'playwright-core';
import { launchBrowser, Visitor } from '../browser/browser.ts';
import { everyPage } from '../browser/every-page.ts';
import { withAgedService } from './aged/aged-service.ts';
import { optionsOf, record, shown } from './harness/bench.ts';
import { processorMsOf, type MeasuredService } from './harness/measured-service.ts';

/*
 * What each page of the dashboard costs the service: to open it, and to keep it current while something changes every second. The
 * history is that of `footprint`, whose `--sample` it takes. No host is read, so every vote is unknown.
 */
const options = optionsOf({ clusters: [30, 300], years: 1, sample: '', changes: 6, page: '' });
const MOST_SHARE = 0.2;

type Cluster = Record<'id' | 'arbiterId' | 'customerId', string>;

const slowestOf = (requests: readonly Request[]): string => {
  const msOf = (request: Request): number => request.timing().responseEnd;
  const [slowest] = requests.toSorted((a, b) => msOf(b) - msOf(a));
  return slowest ? `${new URL(slowest.url()).pathname} ${Math.round(msOf(slowest))} ms` : '';
};

const measure = async (service: MeasuredService, visitor: Visitor, path: string, change: () => Promise<unknown>) => {
  const requests: Request[] = [];
  const note = (request: Request): void => void requests.push(request);
  visitor.page.on('requestfinished', note);
  await service.ask();
  const before = processorMsOf(service.pid);
  await visitor.open(path);
  const toOpen = { openMs: processorMsOf(service.pid) - before, openRequests: requests.length };
  const { shareOfCore } = await service.spentOn(async () => {
    for (let done = 0; done < options.changes; done += 1) await Promise.all([change(), wait(1_000)]);
  });
  visitor.page.off('requestfinished', note);
  return {
    ...toOpen,
    shareOfCore: shown(shareOfCore),
    requestsPerChange: shown((requests.length - toOpen.openRequests) / options.changes),
    blockMs: shown(await service.ask<number>()),
    slowest: slowestOf(requests),
  };
};

await using browser = await launchBrowser();
for (const clusters of options.clusters)
  await withAgedService(clusters, options, async (service) => {
    const { client } = service;
    const cluster = service.file
      .prepare('SELECT id, arbiter_id AS arbiterId, customer_id AS customerId FROM clusters')
      .get() as Cluster;
    const change = () => client.post('/v1/customers', { name: crypto.randomUUID() });
    const visitor = await Visitor.of(browser, client.url);
    await visitor.signIn(client.token, '/approvals');
    for (const [page, path] of Object.entries(everyPage(cluster)).filter(([name]) => name.includes(options.page))) {
      const figures = await measure(service, visitor, path, change);
      record({ clusters, page, ...figures }, [
        figures.shareOfCore > MOST_SHARE && `it needs over ${MOST_SHARE} of a core`,
        ...visitor.faults,
      ]);
    }
    await visitor.page.context().close();
  });
