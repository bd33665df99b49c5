import type { Answer } from './answer.ts';
import type { ApiDocument } from './api-document.ts';
import type { OfflineService } from './offline-service.ts';

type Row = Readonly<Record<string, unknown>>;
type Answers = Record<string, Answer>;

const DAY_MS = 86_400_000;
const ENDED = new Set<unknown>(['done', 'undone', 'frozen', 'cancelled']);

/** Routes that need parameters, the stream that never ends, and the download of the command. */
const NOT_ASKED_BY_ITSELF = /proofs|export|^\/v1\/(search|fleet\/days|events)$|^\/cli$/;

const rowsOf = (answer: Answer | undefined): readonly Row[] =>
  (answer?.body as { readonly items?: readonly Row[] } | undefined)?.items ?? [];

/** Questions that need more than an id from a list. */
const furtherQuestions = (answers: Answers, time: number): string[] => {
  const [from, until] = [time - 3 * DAY_MS, time].map((at) => new Date(at).toISOString());
  const rows = (path: string): readonly Row[] => rowsOf(answers[`${path}?limit=500`]);
  const checkpoints = rows('/v1/audit/checkpoints').map(({ size }) => Number(size));
  const first = Math.min(...checkpoints);
  const last = Math.max(...checkpoints);
  const references = rows('/v1/customers').flatMap(
    ({ externalRefs }) => externalRefs as { system: string; id: string }[],
  );
  return [
    ...['ndjson', 'csv', 'cef'].map((format) => `/v1/audit/export?format=${format}&to=${until}`),
    `/v1/audit/proofs/consistency?from=${first}&to=${last}`,
    `/v1/audit/proofs/inclusion?eventId=${String(rows('/v1/audit/events').at(-1)?.['id'])}&size=${last}`,
    ...references.map(
      ({ system, id }) => `/v1/customers/by-ref/${encodeURIComponent(system)}/${encodeURIComponent(id)}`,
    ),
    ...rows('/v1/customers').flatMap(({ id }) =>
      ['alert-rules', 'clusters', 'renewal-policies', 'reports'].map((list) => `/v1/${list}?customerId=${String(id)}`),
    ),
    ...rows('/v1/clusters').flatMap(({ id, name }) => [
      `/v1/clusters/${String(id)}/what-if?down=1`,
      `/v1/fleet/days?clusterIds=${String(id)}`,
      `/v1/search?q=${encodeURIComponent(String(name))}`,
      ...['availability', 'vote-history'].map((of) => `/v1/clusters/${String(id)}/${of}?from=${from}&to=${until}`),
    ]),
  ];
};

/** Asks every route that reads something, for every row that the lists name. */
export const askEverything = async (service: OfflineService, document: ApiDocument, time: number): Promise<Answers> => {
  const answers: Answers = {};
  /** The stream of a job's events ends with the job. */
  const isEndless = (path: string): boolean => {
    const job = /^(\/v1\/jobs\/.+)\/events$/.exec(path)?.[1];
    return job !== undefined && !ENDED.has((answers[job]?.body as Row | undefined)?.['state']);
  };
  const takesLimit = (route: string): boolean =>
    (document.paths[route]?.get?.parameters ?? []).some(({ name }) => name === 'limit');
  /** `/v1/jobs/{id}/events` for each row that `/v1/jobs` answered. */
  const pathsOf = (route: string): string[] => {
    const at = route.lastIndexOf('/{');
    if (at < 0) return [route];
    const list = route.slice(0, at);
    const [parameter = '', ...below] = route.slice(at + 2).split(/\}?\/|\}/);
    return pathsOf(list).flatMap((path) =>
      rowsOf(answers[`${path}?limit=500`]).map((row) =>
        [path, String(row[parameter] ?? row['id']), ...below].join('/').replace(/\/$/, ''),
      ),
    );
  };
  // Lists come before their subresources.
  const routes = Object.keys(document.paths)
    .filter((route) => document.paths[route]?.get !== undefined && !NOT_ASKED_BY_ITSELF.test(route))
    .sort((one, other) => one.split('/').length - other.split('/').length);
  for (const route of routes)
    for (const path of pathsOf(route).filter((each) => !isEndless(each))) {
      const question = takesLimit(route) ? `${path}?limit=500` : path;
      answers[question] = await service.ask(question);
    }
  for (const path of furtherQuestions(answers, time)) answers[path] = await service.ask(path);
  return answers;
};
