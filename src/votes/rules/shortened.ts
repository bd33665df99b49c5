import type { Finding, Params } from '../../kernel/finding.ts';
import { MAX_NAMED } from '../../kernel/in-order.ts';

const isTooLong = (value: Params[string]): value is readonly string[] | readonly number[] =>
  Array.isArray(value) && value.length > MAX_NAMED;

/** Cuts long lists and adds their original length as `<name>Count`. */
export const shortened = (params: Params): Params => {
  const kept: Record<string, Params[string]> = {};
  for (const [name, value] of Object.entries(params)) {
    kept[name] = isTooLong(value) ? value.slice(0, MAX_NAMED) : value;
    if (isTooLong(value)) kept[`${name}Count`] = value.length;
  }
  return kept;
};

/** Limits the findings of each code. The last one of a code says how many more there are. */
export const firstOfEachCode = (findings: readonly Finding[]): readonly Finding[] =>
  [...Map.groupBy(findings, ({ code }) => code).values()].flatMap((alike) => {
    const named = alike.slice(0, MAX_NAMED);
    const last = named.at(-1);
    const more = alike.length - named.length;
    if (last === undefined || more === 0) return named;
    const message = `${last.message} There are ${more} more like it.`;
    return [...named.slice(0, -1), { ...last, message, params: { ...last.params, more } }];
  });
