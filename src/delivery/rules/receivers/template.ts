import { ticketNewsIn } from '../../tickets/rules/ticket.ts';
import type { Format, Receiver } from './format.ts';
import type { Message } from './message.ts';
import { wholeText } from './text.ts';

export const PLACEHOLDERS = [
  'action',
  'key',
  'rule',
  'severity',
  'title',
  'headline',
  'text',
  'remedy',
  'details',
  'link',
  'since',
  'at',
  'customer',
  'cluster',
  'arbiter',
  'ticket',
  'credential',
];
const PLACEHOLDER = /\{\{ *([^{} ]*) *\}\}/g;
const ONLY_A_PLACEHOLDER = new RegExp(`^${PLACEHOLDER.source}$`);

const isFlat = (value: unknown, levels: number): boolean =>
  typeof value !== 'object' ||
  value === null ||
  (levels > 0 && Object.values(value).every((inner) => isFlat(inner, levels - 1)));

export const isTemplate = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && isFlat(value, 20) && JSON.stringify(value).length <= 20_000;

/** Besides the placeholders, a template can use the fields of Umpire's own format, such as `data.customer.id`. */
export const unknownPlaceholdersIn = (template: unknown): string[] =>
  [...JSON.stringify(template).matchAll(PLACEHOLDER)]
    .map(([, name = '']) => name)
    .filter((name) => !PLACEHOLDERS.includes(name) && !/^data(\.\w+)*$/.test(name));

const fieldOf = (holder: unknown, name: string): unknown =>
  typeof holder === 'object' && holder !== null && Object.hasOwn(holder, name) ? Reflect.get(holder, name) : null;

const asText = (value: unknown): string =>
  typeof value === 'string' ? value : value === null ? '' : JSON.stringify(value);

/** Fills in the parsed template, so no value can break out of its string. A placeholder on its own keeps its type. */
const filled = (template: unknown, values: object): unknown => {
  const valueOf = (path: string): unknown => path.split('.').reduce<unknown>(fieldOf, values);
  if (typeof template === 'string') {
    const [, only] = ONLY_A_PLACEHOLDER.exec(template) ?? [];
    return only ? valueOf(only) : template.replace(PLACEHOLDER, (_, path: string) => asText(valueOf(path)));
  }
  if (Array.isArray(template)) return template.map((item) => filled(item, values));
  if (typeof template !== 'object' || template === null) return template;
  return Object.fromEntries(Object.entries(template).map(([name, value]) => [name, filled(value, values)]));
};

export const credentialHeader = ({ credential, options }: Receiver): Readonly<Record<string, string>> =>
  credential === '' ? {} : { [options.header?.toLowerCase() ?? 'authorization']: credential };

const valuesOf = (message: Message, { credential, ticket }: Receiver): object => ({
  ...message,
  details: wholeText(message, 20_000),
  ticket: ticket?.foreignId ?? null,
  credential,
});

export const template: Format = {
  credential: { called: 'the value of a header', isOptional: true },
  options: { template: 'required', header: 'optional' },
  call: (message, receiver) => ({
    url: receiver.url,
    headers: credentialHeader(receiver),
    body: filled(receiver.options.template, valuesOf(message, receiver)),
  }),
  ticketIn: ticketNewsIn,
};
