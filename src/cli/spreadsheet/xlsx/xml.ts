import { SaxesParser } from 'saxes';
import { wrongUsage, type Stop } from '../../exit.ts';

export const damaged = (): Stop => wrongUsage('The workbook is damaged. Open it, and save it again.');

/** For a call of a library, which throws if it cannot read what it is given. */
export const orDamaged = <T>(read: () => T): T => {
  try {
    return read();
  } catch {
    throw damaged();
  }
};

/** Names are without their prefix: libraries choose their own, and Excel's extensions repeat the usual elements with another. */
export interface Element {
  readonly name: string;
  readonly attributes: ReadonlyMap<string, string>;
  readonly children: Element[];
  text: string;
}

const MAX_DEPTH = 100;
/** Of one wanted element. A row has up to 16,384 cells. */
const MAX_DESCENDANTS = 200_000;
const CHUNK_LENGTH = 65_536;
/** What these hold stands in their place, for a reader that knows no extensions. */
const WRAPPERS = new Set(['AlternateContent', 'Fallback']);

const localName = (name: string): string => name.slice(name.indexOf(':') + 1);

/**
 * Goes through a document, and stores only a few wanted elements at a time. A whole worksheet as a tree would exceed the limit on memory.
 * @param wanted each as "parent/name", or "/name" for the root
 * @throws Stop if the document is not well formed
 */
export function* elementsIn(xml: string, ...wanted: readonly string[]): Generator<Element> {
  const open: string[] = [];
  const building: Element[] = [];
  const finished: Element[] = [];
  let descendants = 0;
  const addText = (text: string): void => {
    const current = building.at(-1);
    if (current) current.text += text;
  };
  const parser = new SaxesParser();
  parser.on('text', addText);
  parser.on('cdata', addText);
  parser.on('opentag', (tag) => {
    const name = localName(tag.name);
    const parent = building.at(-1);
    if (parent || wanted.includes(`${open.findLast((one) => !WRAPPERS.has(one)) ?? ''}/${name}`)) {
      const attributes = new Map(Object.entries(tag.attributes).map(([key, value]) => [localName(key), value]));
      const element: Element = { name, attributes, children: [], text: '' };
      descendants = parent ? descendants + 1 : 0;
      parent?.children.push(element);
      building.push(element);
    }
    if (open.push(name) > MAX_DEPTH || descendants > MAX_DESCENDANTS) throw damaged();
  });
  parser.on('closetag', () => {
    open.pop();
    const closed = building.pop();
    if (closed && building.length === 0) finished.push(closed);
  });
  for (let at = 0; at < xml.length; at += CHUNK_LENGTH) {
    orDamaged(() => parser.write(xml.slice(at, at + CHUNK_LENGTH)));
    yield* finished.splice(0);
  }
  orDamaged(() => parser.close());
}

export const childOf = (element: Element | undefined, name: string): Element | undefined =>
  element?.children.find((child) => child.name === name);

export const childrenOf = (element: Element, name: string): Element[] =>
  element.children.filter((child) => child.name === name);

export const isSet = (element: Element, attribute: string): boolean =>
  ['1', 'true'].includes(element.attributes.get(attribute) ?? '');

export const numberIn = (element: Element, attribute: string, otherwise = NaN): number =>
  Number(element.attributes.get(attribute) ?? otherwise);
