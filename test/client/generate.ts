import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createClient } from '@hey-api/openapi-ts';
import { KNOWN_VALUES } from '../../src/platform/http/openapi/json-schema.ts';

interface Schema {
  readonly $ref?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly oneOf?: readonly Schema[];
  readonly anyOf?: readonly Schema[];
}

interface Operation {
  readonly operationId: string;
  readonly summary: string;
  readonly description: string;
  readonly parameters?: readonly { name: string; in: string; required?: boolean }[];
  readonly requestBody?: { content: Record<string, { schema: Schema }> };
  readonly responses: Record<string, { content?: Record<string, { schema?: Schema }> }>;
}

export interface Document {
  readonly paths: Record<string, Record<string, Operation>>;
  readonly components: { readonly schemas: Record<string, Schema> };
}

const HEAD = '// Generated from the API document by `npm run client`. Do not edit.\n';

const capital = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1);
const nameOf = (schema: Schema | undefined): string => schema?.$ref?.split('/').at(-1) ?? '';

/** The methods for one operation: one, and for a list a second one that reads all its pages. */
const methodsOf = (
  path: string,
  method: string,
  operation: Operation,
  { schemas }: Document['components'],
): string[] => {
  const { operationId, summary, description, parameters = [], requestBody, responses } = operation;
  const [noun = '', verb = ''] = operationId.split('.');
  const refs = [...path.matchAll(/\{(\w+)\}/g)].map(([, name]) => name ?? '');
  const inQuery = parameters.filter((parameter) => parameter.in === 'query');
  const body = nameOf(requestBody?.content['application/json']?.schema);
  const { required, oneOf, anyOf } = schemas[body] ?? {};
  const given = [
    ...refs.map((name) => `${name}: Ref`),
    ...(body ? [`body: T.${body}${(required ?? oneOf ?? anyOf) ? '' : ' = {}'}`] : []),
    ...(inQuery.length > 0
      ? [`query${inQuery.some((one) => one.required) ? '' : '?'}: T.${capital(noun)}${capital(verb)}Data['query']`]
      : []),
  ];
  const passed = [
    '...options',
    refs.length > 0 && `refs: [${refs.join(', ')}]`,
    body && 'body',
    inQuery.length > 0 && 'query',
  ];
  const define = (
    name: string,
    call: string,
    comment = `${summary}. ${description}`,
    options = 'CallOptions',
  ): string =>
    `    /** ${comment.replaceAll('\n\n', ' ')} */\n    ${name}: (${[...given, `options?: ${options}`].join(', ')}) =>\n` +
    `      connection.${call}'${path}', { ${passed.filter(Boolean).join(', ')} }),\n`;

  const answers = Object.entries(responses).flatMap(([status, { content }]) =>
    status.startsWith('2') ? [content] : [],
  );
  const stream = nameOf(answers[0]?.['text/event-stream']?.schema);
  if (stream) return [define(verb, `events<T.${stream}>(`, undefined, 'StreamOptions')];
  if (answers.some((content) => content && !content['application/json']?.schema?.$ref))
    return [define(verb, `send('GET', `)];
  const types = answers.map((content) => nameOf(content?.['application/json']?.schema));
  const answer = [...new Set(types)].map((type) => (type ? `T.${type}` : 'void')).join(' | ');
  const one = define(verb, `json<${answer}>('${method.toUpperCase()}', `);
  if (!schemas[types[0] ?? '']?.properties?.['nextCursor']) return [one];
  const all = verb === 'list' ? 'all' : `all${capital(verb)}`;
  return [one, define(all, `all<${answer}['items'][number]>(`, `The items of all pages of \`${verb}\`.`)];
};

const operationsOf = ({ paths, components }: Document): string => {
  const all = Object.entries(paths).flatMap(([path, item]) =>
    Object.entries(item).map(([method, operation]) => ({
      id: operation.operationId,
      methods: methodsOf(path, method, operation, components),
    })),
  );
  const nouns = Map.groupBy(
    all.toSorted((a, b) => (a.id < b.id ? -1 : 1)),
    ({ id }) => id.split('.')[0],
  );
  const groups = [...nouns].map(
    ([noun, some]) => `  ${noun}: {\n${some.flatMap(({ methods }) => methods).join('')}  },\n`,
  );
  return `${HEAD}import type { CallOptions, Connection, Ref, StreamOptions } from '../connection.ts';
import type * as T from './types.ts';

export const operationsOn = (connection: Connection) => ({\n${groups.join('')}});\n`;
};

/** The methods use only the schemas and the parameters of queries, so the rest is left out. */
const forTypes = (document: Document): object => {
  const queries = Object.entries(document.paths).map(([path, item]) => {
    const operations = Object.entries(item).map(([method, { operationId, parameters = [] }]) => {
      const inQuery = parameters.filter((parameter) => parameter.in === 'query');
      return [method, inQuery.length > 0 && { operationId, parameters: inQuery, responses: {} }];
    });
    return [path, Object.fromEntries(operations.filter(([, operation]) => operation))];
  });
  return { ...document, paths: Object.fromEntries(queries) };
};

/**
 * The type of a growing set is the union of its known values, so that an editor completes them and the compiler finds a misspelt one.
 * A finding's code stays a string, because stored findings have codes that are no longer known.
 */
const withUnions = (document: object): Record<string, unknown> =>
  JSON.parse(JSON.stringify(document), (name, part: Record<string, unknown> | null) => {
    const values = part?.[KNOWN_VALUES];
    return values && name !== 'FindingCode' ? { ...part, enum: values } : part;
  }) as Record<string, unknown>;

const typesOf = async (document: Document): Promise<string> => {
  const output = await mkdtemp(join(tmpdir(), 'umpire-client-'));
  try {
    const input = withUnions(forTypes(document));
    await createClient({ input, output, plugins: ['@hey-api/typescript'], logs: { level: 'silent', file: false } });
    return HEAD + (await readFile(join(output, 'types.gen.ts'), 'utf8')).replace(/^\/\/.*\n/, '');
  } finally {
    await rm(output, { recursive: true, force: true });
  }
};

/** The generated files of the client, by their path. */
export const generateClient = async (document: Document): Promise<Record<string, string>> => ({
  'client/generated/types.ts': await typesOf(document),
  'client/generated/operations.ts': operationsOf(document),
});
