import { posix } from 'node:path';
import AdmZip from 'adm-zip';
import { savedText } from '../../../kernel/saved-text.ts';
import { wrongUsage } from '../../exit.ts';
import { otherKind } from '../file-kinds.ts';
import type { SheetTable } from '../table.ts';
import { storedSheetIn } from './stored-sheet.ts';
import { richTextOf, stylesIn, type RichText, type Styles } from './styles.ts';
import { worksheetTable } from './worksheet.ts';
import { damaged, elementsIn, isSet, orDamaged, type Element } from './xml.ts';

/** By a part that only they have. */
const OTHER_KINDS: readonly (readonly [RegExp, string])[] = [
  [/^content\.xml$/, 'an OpenDocument file (.ods)'],
  [/^xl\/workbook\.bin$/, 'a binary Excel workbook (.xlsb)'],
  [/^index(\/.*\.iwa|\.zip)$/, 'a document of Apple Numbers'],
  [/^word\/document\.xml$/, 'a Word document'],
];

export interface Tab {
  readonly name: string;
  readonly isHidden: boolean;
  /** undefined for one that holds only a chart or macros. */
  readonly part: string | undefined;
}

/** How a part refers to another, or to an address. */
interface Relation {
  readonly id: string;
  readonly type: string;
  readonly target: string;
}

const MAX_UNPACKED_BYTES = 32 * 1024 * 1024;
const MAX_PARTS = 5_000;

const keyOf = (name: string): string => name.replaceAll('\\', '/').toLowerCase();

/** A ZIP file. Only the parts that are asked for are unpacked. The library verifies their checksums and the sizes that they state. */
class Archive {
  private readonly entries: ReadonlyMap<string, AdmZip.IZipEntry>;

  constructor(bytes: Uint8Array) {
    const zip = orDamaged(() => new AdmZip(Buffer.from(bytes)));
    const entries = zip.getEntryCount() > MAX_PARTS ? null : orDamaged(() => zip.getEntries());
    if (!entries || entries.reduce((sum, { header }) => sum + header.size, 0) > MAX_UNPACKED_BYTES)
      throw wrongUsage(
        'The workbook has more than 32 MiB or 5,000 parts when it is unpacked. Copy the list into a new one.',
      );
    this.entries = new Map(entries.map((entry) => [keyOf(entry.entryName), entry]));
    if (entries.length === 0 || this.entries.size < entries.length) throw damaged();
  }

  /** In lower case. */
  get names(): string[] {
    return [...this.entries.keys()];
  }

  has(name: string): boolean {
    return this.entries.has(keyOf(name));
  }

  textOf(name: string): string {
    const entry = this.entries.get(keyOf(name));
    if (!entry) throw damaged();
    return savedText(orDamaged(() => entry.getData()));
  }
}

const relationsOf = (archive: Archive, part: string): Relation[] => {
  const folder = posix.dirname(part);
  const name = posix.join(folder, '_rels', `${posix.basename(part)}.rels`);
  if (!archive.has(name)) return [];
  return Array.from(elementsIn(archive.textOf(name), 'Relationships/Relationship'), ({ attributes }) => {
    const type = posix.basename(attributes.get('Type') ?? '');
    const given = attributes.get('Target') ?? '';
    const target = type === 'hyperlink' ? given : posix.resolve('/', folder, given.replaceAll('\\', '/')).slice(1);
    return { id: attributes.get('Id') ?? '', type, target };
  });
};

const requireWorkbook = (archive: Archive): void => {
  const { names } = archive;
  const kind = OTHER_KINDS.find(([pattern]) => names.some((name) => pattern.test(name)))?.[1];
  if (kind) throw otherKind(kind);
  if (!archive.has('[Content_Types].xml')) throw otherKind('a ZIP archive');
};

const tabOf = ({ attributes }: Element, relations: readonly Relation[]): Tab => {
  const relation = relations.find(({ id }) => id === attributes.get('id'));
  const isHidden = /hidden/i.test(attributes.get('state') ?? '');
  // A module of macros has no part.
  if (!relation && !isHidden && attributes.get('id') !== '') throw damaged();
  return {
    name: attributes.get('name') ?? '',
    isHidden,
    part: relation?.type === 'worksheet' ? relation.target : undefined,
  };
};

/** An .xlsx file. */
export class Workbook {
  readonly tabs: readonly Tab[];
  private readonly archive: Archive;
  private readonly texts: readonly RichText[];
  private readonly styles: Styles;
  private readonly isStale: boolean;
  private readonly epoch: number;

  constructor(bytes: Uint8Array) {
    const archive = new Archive(bytes);
    requireWorkbook(archive);
    const main = relationsOf(archive, '').find(({ type }) => type === 'officeDocument')?.target ?? 'xl/workbook.xml';
    const relations = relationsOf(archive, main);
    const partOf = (kind: string): string => {
      const part = relations.find(({ type }) => type === kind)?.target ?? `xl/${kind}.xml`;
      return (archive.has(part) && archive.textOf(part)) || '<none/>';
    };
    const elements = [...elementsIn(archive.textOf(main), 'sheets/sheet', 'workbook/workbookPr', 'workbook/calcPr')];
    const says = (attribute: string): boolean => elements.some((element) => isSet(element, attribute));
    this.archive = archive;
    this.tabs = elements.filter(({ name }) => name === 'sheet').map((sheet) => tabOf(sheet, relations));
    this.texts = Array.from(elementsIn(partOf('sharedStrings'), 'sst/si'), richTextOf);
    this.styles = stylesIn(partOf('styles'));
    this.isStale = says('fullCalcOnLoad');
    this.epoch = says('date1904') ? Date.UTC(1904, 0, 1) : Date.UTC(1899, 11, 30);
  }

  tableOf({ name, part }: Tab): SheetTable {
    if (part === undefined) return { unit: 'row', rows: [] };
    const { archive, texts, styles, isStale, epoch } = this;
    const sheet = storedSheetIn(archive.textOf(part), name, texts);
    const relations = relationsOf(archive, part);
    const tables = relations
      .filter(({ type, target }) => type === 'table' && archive.has(target))
      .flatMap(({ target }) => [...elementsIn(archive.textOf(target), '/table')]);
    const targets = new Map(relations.map(({ id, target }) => [id, target]));
    return worksheetTable({ sheet, styles, tables, targets, isStale, epoch });
  }
}
