import {
  METHODS,
  spelledOut,
  type ApiDocument,
  type Content,
  type Operation,
  type Parameter,
  type Schema,
} from './api-document.ts';

/*
 * Finds what breaks a program that was written against an earlier API. Additions break nothing: routes, optional parameters and
 * fields, and values of the sets in answers that are not closed.
 */

type Direction = 'request' | 'response';

const variantsOf = (schema: Schema): readonly Schema[] =>
  (schema.oneOf ?? schema.anyOf)?.flatMap((variant) => variantsOf(variant)) ?? [schema];

const isNullable = (schema: Schema): boolean =>
  schema.nullable === true || variantsOf(schema).some(({ nullable }) => nullable === true);

/** An integer is a number to the sender of a request; a reader of answers may rely on it. */
const hasSameType = (was: Schema, is: Schema, direction: Direction): boolean => {
  if (was.type === is.type) return true;
  const [given, expected] = direction === 'request' ? [was.type, is.type] : [is.type, was.type];
  return expected === undefined || (given === 'integer' && expected === 'number');
};

const variantBreaks = (was: Schema, is: Schema, at: string, direction: Direction): string[] => {
  if (!hasSameType(was, is, direction)) return [`${at} was of type ${was.type ?? 'any'} and is ${is.type ?? 'any'}`];
  const breaks: string[] = [];
  if (direction === 'request' && is.enum) {
    if (!was.enum) breaks.push(`${at} takes only certain values now`);
    for (const value of was.enum ?? [])
      if (!is.enum.includes(value)) breaks.push(`${at} no longer takes ${JSON.stringify(value)}`);
  }
  if (direction === 'response' && was.enum)
    for (const value of is.enum ?? [])
      if (!was.enum.includes(value)) breaks.push(`${at} is a closed set, and has gained ${JSON.stringify(value)}`);
  if (was.items && is.items) breaks.push(...schemaBreaks(was.items, is.items, `${at}[]`, direction));
  if (typeof was.additionalProperties === 'object' && typeof is.additionalProperties === 'object')
    breaks.push(...schemaBreaks(was.additionalProperties, is.additionalProperties, `${at}.*`, direction));
  for (const [name, field] of Object.entries(was.properties ?? {})) {
    const today = is.properties?.[name];
    if (today) breaks.push(...schemaBreaks(field, today, `${at}.${name}`, direction));
    else breaks.push(`${at}.${name} is gone`);
  }
  const before = was.required ?? [];
  const after = is.required ?? [];
  if (direction === 'request')
    breaks.push(...after.filter((name) => !before.includes(name)).map((name) => `${at}.${name} is now required`));
  else
    breaks.push(
      ...before
        .filter((name) => !after.includes(name) && is.properties?.[name])
        .map((name) => `${at}.${name} may now be missing`),
    );
  return breaks;
};

/** One object that takes whatever any of these does: a request whose kinds are now listed one by one. */
const merged = (variants: readonly Schema[]): Schema => {
  const fields = Map.groupBy(
    variants.flatMap(({ properties = {} }) => Object.entries(properties)),
    ([name]) => name,
  );
  const properties = [...fields].map(([name, all]) => {
    const values = all.flatMap(([, schema]) => schema.enum ?? []);
    return [name, values.length > 0 ? { ...all[0]?.[1], enum: values } : all[0]?.[1]];
  });
  const required = [...fields.keys()].filter((name) => variants.every((variant) => variant.required?.includes(name)));
  return { type: 'object', properties: Object.fromEntries(properties), required };
};

const schemaBreaks = (was: Schema, is: Schema, at: string, direction: Direction): string[] => {
  const wasSplit = direction === 'request' && was.properties !== undefined && variantsOf(is).length > 1;
  const breaks = variantsOf(was).flatMap((variant) => {
    // Match each variant with the most similar one, regardless of its name.
    const each = (wasSplit ? [merged(variantsOf(is))] : variantsOf(is)).map((today) =>
      variantBreaks(variant, today, at, direction),
    );
    return each.reduce((least, other) => (other.length < least.length ? other : least));
  });
  if (direction === 'request' && isNullable(was) && !isNullable(is)) breaks.push(`${at} no longer takes null`);
  if (direction === 'response' && !isNullable(was) && isNullable(is)) breaks.push(`${at} may now be null`);
  return breaks;
};

const jsonIn = (content: Content = {}): Schema | undefined => content['application/json']?.schema;

const parameterBreaks = (was: Operation, is: Operation): string[] => {
  // A path parameter is identified by its position, not its name.
  const named = ({ parameters = [] }: Operation): Map<string, Parameter> =>
    new Map(
      parameters
        .filter((parameter) => parameter.in !== 'path')
        .map((parameter) => [`${parameter.in} parameter ${parameter.name.toLowerCase()}`, parameter]),
    );
  const before = named(was);
  const after = named(is);
  const gone = [...before].flatMap(([name, parameter]) => {
    const today = after.get(name);
    if (!today) return [`the ${name} is gone`];
    return schemaBreaks(parameter.schema ?? {}, today.schema ?? {}, `the ${name}`, 'request');
  });
  const unwrap = [...after].filter(([name, { required }]) => required && !before.get(name)?.required);
  return [...gone, ...unwrap.map(([name]) => `the ${name} is now required`)];
};

const operationBreaks = (was: Operation, is: Operation): string[] => {
  const breaks = parameterBreaks(was, is);
  const sent = jsonIn(was.requestBody?.content);
  const taken = jsonIn(is.requestBody?.content);
  if (sent && !taken) breaks.push('takes no JSON body any more');
  if (sent && taken) breaks.push(...schemaBreaks(sent, taken, 'request', 'request'));
  if (is.requestBody?.required && !was.requestBody?.required) breaks.push('now requires a body');
  for (const [status, response] of Object.entries(was.responses ?? {})) {
    if (!status.startsWith('2')) continue;
    const today = is.responses?.[status];
    const given = jsonIn(response.content);
    const gives = jsonIn(today?.content);
    if (!today) breaks.push(`no longer answers ${status}`);
    else if (given && !gives) breaks.push(`${status} has no JSON body any more`);
    else if (given && gives) breaks.push(...schemaBreaks(given, gives, `response ${status}`, 'response'));
  }
  return breaks;
};

const withoutNames = (path: string): string => path.replace(/\{\w+\}/g, '{}');

/** One line for each break: the route that a program calls, and why it fails there. */
export const apiBreaks = (was: ApiDocument, is: ApiDocument): string[] => {
  const today = new Map(Object.entries(spelledOut(is)).map(([path, methods]) => [withoutNames(path), methods]));
  return Object.entries(spelledOut(was)).flatMap(([path, methods]) =>
    METHODS.flatMap((method) => {
      const operation = methods[method];
      if (!operation) return [];
      const now = today.get(withoutNames(path))?.[method];
      const breaks = now ? operationBreaks(operation, now) : ['the route is gone'];
      return breaks.map((text) => `${method.toUpperCase()} ${path}: ${text}`);
    }),
  );
};
