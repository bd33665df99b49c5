import { isAlias, isMap, isNode, isScalar, LineCounter, parseDocument, visit } from 'yaml';
import type { Document, Node, YAMLError, YAMLMap } from 'yaml';
import { wrongUsage, type Stop } from '../exit.ts';

export interface YamlFile {
  /** Every value in it is text. */
  readonly value: unknown;
  /** For messages: `lineOf('customers', 2)`. */
  readonly lineOf: (...path: readonly PropertyKey[]) => number;
}

type Problem = readonly [offset: number, what: string];

const MIB = 1024 * 1024;
const MAX_MIB = 20;
const MAX_REPEATED_MIB = 5;
/** What a value counts apart from its text, so that aliases of short values are limited too. */
const CHARACTERS_PER_VALUE = 10;
/** A fleet needs 12. Each key counts as a level of its own. */
const MAX_LEVELS = 50;
export const SHOWN_PROBLEMS = 20;

const TOO_DEEP = 'The file is nested too deeply. "umpire export" shows the format.';

const offsetOf = (document: Document, path: readonly PropertyKey[]): number => {
  const outer: unknown = document.getIn(path.slice(0, -1), true);
  // A value can begin on the line after its key.
  const pair = isMap(outer) ? outer.items.find(({ key }) => isScalar(key) && key.value === path.at(-1)) : undefined;
  const found: unknown = pair?.key ?? document.getIn(path, true);
  return isNode(found) ? (found.range?.[0] ?? 0) : path.length > 0 ? offsetOf(document, path.slice(0, -1)) : 0;
};

/** In `reason: Ticket #4711`, YAML takes the number for a comment. */
const numbersInComments = (document: Document): Problem[] => {
  const found: Problem[] = [];
  visit(document, {
    Pair: (_, { key, value }) => {
      const isText = isScalar(key) && (key.value === 'name' || key.value === 'reason');
      if (isText && isScalar(value) && value.type === 'PLAIN' && /^\S*\d/.test(value.comment ?? ''))
        found.push([
          value.range?.[0] ?? 0,
          'YAML ignores the # and what follows. Put the text in quotes, or a space after the #.',
        ]);
    },
  });
  return found;
};

/** Undoes what copying from a web page or a chat adds: a code fence, and no-break spaces where YAML needs plain ones. */
const asTyped = (source: string): string =>
  source
    .replace(/\r\n?/g, '\n')
    .replace(/^```\w*$/gm, '')
    .replace(/^[\u00A0 -]*(?:\w+:[\u00A0 ]*)?/gm, (start) => start.replaceAll('\u00A0', ' '));

const syntaxProblems = (yaml: string, errors: readonly YAMLError[]): Problem[] => {
  // The parser's own words for a tab do not mention it.
  const tab = yaml.search(/^ *\t/m);
  if (tab >= 0) return [[tab, 'is indented with a tab. YAML allows only spaces there.']];
  const star = yaml.search(/\bcron: +\*\S* +[\d*]/);
  if (star >= 0) return [[star, 'YAML takes the * for an alias. Put the value of cron in quotes.']];
  const overflow = errors.find(({ code }) => code === 'RESOURCE_EXHAUSTION');
  if (overflow) return [[overflow.pos[0], TOO_DEEP]];
  // The parser's messages quote the text after a colon.
  return errors.map(({ pos, message }) => [pos[0], message.replace(/(?<=\w): .*/s, '')]);
};

const repeatedKeyIn = ({ items }: YAMLMap): Node | undefined => {
  const seen = new Set<unknown>();
  const keys = items.map(({ key }) => key).filter(isScalar);
  return keys.find(({ value }) => seen.size === seen.add(value).size);
};

/**
 * Replaces each alias by what it stands for, and finds repeated keys. The parser can do both, but takes quadratic time, and cannot
 * limit the size of the result.
 * @returns the first problem
 */
const expandAliases = (document: Document): Problem | null => {
  const anchors = new Map<string, Node>();
  const seen = new Set<Node>();
  let repeated = 0;
  let offset = 0;
  let problem: Problem | null = null;
  const stop = (what: string, at = offset): symbol => {
    problem = [at, what];
    return visit.BREAK;
  };
  visit(document, {
    Node: (_, node, path): Node | symbol | undefined => {
      if (path.length > MAX_LEVELS) return stop(TOO_DEEP);
      if (seen.has(node)) {
        repeated += CHARACTERS_PER_VALUE + (isScalar(node) ? (node.source?.length ?? 0) : 0);
        if (repeated <= MAX_REPEATED_MIB * MIB) return undefined;
        return stop(`The aliases repeat more than ${MAX_REPEATED_MIB} MiB. Use fewer, or split the file.`);
      }
      seen.add(node);
      offset = node.range?.[0] ?? offset;
      if (isAlias(node)) return anchors.get(node.source) ?? stop('has an alias, but no anchor of that name before it.');
      if (node.anchor) anchors.set(node.anchor, node);
      const key = isMap(node) ? repeatedKeyIn(node) : undefined;
      return key && stop('has a key twice. Keep one of them.', key.range?.[0]);
    },
  });
  return problem;
};

/** @throws Stop with the problems and their lines */
export const readYaml = (source: string): YamlFile => {
  if (source.length > MAX_MIB * MIB) throw wrongUsage(`The file is larger than ${MAX_MIB} MiB. Split it.`);
  const yaml = asTyped(source);
  const lines = new LineCounter();
  const document = parseDocument(yaml, {
    schema: 'failsafe',
    merge: true,
    stringKeys: true,
    uniqueKeys: false,
    lineCounter: lines,
    prettyErrors: false,
  });
  // No line is quoted, because the URL of a webhook can be secret.
  const describe = ([offset, what]: Problem): string => `line ${lines.linePos(offset).line}: ${what}`;
  const refuse = (problems: readonly Problem[]): Stop =>
    wrongUsage(problems.slice(0, SHOWN_PROBLEMS).map(describe).join('\n'));
  if (document.errors.length > 0) throw refuse(syntaxProblems(yaml, document.errors));
  if (document.contents === null) throw wrongUsage('The file is empty. "umpire export" shows the format.');
  const problem = expandAliases(document);
  if (problem) throw refuse([problem]);
  const cutOff = numbersInComments(document);
  if (cutOff.length > 0) throw refuse(cutOff);
  try {
    return { value: document.toJS(), lineOf: (...path) => lines.linePos(offsetOf(document, path)).line };
  } catch (thrown) {
    throw wrongUsage((thrown as Error).message);
  }
};
