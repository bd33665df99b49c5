import { strToU8, strFromU8, unzipSync, zipSync } from 'fflate';
import { Stop } from '../../../src/cli/exit.ts';
import { headingsOf } from '../../../src/cli/spreadsheet/columns.ts';
import { textsOf } from '../../../src/cli/spreadsheet/table.ts';
import { Workbook } from '../../../src/cli/spreadsheet/xlsx/workbook.ts';
import { rawWorkbook, SAVED_AT, SHEET } from '../../unit/cli/workbooks.ts';
import { mutatedBytes } from '../mutate-bytes.ts';
import { mutatedText, textSeeds } from '../mutate-text.ts';
import { below, firstViolation, pick, type Target } from '../target.ts';

const INTACT = rawWorkbook(
  [
    ['Customer', 'Proxmox', '', 'Backup'],
    ['', 'Hostname', 'IP', 'IP'],
    [
      ['t="s"', '<v>0</v>'],
      ['t="str"', '<f t="shared" si="0">HYPERLINK(C3)</f><v>a</v>'],
      '192.0.2.11',
      ['s="2"', '<v>4</v>'],
    ],
    [['t="b" s="1"', '<v>1</v>'], ['', '<f t="array" ref="B4:B5">A1</f><v>0</v>'], '192.0.2.21'],
  ],
  {
    after: `<mergeCells><mergeCell ref="B1:C1"/></mergeCells><hyperlinks><hyperlink ref="C3" r:id="r0"/></hyperlinks><conditionalFormatting sqref="A3:C9 D3"><cfRule type="expression" dxfId="0"><formula>$D3>1</formula></cfRule><cfRule type="duplicateValues" dxfId="0"/></conditionalFormatting>`,
    texts: '<si><t>M&#252;ller </t><r><rPr><strike/></rPr><t><![CDATA[AG]]></t></r></si>',
    styles: '<dxfs><dxf><font><strike/></font></dxf></dxfs>',
    relations: [['hyperlink', 'https://pve.example:8006']],
    other: [['gone']],
  },
);
const PARTS = unzipSync(INTACT);
/** With a line for each element, so that the mutations find them. */
const XML = textSeeds(
  Object.values(PARTS).map((bytes) => strFromU8(bytes).replaceAll('><', '>\n<')),
  ['<!--', '<![CDATA[', '<!DOCTYPE', '&#x110000;', 'r="A0"', 'ref="A:XFD"', 'hidden="1"'],
);

const workbook: Target<Uint8Array, string[] | null> = {
  name: 'workbook',
  weight: 0.5,
  draw: (chance) => {
    const way = below(3, chance);
    if (way === 0) return mutatedBytes(INTACT, chance, [INTACT]);
    const name = way === 1 ? SHEET : pick(Object.keys(PARTS), chance);
    const xml = mutatedText(XML.texts[Object.keys(PARTS).indexOf(name)] ?? '', chance, XML).slice(0, 20_000);
    return zipSync({ ...PARTS, [name]: strToU8(xml) }, { level: 0, mtime: SAVED_AT });
  },
  read: (bytes) => {
    try {
      const opened = new Workbook(bytes);
      const tables = opened.tabs.map((tab) => opened.tableOf(tab));
      for (const table of tables) headingsOf(table, new Map());
      return tables.flatMap(({ rows }) => rows.flatMap(textsOf));
    } catch (thrown) {
      if (thrown instanceof Stop) return null;
      throw thrown;
    }
  },
  takes: (texts) => texts !== null,
  judge: (bytes, texts) =>
    firstViolation([
      'an address is not in the file',
      () =>
        (texts ?? [])
          .filter((text) => /^\d+(\.\d+){3}$/.test(text) && !/^192\.0\.2\.[12]1$/.test(text))
          .every((address) =>
            Buffer.from(bytes)
              .toString()
              .replace(/[^!-~]/g, '')
              .includes(address),
          ),
    ]),
};

export const workbookTargets: readonly Target[] = [workbook];
