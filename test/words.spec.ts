import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { describe, expect, it } from 'vitest';

const ROOT = join(import.meta.dirname, '..');

/** For each word that users read, the others that it has replaced, in all languages. Fields, routes and codes keep their names. */
const RETIRED: Readonly<Record<string, RegExp>> = {
  qnetd: /(?<![\w.`{/-])(?<!for )instances?(?![\w`-]|\.\w)|Instanz|vote service|Stimmdienst|service de vote/i,
  // The ordinary word stays: a job makes a change to corosync.conf, and undoes its changes.
  job: new RegExp(
    [
      String.raw`\b(plan|approve|reject|request|requested|during) (a|the|this|any) change\b(?! (of|to)\b)`,
      String.raw`\b(all|other|dangerous|allow|many|some) changes\b(?! (of|to)\b)|\banother change\b`,
      String.raw`\bchanges? (needs?|waits?|is waiting|under way|(is|are|was) (frozen|approved|rejected))\b`,
      'Änderung planen|(alle|andere|gefährliche) Änderungen',
      'planifier une modification|(toutes les|autres) modifications|modifications dangereuses',
    ].join('|'),
    'i',
  ),
};

const retiredIn = (text: string): string[] => Object.keys(RETIRED).filter((word) => RETIRED[word]?.test(text));

const isProse = (text: string): boolean =>
  text.includes(' ') && !/\b(SELECT|FROM|JOIN|WHERE|AS) \w|^\w+\.\w+ /.test(text);

const literalsIn = (path: string, code: string): string[] => {
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isStringLiteralLike(node) || ts.isTemplateLiteralToken(node) || ts.isJsxText(node)) found.push(node.text);
    // A word that is chosen for a sentence, such as a plural.
    if (ts.isTemplateSpan(node) && ts.isConditionalExpression(node.expression))
      for (const word of [node.expression.whenTrue, node.expression.whenFalse].filter(ts.isStringLiteral))
        found.push(` ${word.text}`);
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile(path, code, ts.ScriptTarget.Latest));
  return found;
};

const textsIn = (path: string, code: string): string[] => {
  if (path.endsWith('.json')) return Object.entries(JSON.parse(code) as Record<string, string>).flat();
  if (!path.endsWith('.sh')) return literalsIn(path, code).filter(isProse);
  return [...code.matchAll(/\brefuse \w+ (["'].*)/g)].map(([, said = '']) => said.replace(/\$\{?\w+/g, ''));
};

describe('one thing has one name', () => {
  it('in everything that the service, the command and the page say', () => {
    const paths = ['src', 'web'].flatMap((folder) =>
      readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' }).map((path) => `${folder}/${path}`),
    );
    const offences = paths
      .filter((path) => /\.(tsx?|sh)$|\/words\/.+\.json$/.test(path))
      .map((path) => ({ path, code: readFileSync(join(ROOT, path), 'utf8') }))
      // Parsing is slow.
      .filter(({ code }) => retiredIn(code).length > 0)
      .flatMap(({ path, code }) =>
        textsIn(path, code).flatMap((text) => retiredIn(text).map((word) => `${path}: say "${word}" in: ${text}`)),
      );
    expect(offences).toEqual([]);
  });

  it.each([
    ['This customer has its own qnetd instance.', ['qnetd']],
    ['qnetd-Instanz gelöscht', ['qnetd']],
    ['Plan a change…', ['job']],
    ['Toutes les modifications sont gelées.', ['job']],
    ['The job `retire-instance` empties `instances`.', []],
    ['The node missed a change of corosync.conf.', []],
  ])('"%s" should say %j', (text, words) => {
    expect(retiredIn(text)).toEqual(words);
  });
});
