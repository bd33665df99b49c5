import { readdirSync, readFileSync } from 'node:fs';

/*
 * Finds the places at which a script refuses: an `exit` with a number other than 0, a `postpone`, and each call of a function that
 * contains such a place. So both `demand_votes "$1"` and the `refuse` inside that function are sites.
 */

const SOURCES = ['corosync/scripts', 'inventory/tunnels/scripts']
  .map((folder) => new URL(`../../../../../src/${folder}/`, import.meta.url))
  .flatMap((folder) =>
    readdirSync(folder).map((name) => ({ name, text: readFileSync(new URL(name, folder), 'utf8') })),
  );

const HERE_DOCUMENT = /(?<=<<'?([A-Z]+)\b.*\n)[^]*?^\1$/gm;
/** Its refusals end only the subshell, and the script goes on. */
const IGNORED_SUBSHELL = /^ {2}\(\n[^]*?^ {2}\).* \|\| true$/gm;
const FUNCTION = /^(\w+)\(\) [{(](?:.*[})]$|\n[^]*?^[})]$)/gm;
const ENDING = /(?<![\w-])(?:exit [1-9]|postpone(?= ))/g;

const blank = (text: string): string => text.replaceAll(/./g, ' ');

/** The text with blanks for everything that is no command: comments, here-documents and quoted words. */
const commandsOf = (source: string): string => {
  const text = source.replaceAll(HERE_DOCUMENT, blank).replaceAll(/(?<=^ *)#.*/gm, blank);
  const open: string[] = [];
  const commands = text.replaceAll(/\\.|\$\(|./g, (token) => {
    const inside = open.at(-1);
    const isQuoted = inside === "'" || inside === '"';
    if (token === inside) open.pop();
    else if (inside !== "'" && token === '$(') open.push(')');
    else if (!isQuoted && (token === "'" || token === '"')) open.push(token);
    else if (inside === ')' && token === '(') open.push(')');
    return isQuoted ? blank(token) : token;
  });
  if (open.length > 0) throw new Error(`a ${open.join()} is missing in: ${source.slice(0, 200)}`);
  return commands.replaceAll(IGNORED_SUBSHELL, blank);
};

/** Neither its definition, nor a part of a longer word, nor a pattern of `case`. */
const callOf = (name: string): RegExp => new RegExp(String.raw`(?<![\w$./=-])(?!^${name}\))${name}(?![\w(=./-])`, 'gm');

const offsetsIn = (commands: string, patterns: readonly RegExp[]): number[] =>
  patterns.flatMap((pattern) => [...commands.matchAll(pattern)].map(({ index }) => index));

/** What a site looks like in a script that consists of these files. */
const patternsFor = (files: readonly string[]): RegExp[] => {
  const bodies = new Map(
    files.flatMap((file) => [...file.matchAll(FUNCTION)].map(([body, name = '']) => [name, body])),
  );
  const patterns = [ENDING];
  for (;;) {
    const [name] = [...bodies].find(([, body]) => offsetsIn(body, patterns).length > 0) ?? [];
    if (name === undefined) return patterns;
    bodies.delete(name);
    patterns.push(callOf(name));
  }
};

export interface Traced {
  /** The script, which now also appends the sites that led to a refusal to `TRACE`. */
  readonly text: string;
  /** Each as FILE:LINE:COLUMN. */
  readonly sites: readonly string[];
}

export const TRACE = '/run/sandbox/sites';

const TRACER = `at_site() {
  local sites="\${sites:-} $1"
  shift
  case $1 in exit | postpone) echo $sites >>${TRACE} ;; esac
  "$@"
}`;

const trace = (script: string): Traced => {
  const files = SOURCES.filter(({ text }) => script.includes(text)).map((file) => ({
    ...file,
    commands: commandsOf(file.text),
  }));
  const patterns = patternsFor(files.map(({ commands }) => commands));
  const sites: string[] = [];
  let text = script;
  for (const file of files) {
    let marked = file.text;
    for (const offset of offsetsIn(file.commands, patterns).toSorted((a, b) => b - a)) {
      const lines = file.text.slice(0, offset).split('\n');
      const site = `${file.name}:${lines.length}:${(lines.at(-1)?.length ?? 0) + 1}`;
      marked = `${marked.slice(0, offset)}at_site ${site} ${marked.slice(offset)}`;
      sites.push(site);
    }
    text = text.replace(file.text, () => marked);
  }
  return { text: `${TRACER}\n${text}`, sites };
};

const known = new Map<string, Traced>();

export const traced = (script: string): Traced => {
  const result = known.get(script) ?? trace(script);
  known.set(script, result);
  return result;
};
