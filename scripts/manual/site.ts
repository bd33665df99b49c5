import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { capitalised } from '../../src/kernel/capitalised.ts';
import { MANUAL_PATH } from '../../src/kernel/manual.ts';
import { addressOf, escaped, render } from './render.ts';

const FRONT_PAGE = 'README.md';
const FONT = 'node_modules/@fontsource-variable/source-sans-3/files/source-sans-3-latin-wght-normal.woff2';

interface Chapter {
  readonly title: string;
  readonly pages: readonly string[];
}

/** The rows of the README's table "How do I…". A page belongs to the first row that links to it. */
const chaptersOf = (readme: string): Chapter[] => {
  const seen = new Set<string>();
  const rows = [...readme.matchAll(/^\| (\w[^|]*) \| (.*) \|$/gm)].map(([, title = '', links = '']) => {
    const linked = new Set([...links.matchAll(/\]\(([^)#]+)/g)].map(([, page = '']) => page));
    const pages = [...linked].filter((page) => !seen.has(page));
    for (const page of pages) seen.add(page);
    return { title: capitalised(title), pages };
  });
  return [{ title: 'Start', pages: [FRONT_PAGE, 'docs/tutorial.md'] }, ...rows];
};

const pageOf = (title: string, contents: string, body: string): string => `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title} · Umpire manual</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="${MANUAL_PATH}manual.css">
<script src="${MANUAL_PATH}theme.js"></script>
</head>
<body>
<header><a href="${MANUAL_PATH}"><strong>Umpire manual</strong></a><a class="to-contents" href="#contents">Contents</a><a href="/">Dashboard</a></header>
<main>
${body}</main>
<nav id="contents" aria-label="Contents">
${contents}
</nav>
</body>
</html>
`;

/** Every file that the service serves below `/manual/`, by its path there. */
export const manualSite = (project: string): Map<string, string | Buffer> => {
  const read = (file: string): Buffer => readFileSync(join(project, file));
  const documents = globSync('docs/**/*.*', { cwd: project }).filter((file) => !file.startsWith('docs/decisions/'));
  const files = [FRONT_PAGE, 'CHANGELOG.md', ...documents];
  const texts = new Map(files.filter((file) => file.endsWith('.md')).map((file) => [file, read(file).toString()]));
  const titleOf = (page: string): string =>
    page === FRONT_PAGE ? 'Overview' : escaped(/^# (.+)/.exec(texts.get(page) ?? '')?.[1] ?? page);
  const chapters = chaptersOf(texts.get(FRONT_PAGE) ?? '');
  const contentsFor = (current: string): string => {
    const linkTo = (page: string): string =>
      `<a href="${addressOf(page)}"${page === current ? ' aria-current="page"' : ''}>${titleOf(page)}</a>`;
    return chapters.map(({ title, pages }) => `<div><h2>${title}</h2>${pages.map(linkTo).join('')}</div>`).join('\n');
  };
  const entryOf = (file: string): [string, string | Buffer] => {
    const path = addressOf(file).slice(MANUAL_PATH.length);
    const text = texts.get(file);
    if (text === undefined) return [path, read(file)];
    return [`${path || 'index'}.html`, pageOf(titleOf(file), contentsFor(file), render(file, text, files))];
  };
  return new Map([
    ...files.map(entryOf),
    ['manual.css', Buffer.concat([read('web/style/frame.css'), read('web/manual/manual.css')])],
    ['theme.js', read('web/manual/theme.js')],
    ['source-sans-3.woff2', read(FONT)],
  ]);
};
