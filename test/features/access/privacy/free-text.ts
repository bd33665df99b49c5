import { resolved, type Components, type JsonSchema } from '../../../../src/platform/http/openapi/json-schema.ts';

interface Operation {
  readonly parameters?: readonly { readonly name: string; readonly in: string; readonly schema: JsonSchema }[];
  readonly requestBody?: { readonly content: { 'application/json': { readonly schema: JsonSchema } } };
}

export interface Document {
  readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>;
  readonly components: { readonly schemas: Components };
}

/** The paths of the fields that take any text, or any object. */
const textsIn = (reference: JsonSchema, components: Components, path: string): string[] => {
  const schema = resolved(reference, components);
  const choices = schema.anyOf ?? schema.oneOf;
  if (choices) return choices.flatMap((choice) => textsIn(choice, components, path));
  if (schema.properties)
    return Object.entries(schema.properties).flatMap(([name, of]) =>
      textsIn(of as JsonSchema, components, path ? `${path}.${name}` : name),
    );
  if (schema.items) return textsIn(schema.items as JsonSchema, components, path);
  if (schema.enum || 'const' in schema || ['uuid', 'date', 'date-time'].includes(schema.format ?? '')) return [];
  return [schema.type ?? 'object'].flat().some((type) => type === 'string' || type === 'object') ? [path] : [];
};

/** Each field of free text in a writing route, such as `post /v1/freeze reason`. */
export const freeTextFields = ({ paths, components }: Document): string[] =>
  Object.entries(paths).flatMap(([template, operations]) =>
    Object.entries(operations).flatMap(([method, { parameters = [], requestBody }]) => {
      if (method === 'get') return [];
      const inQuery = parameters.filter((parameter) => parameter.in === 'query');
      const query = { properties: Object.fromEntries(inQuery.map(({ name, schema }) => [name, schema])) };
      const body = requestBody?.content['application/json'].schema;
      const fields = [query, ...(body ? [body] : [])].flatMap((schema) => textsIn(schema, components.schemas, ''));
      return [...new Set(fields)].map((field) => `${method} ${template} ${field}`);
    }),
  );

/** Fields that get no marker, by the reason for that. Name routes and fields exactly, so that no new one matches by chance. */
export const NOT_PRIVATE: Readonly<Record<string, RegExp>> = {
  'the address, user or host key of a host, which has a syntax':
    /[ .](address|voteAddress|oldHostAddress|proxy|user|fingerprint|hostKeyFingerprint|hostKeys)$/,
  'a time, which has a syntax': /^(post|patch) \/v1\/((rotation|report)-schedules\S* (cron|timeZone)|reports period)$/,
  'lines of a plan that Umpire has written': / confirmed$/,
  'the addresses and nodes of a job, and the options of a job that is requested later':
    /^post \/v1\/(jobs options\.(admit|alsoAdmit|sources|deadNodes|absentNodes|skipNodes|node|nodeId|addresses|reportTo)|(campaigns|onboardings(\/preview|\/\{id\}\/continue)?) options)$/,
  'the customer’s own name and references':
    /^\w+ \/v1\/(customers(\/\{id\}(\/erasure)?)? (name|externalRefs\.(system|id))|(invitations|onboardings(\/preview)?) customer)$/,
  'the name of a cluster or host, by which plans and findings call it':
    /^\w+ \/v1\/(clusters|arbiters|jump-hosts|standby)(\/\{id\})? name$/,
  'who has access to the customer’s hosts, which its access report must say':
    /^\w+ \/v1\/(tokens|ssh-credentials(\/\{id\})?|restrictions\/signers) name$/,
  'who patches the customer’s nodes, and one of them':
    /^post \/v1\/reboot-locks( (node|owner)|\/\{id\}\/release owner)$/,
  'a key or a permit, which the customer’s nodes get': /^post \/v1\/restrictions\/\w+ (publicKey|text|signature)$/,
  'the number and link of a ticket about the customer, which it needs to ask about it':
    /^(patch \/v1\/(alerts|incidents)\/\{id\} ticket\.(system|id|url)|post \/v1\/webhooks\/\{id\}\/tickets (dedupKey|ticket\.(id|number|state|url)))$/,
  'the name that the provider prints on its customers’ reports': /^post \/v1\/report-schedules provider$/,
  'a secret that no answer has: see cli/secrets.spec.ts':
    /^(post \/session\/by-link code|\w+ \/v1\/ssh-credentials(\/\{id\})? privateKey)$/,
  'the same names, times and keys in a fleet file, and its references to records':
    /^post \/v1\/fleet\/apply fleet\.((credentials|jumpHosts|arbiters|customers|reportSchedules)\.(?!clusters\.tags).+|\w+\.(id|customer|cluster|arbiter|cron|timeZone))$/,
  'written by the customer’s nodes': /^post \/v1\/clusters\/\{id\}\/readings /,
};
