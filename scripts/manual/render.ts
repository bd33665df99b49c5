import { posix } from 'node:path';
import { Marked, Renderer, type Tokens } from 'marked';
import { MANUAL_PATH, manualPathOf } from '../../src/kernel/manual.ts';

/** GitHub's anchor of a heading, so that the same links work there and here. */
export const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');

export const escaped = (text: string): string => text.replace(/[&<>"]/g, (letter) => `&#${letter.charCodeAt(0)};`);

/** @param file relative to the project */
export const addressOf = (file: string): string =>
  file === 'README.md' ? MANUAL_PATH : manualPathOf(file.replace(/^docs\//, '').replace('CHANGELOG', 'changelog'));

/**
 * Turns a page into HTML. A link to a file that the manual does not have, such as source code, becomes plain text.
 * @param files all files of the manual
 */
export const render = (file: string, markdown: string, files: readonly string[]): string => {
  const targetOf = (link: string): string | null => {
    if (/^(https:|#)/.test(link)) return link;
    const [path = '', anchor] = link.split('#');
    const target = posix.join(posix.dirname(file), path);
    return files.includes(target) ? `${addressOf(target)}${anchor ? `#${anchor}` : ''}` : null;
  };
  const anchors: string[] = [];
  const renderer = new Renderer();
  renderer.heading = ({ depth, text, tokens }: Tokens.Heading): string => {
    const anchor = anchorOf(text);
    const repeats = anchors.filter((earlier) => earlier === anchor).length;
    anchors.push(anchor);
    const id = repeats === 0 ? anchor : `${anchor}-${repeats}`;
    return `<h${depth} id="${id}"><a href="#${id}">${renderer.parser.parseInline(tokens)}</a></h${depth}>\n`;
  };
  renderer.link = ({ href, tokens }: Tokens.Link): string => {
    const [target, text] = [targetOf(href), renderer.parser.parseInline(tokens)];
    return target === null ? text : `<a href="${escaped(target)}">${text}</a>`;
  };
  renderer.image = ({ href, text }: Tokens.Image): string =>
    `<img src="${escaped(targetOf(href) ?? href)}" alt="${escaped(text)}">`;
  // Pages have no HTML except comments, so `<name>` is a placeholder.
  renderer.html = ({ text }: Tokens.HTML | Tokens.Tag): string => (text.startsWith('<!--') ? '' : escaped(text));
  // What scrolls must be reachable with the keyboard.
  return new Marked()
    .parse(markdown, { renderer, async: false })
    .replaceAll('<pre>', '<pre tabindex="0">')
    .replaceAll('<table>', '<div class="scrolls" tabindex="0"><table>')
    .replaceAll('</table>', '</table></div>');
};
