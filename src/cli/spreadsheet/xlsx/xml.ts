import { damaged } from './damaged.ts';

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

const TAG = /<(\/?)([^\s<>/="'!?]+)((?:\s+[^\s<>/="']+\s*=\s*(?:"[^"<]*"|'[^'<]*')){0,500})\s*(\/?)>/y;
const ATTRIBUTE = /\s([^\s=]+)\s*=\s*(?:"([^"]*)"|'([^']*)')/g;
const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };
/** A document type is not among these, so there are no entities to expand. */
const NOT_TAGS = [
  ['<![CDATA[', ']]>'],
  ['<!--', '-->'],
  ['<?', '?>'],
] as const;
/** What these hold stands in their place, for a reader that knows no extensions. */
const WRAPPERS = new Set(['AlternateContent', 'Fallback']);
const NO_ATTRIBUTES: ReadonlyMap<string, string> = new Map();

const localName = (name: string): string => name.slice(name.indexOf(':') + 1);

const unescaped = (text: string): string =>
  text.includes('&')
    ? text.replace(/&(?:(amp|lt|gt|quot|apos)|#(\d+|x[\da-fA-F]+));/g, (_, name?: string, code?: string) => {
        if (name) return ENTITIES[name] ?? '';
        if (Number(`0${code}`) > 0x10_ffff) throw damaged();
        return String.fromCodePoint(Number(`0${code}`));
      })
    : text;

const attributesIn = (text: string): ReadonlyMap<string, string> => {
  if (text === '') return NO_ATTRIBUTES;
  const attributes = new Map<string, string>();
  for (let found; (found = ATTRIBUTE.exec(text));)
    attributes.set(localName(found[1] ?? ''), unescaped(found[2] ?? found[3] ?? ''));
  return attributes;
};

/**
 * Goes through a document, and stores only one wanted element at a time.
 * @param wanted each as "parent/name", or "/name" for the root
 * @throws Stop if the document is not well formed
 */
export function* elementsIn(xml: string, ...wanted: readonly string[]): Generator<Element> {
  const open: string[] = [];
  const building: Element[] = [];
  let descendants = 0;
  let hasRoot = false;
  for (let at = 0, start; (start = xml.indexOf('<', at)) >= 0;) {
    const current = building.at(-1);
    if (current && start > at) current.text += unescaped(xml.slice(at, start));
    TAG.lastIndex = start;
    const tag = TAG.exec(xml);
    if (!tag) {
      const [opening, closing] = NOT_TAGS.find(([text]) => xml.startsWith(text, start)) ?? [];
      const end = opening ? xml.indexOf(closing ?? '', start + opening.length) : -1;
      if (end < 0) throw damaged();
      if (current && opening === '<![CDATA[') current.text += xml.slice(start + opening.length, end);
      at = end + (closing?.length ?? 0);
      continue;
    }
    at = start + tag[0].length;
    const name = localName(tag[2] ?? '');
    if (!tag[1]) {
      if (current || wanted.includes(`${open.findLast((one) => !WRAPPERS.has(one)) ?? ''}/${name}`)) {
        const element: Element = { name, attributes: attributesIn(tag[3] ?? ''), children: [], text: '' };
        descendants = current ? descendants + 1 : 0;
        current?.children.push(element);
        building.push(element);
      }
      if (open.push(name) > MAX_DEPTH || descendants > MAX_DESCENDANTS) throw damaged();
      hasRoot = true;
    }
    if (tag[1] || tag[4]) {
      if (open.pop() !== name) throw damaged();
      const closed = building.pop();
      if (closed && building.length === 0) yield closed;
    }
  }
  if (open.length > 0 || !hasRoot) throw damaged();
}

export const childOf = (element: Element | undefined, name: string): Element | undefined =>
  element?.children.find((child) => child.name === name);

export const childrenOf = (element: Element, name: string): Element[] =>
  element.children.filter((child) => child.name === name);

export const isSet = (element: Element, attribute: string): boolean =>
  ['1', 'true'].includes(element.attributes.get(attribute) ?? '');

export const numberIn = (element: Element, attribute: string, otherwise = NaN): number =>
  Number(element.attributes.get(attribute) ?? otherwise);
