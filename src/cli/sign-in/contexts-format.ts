/* The format of the file with the contexts. It is not a zod schema, because loading zod would cost more than all the rest of a check. */

/** @returns what is wrong with the value at this path, if anything is */
type Rule = (value: unknown, path: readonly string[]) => string | undefined;

const mustBe = (what: string, path: readonly string[]): string => `${path.join('.') || 'it'} must be ${what}`;

const text: Rule = (value, path) => (typeof value === 'string' ? undefined : mustBe('a text', path));
const number: Rule = (value, path) => (typeof value === 'number' ? undefined : mustBe('a number', path));

const optional =
  (rule: Rule): Rule =>
  (value, path) =>
    value === undefined ? undefined : rule(value, path);

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Other fields are allowed, because a later version may have written them. */
const object =
  (rules: Readonly<Record<string, Rule>>): Rule =>
  (value, path) => {
    if (!isObject(value)) return mustBe('an object', path);
    const mistakes = Object.entries(rules).map(([field, rule]) => rule(value[field], [...path, field]));
    return mistakes.find(Boolean);
  };

const byName =
  (rule: Rule): Rule =>
  (value, path) => {
    const names = isObject(value) ? Object.keys(value) : [];
    return object(Object.fromEntries(names.map((name) => [name, rule])))(value, path);
  };

const context = object({
  url: text,
  token: optional(text),
  tokenCommand: optional(text),
  sso: optional(
    object({
      tokenEndpoint: text,
      clientId: text,
      clientSecret: optional(text),
      scope: optional(text),
      refreshToken: text,
      expiresAt: number,
    }),
  ),
  checkedOn: optional(text),
});

const file = object({ current: optional(text), contexts: optional(byName(context)) });

export const mistakeInContexts = (json: unknown): string | undefined => file(json, []);
