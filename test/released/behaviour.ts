import { readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Umpire, type Diagnosis } from '../../client/umpire.ts';
import { User } from '../cli/user.ts';
import { QUICK_START } from '../machine/node.ts';
import { commandsFor } from './commands.ts';
import {
  ADMIN_TOKEN,
  onLoopback,
  RECEIVER_URL,
  startOffline,
  type OfflineOptions,
  type OfflineService,
} from './offline-service.ts';
import { recordingOf, unpackData } from './release.ts';

/** What scripts, monitoring systems and receivers get from a release that runs with a worker, on the data that it has written. */
export interface Behaviour {
  /** By the command's arguments. */
  readonly exitCodes: Readonly<Record<string, number | null>>;
  /** The same after all open incidents were muted. */
  readonly exitCodesWhenMuted: Readonly<Record<string, number | null>>;
  /** The first row of each list with `--csv`. */
  readonly csvColumns: Readonly<Record<string, string>>;
  /** The names of each metric's labels. */
  readonly metricLabels: Readonly<Record<string, string>>;
  /** The series about the fleet, with the values of their labels. */
  readonly series: readonly string[];
  /** Of each open incident, by its key. */
  readonly causes: Readonly<Record<string, string>>;
  /** What a webhook gets during the next half hour, in which no host answers. */
  readonly events: readonly string[];
  /** The paths of the fields that the events about alerts and about incidents have. */
  readonly eventFields: readonly string[];
}

const MINUTE_MS = 60_000;
/**
 * Short while the readings get old, so that no delay of a rule ends in the same step as the state that it counts. Alerts may be evaluated
 * before the states are, so a step of five seconds follows each.
 */
const SECONDS_THAT_PASS = [55, 55, 55, 115, 595, 895].flatMap((seconds) => [seconds, 5]);

/** An incident about one cluster has more fields, and no other needs a host to answer. */
const UNTIL_CERTIFICATES_EXPIRE = [3 * 365 * 24 * 60, 1, 1, 10, 1, 1, 1].map((minutes) => minutes * MINUTE_MS);

const EVENTS = (['alert', 'incident'] as const).flatMap((of) =>
  (['opened', 'updated', 'resolved'] as const).map((what) => `${of}.${what}` as const),
);

const seriesIn = (metrics: string): string[] => metrics.match(/^\w+(\{.*\})?(?= )/gm) ?? [];

const labelsOf = (series: string): [string, string] => {
  const names = series.replaceAll(/"(\\.|[^"\\])*"/g, '').match(/\w+(?==)/g) ?? [];
  return [series.replace(/\{.*/, ''), names.toSorted().join()];
};

/** Deeper fields belong to objects that may be null, and the API document has their schemas. */
const pathsIn = (value: unknown, at: string, depth: number): string[] => {
  if (Array.isArray(value)) return value.flatMap((entry) => pathsIn(entry, `${at}[]`, depth));
  if (typeof value !== 'object' || value === null || depth === 0) return [];
  return Object.entries(value).flatMap(([field, inner]) => [
    `${at}.${field}`,
    ...pathsIn(inner, `${at}.${field}`, depth - 1),
  ]);
};

interface WebhookEvent {
  readonly type: string;
  readonly data: { readonly dedupKey: string; readonly severity: string; readonly diagnosis?: Diagnosis };
}

const eventsOf = (service: OfflineService): Pick<Behaviour, 'events' | 'eventFields'> => {
  const events = (readFileSync(service.eventsFile, 'utf8').match(/.+/g) ?? []).map(
    (line) => JSON.parse(line) as WebhookEvent,
  );
  const distinct = (lines: readonly string[]): string[] => [...new Set(lines)].sort();
  return {
    events: distinct(
      events.map(({ type, data }) => [type, data.dedupKey, data.severity, data.diagnosis?.cause].join(' ').trim()),
    ),
    eventFields: distinct(events.flatMap((event) => pathsIn(event, event.type.replace(/\..*/, ''), 3))),
  };
};

const clientOn = (url: string): Umpire => new Umpire({ url, token: ADMIN_TOKEN });

const addWebhook = async (options: OfflineOptions): Promise<string> => {
  await using api = await startOffline(options);
  using port = await onLoopback(api);
  const webhook = { name: 'a program', url: RECEIVER_URL, format: 'umpire', events: EVENTS } as const;
  return (await clientOn(port.url).webhooks.create(webhook)).id;
};

/** @param main `main.js` of the build to observe, which has its command beside its folder */
export const observe = async (release: string, main: string): Promise<Behaviour> => {
  await using stack = new AsyncDisposableStack();
  const dataDirectory = stack.adopt(unpackData(release), (folder) => rmSync(folder, { recursive: true }));
  const { time } = recordingOf(release);
  // Before the worker starts, so that the webhook misses nothing.
  const webhookId = await addWebhook({ main, dataDirectory, time });
  const service = stack.use(await startOffline({ main, dataDirectory, time, hasWorker: true }));
  const { url } = stack.use(await onLoopback(service));
  const umpire = clientOn(url);
  const sameClock = `--import=data:text/javascript,Date.now=()=>${time}`;
  const command = [process.execPath, ...QUICK_START, sameClock, join(dirname(main), '../umpire.cjs')];
  const user = stack.use(new User({ UMPIRE_URL: url, UMPIRE_TOKEN: ADMIN_TOKEN }, command));
  const csvColumns: Record<string, string> = {};
  const exitCodesOf = async (commands: readonly string[]): Promise<Behaviour['exitCodes']> => {
    const exitCodes: Record<string, number | null> = {};
    for (const typed of commands) {
      const { exitCode, out } = await user.run(...typed.split(' '));
      exitCodes[typed] = exitCode;
      if (typed.endsWith('--csv') && out !== '') csvColumns[typed] = out.split('\n')[0] ?? '';
    }
    return exitCodes;
  };

  /** A round only starts its deliveries, and they take real time. */
  const pass = async (ms: number): Promise<void> => {
    await service.work(ms);
    while ((await umpire.webhooks.deliveries(webhookId, { state: 'pending' })).items.length > 0) await service.work(0);
  };

  await service.work(0);
  const { checks, others } = await commandsFor(umpire);
  const exitCodes = await exitCodesOf([...checks, ...others]);
  const series = seriesIn(await (await umpire.connection.send('GET', '/metrics')).text());
  const { items: open } = await umpire.incidents.list({ state: 'open' });
  const mute = async (mutedUntil: string | null): Promise<void> => {
    for (const { id } of open) await umpire.incidents.update(id, { mutedUntil }, { ifMatch: '*' });
  };
  await mute(new Date(time + 60 * MINUTE_MS).toISOString());
  const exitCodesWhenMuted = await exitCodesOf([...checks, 'status']);
  await mute(null);
  for (const seconds of SECONDS_THAT_PASS) await pass(seconds * 1000);
  const { events } = eventsOf(service);
  for (const ms of UNTIL_CERTIFICATES_EXPIRE) await pass(ms);
  return {
    exitCodes,
    exitCodesWhenMuted,
    csvColumns,
    metricLabels: Object.fromEntries(series.map(labelsOf)),
    series: series.filter((one) => /[{,](cluster|arbiter|customer|state|rule)=/.test(one)),
    causes: Object.fromEntries(open.map(({ key, diagnosis }) => [key, diagnosis.cause])),
    events,
    eventFields: eventsOf(service).eventFields,
  };
};
