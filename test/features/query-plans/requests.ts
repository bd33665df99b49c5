import type { OpenAPIObject, ParameterObject, SchemaObject } from '@nestjs/swagger';
import { DAY_MS, iso, plus } from '../../../src/kernel/time.ts';
import { ROUTES } from '../access/route-table.ts';
import type { Row } from '../access/route-row.ts';
import type { World } from '../access/world.ts';

/** The values of the filters whose schema does not say what they take. */
const TEXTS: Readonly<Record<string, readonly string[]>> = {
  kind: ['rotate', 'prove-arbiter', 'customer.erased'],
  month: ['2026-11'],
  week: ['2026-11-23'],
};

const NOT_FILTERS = ['limit', 'cursor', 'size', 'down', 'partitions'];

/** The code treats all values of a longer list alike. */
const MOST_VALUES = 8;

const valuesOf = ({ ours, clock }: World, { name, schema }: ParameterObject): readonly unknown[] => {
  const { enum: listed, format, type, minimum } = schema as SchemaObject;
  if (listed) return listed.length > MOST_VALUES ? listed.slice(0, 1) : listed;
  if (format === 'date-time') return [iso(plus(clock.now(), name === 'from' ? -DAY_MS : 0))];
  if (name.endsWith('Ids')) return [ours[name.slice(0, -1) as keyof typeof ours]];
  if (format === 'uuid') return [ours[name as keyof typeof ours] ?? ours.jobId];
  if (type === 'boolean') return [true, false];
  if (type === 'integer') return [minimum ?? 1];
  return TEXTS[name] ?? ['a'];
};

/** No filter, each filter alone, and each pair of filters, of which one may have an index that is worse than the other's. */
const queriesOf = (world: World, parameters: readonly ParameterObject[]): string[] => {
  const filters = parameters
    .filter((parameter) => parameter.in === 'query' && !NOT_FILTERS.includes(parameter.name))
    .map((parameter) => valuesOf(world, parameter).map((value) => `${parameter.name}=${String(value)}`));
  const pairs = filters.flatMap((ones, at) =>
    ones.flatMap((one) => filters.slice(at + 1).flatMap((others) => others.map((other) => `${one}&${other}`))),
  );
  return ['', ...filters.flat(), ...pairs];
};

/** The same request for a later page. Lists that are not ordered by id refuse this cursor. */
export const laterPage = (path: string, { ours }: World): string =>
  `${path}&cursor=${Buffer.from(ours.eventId).toString('base64url')}`;

/** The paths of all routes that read, with the filters that the OpenAPI document lists. */
export const readingPaths = async (world: World): Promise<string[]> => {
  const { paths } = (await world.nobody.get('/openapi.json').expect(200)).body as OpenAPIObject;
  return Object.entries(paths).flatMap(([path, { get }]) => {
    const route = ROUTES[`get ${path}`];
    // The other routes send files, which exist only after a build.
    if (!get || !route || route.streams || !/^\/(v1|metrics)/.test(path)) return [];
    const [plain, required] = route.at(world.ours).split('?');
    return queriesOf(world, (get.parameters ?? []) as ParameterObject[]).map((query) => {
      const all = {
        ...Object.fromEntries(new URLSearchParams(required)),
        ...Object.fromEntries(new URLSearchParams(query)),
      };
      return `${plain}?${new URLSearchParams(all).toString()}`;
    });
  });
};

const WRITING_METHODS = ['put', 'post', 'patch', 'delete'] as const;

/** The routes that write, with deletions last. A new webhook is left out, because the table gives it a public address. */
export const WRITING_ROUTES: readonly { method: (typeof WRITING_METHODS)[number]; name: string; row: Row }[] =
  WRITING_METHODS.flatMap((method) =>
    Object.entries(ROUTES)
      .filter(([name]) => name.startsWith(`${method} `) && name !== 'post /v1/webhooks')
      .map(([name, row]) => ({ method, name, row })),
  );
