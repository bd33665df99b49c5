import { writeFileSync } from 'node:fs';
import { DAY_MS } from '../../src/kernel/time.ts';
import { until } from '../lab/waiting.ts';
import { withAgedService } from './aged/aged-service.ts';
import { subjectsIn } from './footprint/sample.ts';
import { optionsOf, PATIENTLY, record, shown } from './harness/bench.ts';
import { figureOf, MB, processorMsOf, type MeasuredService } from './harness/measured-service.ts';

/*
 * What yearly reports as PDF and exports of the audit log cost, in a service that does nothing else. The history is that of `footprint`,
 * whose `--sample` it takes.
 */
const options = optionsOf({
  clusters: [300, 3_000],
  years: 1,
  kinds: 'certificates,rotations,availability,access,changes,conformance,audit',
  sample: '',
});
const MOST_MB = 150;
const LONGEST_BLOCK_MS = 200;
/** Writing this to `clear_refs` resets the peak of the resident memory (proc(5)). */
const RESET_PEAK = '5';

const daysAgo = (days: number): string => new Date(Date.now() - days * DAY_MS).toISOString();

/** @param work returns how many bytes it has received */
const measure = async (service: MeasuredService, about: object, work: () => Promise<number>): Promise<void> => {
  const { pid, memoryMb } = service;
  writeFileSync(`/proc/${pid}/clear_refs`, RESET_PEAK);
  await service.ask();
  const before = processorMsOf(pid);
  const kb = shown((await work()) / 1000);
  const processorS = shown((processorMsOf(pid) - before) / 1000);
  const moreMb = shown((figureOf(pid, 'status', 'VmHWM') * 1024) / MB - memoryMb);
  const blockMs = shown(await service.ask<number>());
  record({ ...about, kb, processorS, moreMb, blockMs }, [
    moreMb > MOST_MB && `it needs over ${MOST_MB} MB more`,
    blockMs > LONGEST_BLOCK_MS && `it blocks for over ${LONGEST_BLOCK_MS} ms`,
  ]);
};

const makeReport = async ({ client }: MeasuredService, request: object): Promise<number> => {
  const { id } = await client.post<{ id: string }>('/v1/reports', {
    from: daysAgo(365),
    to: daysAgo(0),
    ...request,
  });
  const read = () => client.get<{ state: string; bytes: number; finding: unknown }>(`/v1/reports/${id}`);
  await until('the report has ended', async () => ['done', 'failed'].includes((await read()).state), PATIENTLY);
  const { state, bytes, finding } = await read();
  if (state !== 'done') throw new Error(JSON.stringify(finding));
  return bytes;
};

const exportLog = async ({ client: { url, token } }: MeasuredService, query: string): Promise<number> => {
  const response = await fetch(`${url}/v1/audit/export?${query}`, { headers: { authorization: `Bearer ${token}` } });
  if (!response.ok) throw new Error(await response.text());
  return (await response.bytes()).length;
};

for (const clusters of options.clusters)
  await withAgedService(clusters, options, async (service) => {
    const customerId = subjectsIn(service.file)[0]?.customerId ?? '';
    for (const query of [`from=${daysAgo(2)}`, `from=${daysAgo(20)}`, `from=${daysAgo(90)}&customerId=${customerId}`])
      await measure(service, { clusters, query }, () => exportLog(service, query));
    for (const kind of options.kinds.split(','))
      await measure(service, { clusters, kind }, () => makeReport(service, { kind }));
  });
