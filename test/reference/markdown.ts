export const code = (text: string): string => `\`${text}\``;

const row = (cells: readonly string[]): string =>
  `| ${cells.map((cell) => cell.replaceAll('|', '\\|').replaceAll('\n', ' ')).join(' | ')} |`;

/** Empty if there are no rows. */
export const table = (headings: readonly string[], rows: readonly (readonly string[])[]): string =>
  rows.length === 0 ? '' : [row(headings), `|${'---|'.repeat(headings.length)}`, ...rows.map(row)].join('\n');

/** @param source where to change what the page says */
export const page = (title: string, source: string, blocks: readonly (string | undefined)[]): string => {
  const warning = `<!-- Do not edit. "npm run reference" writes this page from ${source}. -->`;
  return `${[`# ${title}`, warning, ...blocks].filter(Boolean).join('\n\n')}\n`;
};

/** The part of a JSON Schema that the pages show. */
export interface Schema {
  readonly description?: string;
  readonly default?: unknown;
  readonly enum?: readonly string[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
}

export const propertyTable = (heading: string, { properties = {}, required = [] }: Schema): string =>
  table(
    [heading, 'default', 'meaning'],
    Object.entries(properties).map(([name, { default: usual, description = '', enum: values }]) => {
      const withoutDefault = required.includes(name) ? 'required' : '';
      const shown = typeof usual === 'string' ? usual : JSON.stringify(usual);
      const choices = values ? ` One of ${values.map(code).join(', ')}.` : '';
      return [code(name), usual === undefined ? withoutDefault : code(shown), `${description}${choices}`.trim()];
    }),
  );
