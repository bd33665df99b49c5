import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { describe, expect, it } from 'vitest';

const ROOT = join(import.meta.dirname, '..');

const anyOf = (...patterns: readonly RegExp[]): RegExp =>
  new RegExp(patterns.map(({ source }) => source).join('|'), 'is');

/** For each name that users read, the others that it has replaced, in all languages. Fields, routes and codes keep their names. */
const RETIRED: Readonly<Record<string, RegExp>> = {
  qnetd: /(?<![\w.`{/-])(?<!for )instances?(?![\w`-]|\.\w)|Instanz|vote service|Stimmdienst|service de vote/i,
  // The ordinary word stays: a job makes a change to corosync.conf, and undoes its changes.
  job: anyOf(
    /\b(plan|approve|reject|request|requested|during) (a|the|this|any) change\b(?! (of|to|freeze)\b)/,
    /\b(all|other|dangerous|allow|many|some) changes\b(?! (of|to|in)\b)|\banother change\b(?! of\b)/,
    /\bchanges? (needs?|waits?|is waiting|under way|(is|are|was) (frozen|approved|rejected))\b/,
    /Änderung planen|(alle|andere|gefährliche) Änderungen/,
    /planifier une modification|(toutes les|autres) modifications|modifications dangereuses/,
    /\b(les|des|un|aucun) trava(il|ux)\b/,
  ),
  // "Line" is only a line of text.
  connection: anyOf(
    /\b(bad|slow|dead|internet|DSL|site['’]s) lines?\b|\blines? (to the arbiter|(is|was) (down|away|slow))/,
    /\b(Internet)?leitung|mauvaise ligne|ligne Internet|lignes? vers/,
  ),
  'invitation command': anyOf(
    /\b(runs?|pastes?|revok\w+) (one|an?|the|its|their)( new| printed)? lines?\b/,
    /\b(unused|invitation) lines?\b|\blines? of (an|the|one|a reusable) invitation|\blines? (has|have) (expired|been revoked)/,
    /Zeile (als root )?aus\b|exécute[rz]?(-y)? (une|la) ligne/,
  ),
  'quorum mark': /before the line\b|vor dem Strich|avant le trait/i,
  // A restricted node has one gate.
  precondition: /(?<![\w/-]|des )gates\b|\b(job['’]s|safety) gate\b/i,
  'maintenance, renewal or access window': anyOf(
    /^(?:(?!(?:maintenance|renewal|access)\s+window).)*?(?<!maintenance\s|renewal\s|access\s|umpire |[/-])\bwindows?\b(?!-)/,
    /\bFenster|\bfenêtres?\b(?! (d’accès|de (maintenance|renouvellement)))|Erneuerungszeitraum|période de renouvellement/,
  ),
  'change freeze': anyOf(
    /\b(a|the) freeze\b|\b(Umpire|work|work on hosts|all jobs|nothing) (is|are|was|starts) frozen|starts frozen/,
    /Aufträge (sind gesperrt|sperren)|\b(un|le) gel\b(?! des)|toutes les tâches sont gelées/,
  ),
  'HA’s state "freeze"': /frozen guests?|guests? (\w+ )?frozen|HA has frozen|eingefroren|invités? (\w+ )?gelé|a gelé/i,
  'grace period': /\ballowances?\b/i,
  'connect through a tunnel': /\bcall(s|ed|ing)? in\b(?! an? )|Knoten melden sich|qui appellent|appelle Umpire/i,
  'allow-list': /\broutine (scripts?|permits?)|Routineskript|scripts? de routine/i,
  // "Service" is only a systemd service.
  Umpire: anyOf(
    /\b(the|this) service\b(?! pve-)/,
    /\b(der|dieser|vom) Dienst\b(?! pve-)|\b(des|dieses) Dienstes/,
    /\b(le|ce|du) service\b(?! pve-)/,
  ),
  Reconcile: /Follow changed nodes|Adapt to a changed|Geänderte Knoten übernehmen|Suivre les changements/i,
  dispositif: /\b(le|les|du|un|son|ses) devices?\b|périphérique de quorum/i,
  voix: /\b(le|du|un|son|ce|les|au|leur) votes?\b/i,
  intégrer: /(vote|voix|cluster) (mis )?en service|mettre en service/i,
  Standby: /Ersatzhost/i,
};

/** The released wording of a permit, and of what every installed gate says. */
const UNCHANGEABLE = /^(no window is open|kind window\n.*)$/s;

const retiredIn = (text: string): string[] => Object.keys(RETIRED).filter((word) => RETIRED[word]?.test(text));

const isProse = (text: string): boolean =>
  text.includes(' ') && !UNCHANGEABLE.test(text) && !/\b(SELECT|FROM|JOIN|WHERE|AS) \w|^\w+\.\w+ /.test(text);

const literalsIn = (path: string, code: string): string[] => {
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isStringLiteralLike(node) || ts.isJsxText(node)) found.push(node.text);
    if (ts.isTemplateExpression(node))
      found.push([node.head, ...node.templateSpans.map(({ literal }) => literal)].map(({ text }) => text).join('X'));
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
  return [...code.matchAll(/\b(?:refuse \w+|fail|^ *echo) (["'].*)/gm)].map(([, said = '']) =>
    said.replace(/\$\{?\w+/g, ''),
  );
};

/** Without code, the titles of tests and the targets of links. Each row of a table counts by itself. */
const paragraphsIn = (markdown: string): string[] =>
  markdown
    .replace(/^```[^]*?^```|`[^`\n]+`|\[[^[\]]*\]\([./]*(test|src)\/[^)]*\)|\]\([^)]*\)/gm, 'X')
    .split(/\n\n|\n(?=\|)/);

describe('one thing has one name', () => {
  it('in everything that the server, the command and the page say', () => {
    const paths = ['src', 'web', 'scripts'].flatMap((folder) =>
      readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' }).map((path) => `${folder}/${path}`),
    );
    const offences = paths
      .filter((path) => /\.(tsx?|sh)$|\/words\/.+\.json$/.test(path))
      .map((path) => ({ path, code: readFileSync(join(ROOT, path), 'utf8') }))
      .flatMap(({ path, code }) =>
        textsIn(path, code).flatMap((text) => retiredIn(text).map((word) => `${path}: say "${word}" in: ${text}`)),
      );
    expect(offences).toEqual([]);
  });

  it('in the README and the manual', () => {
    const pages = readdirSync(join(ROOT, 'docs'), { recursive: true, encoding: 'utf8' }).map((page) => `docs/${page}`);
    const offences = ['README.md', ...pages]
      // That decision is about systemd's instances of a unit.
      .filter((page) => page.endsWith('.md') && !page.includes('/0017-'))
      .flatMap((page) =>
        paragraphsIn(readFileSync(join(ROOT, page), 'utf8')).flatMap((text) =>
          retiredIn(text).map((word) => `${page}: say "${word}" in: ${text}`),
        ),
      );
    expect(offences).toEqual([]);
  });

  it.each([
    ['This customer has its own qnetd instance.', ['qnetd']],
    ['qnetd-Instanz gelöscht', ['qnetd']],
    ['Plan a change…', ['job']],
    ['Toutes les modifications sont gelées.', ['job']],
    ['duo has a bad line to the arbiter.', ['connection']],
    ['Prüfen Sie die Internetleitung.', ['connection']],
    ['Run one line as root on each node.', ['invitation command']],
    ['Exécutez une ligne sur chaque nœud.', ['invitation command']],
    ['The marks before the line must be full.', ['quorum mark']],
    ['The gates are checked again.', ['precondition']],
    ['This needs a window.', ['maintenance, renewal or access window']],
    ['Close the window, or wait until the access window ends.', ['maintenance, renewal or access window']],
    ['Sobald das nächste Fenster geöffnet wird.', ['maintenance, renewal or access window']],
    ['All jobs are frozen.', ['change freeze']],
    ['Release the freeze first.', ['change freeze']],
    ['HA has frozen the guests of pve-2.', ['HA’s state "freeze"']],
    ['It ended within its allowance.', ['grace period']],
    ['pve-1 has called in.', ['connect through a tunnel']],
    ['Signez les scripts de routine.', ['allow-list']],
    ['The service’s log says why.', ['Umpire']],
    ['Der Dienst prüft den Knoten.', ['Umpire']],
    ['Follow changed nodes, or repair', ['Reconcile']],
    ['Le device de quorum ne tourne pas.', ['dispositif']],
    ['Le vote de l’arbitre manque.', ['voix']],
    ['Cluster mis en service', ['intégrer']],
    ['Ersatzhost nicht bereit', ['Standby']],
    ['Add this line to authorized_keys.', []],
    ['Install the gate, and test it.', []],
    ['This needs an access window, but no window is open.', []],
    ['Run "umpire window", or delete /etc/umpire-gate/no-windows.', []],
    ['The job is frozen. It also stays so during a change freeze.', []],
    ['The service pve-cluster is not running. Remove the system service.', []],
    ['The job `retire-instance` empties `instances`.', []],
    ['The node missed a change of corosync.conf.', []],
  ])('"%s" should say %j', (text, words) => {
    expect(retiredIn(text)).toEqual(words);
  });
});
