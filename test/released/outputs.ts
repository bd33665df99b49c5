import { rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parse } from 'csv-parse/sync';
import { Umpire } from '../../client/umpire.ts';
import { REPORT_KINDS } from '../../src/reports/rules/report-kind.ts';
import { User } from '../cli/user.ts';
import { QUICK_START } from '../machine/node.ts';
import { commandsFor } from './commands.ts';
import { ADMIN_TOKEN, onLoopback, startOffline, type OfflineOptions } from './offline-service.ts';
import { recordingOf, unpackData } from './release.ts';

type Fields = Readonly<Record<string, unknown>>;

/** The files that a release makes for programs from the data that it has written. */
export interface Outputs {
  /** The rows of each list with `--csv`, by the command's arguments. */
  readonly lists: Readonly<Record<string, readonly Fields[]>>;
  /** By kind, language and format, such as `summary.en.csv`. */
  readonly reports: Readonly<Record<string, Fields>>;
}

const PERIOD_MS = 3 * 86_400_000;

const listsOf = async (options: OfflineOptions): Promise<Outputs['lists']> => {
  await using service = await startOffline(options);
  using port = await onLoopback(service);
  const sameClock = `--import=data:text/javascript,Date.now=()=>${options.time}`;
  const command = [process.execPath, ...QUICK_START, sameClock, join(dirname(options.main), '../umpire.cjs')];
  using user = new User({ UMPIRE_URL: port.url, UMPIRE_TOKEN: ADMIN_TOKEN, TZ: 'UTC' }, command);
  const { others } = await commandsFor(new Umpire({ url: port.url, token: ADMIN_TOKEN }));
  const lists: Record<string, Fields[]> = {};
  for (const typed of [...others, 'audit --since 3d --csv'].filter((one) => one.endsWith('--csv'))) {
    const { out } = await user.run(...typed.split(' '));
    if (out !== '') lists[typed] = parse<Fields>(out, { columns: true, bom: true });
  }
  return lists;
};

/** As a program finds them: by the section, and then by the title of the line or the column. */
const sectionsIn = (csv: string): Fields => {
  const sections = Map.groupBy(parse(csv, { bom: true }), ([section = '']) => section);
  for (const sentences of ['brief', 'note', 'checkpoint']) sections.delete(sentences);
  const byTitle = (name: string, [head = [], ...lines]: string[][]): Fields => {
    if (name === 'report' || name === 'summary')
      return Object.fromEntries(
        [head, ...lines].map(([, title, value]) => [title, value?.replace(/^[\da-f-]{36}$/, 'ID')]),
      );
    const columns = head.map((title, at) => [`${at} ${title}`, lines.map((line) => line[at])] as const);
    return Object.fromEntries(columns.filter((_, at) => at > 0 && head[at] !== ''));
  };
  return Object.fromEntries([...sections].map(([name, lines]) => [name, byTitle(name, lines)]));
};

const valuesIn = (json: string): Fields => {
  const { id: _id, checkpoint: _checkpoint, notes: _notes, brief: _brief, ...values } = JSON.parse(json) as Fields;
  return values;
};

const reportsOf = async (options: OfflineOptions): Promise<Outputs['reports']> => {
  await using service = await startOffline({ ...options, hasWorker: true });
  using port = await onLoopback(service);
  const umpire = new Umpire({ url: port.url, token: ADMIN_TOKEN });
  const [from = '', to = ''] = [options.time - PERIOD_MS, options.time].map((at) => new Date(at).toISOString());
  const reports: Record<string, Fields> = {};
  for (const kind of REPORT_KINDS)
    for (const language of ['en', 'de', 'fr'] as const)
      for (const format of ['json', 'csv'] as const) {
        const { id } = await umpire.reports.create({ kind, language, format, from, to });
        while (/queued|running/.test((await umpire.reports.get(id)).state)) await pause(20);
        const text = await (await umpire.connection.send('GET', `/v1/reports/${id}/file`)).text();
        reports[`${kind}.${language}.${format}`] = format === 'csv' ? sectionsIn(text) : valuesIn(text);
      }
  return reports;
};

/** @param main `main.js` of the build to ask, which has its command beside its folder */
export const makeOutputs = async (release: string, main: string): Promise<Outputs> => {
  await using stack = new AsyncDisposableStack();
  const dataDirectory = stack.adopt(unpackData(release), (folder) => rmSync(folder, { recursive: true }));
  const options = { main, dataDirectory, time: recordingOf(release).time };
  return { lists: await listsOf(options), reports: await reportsOf(options) };
};
