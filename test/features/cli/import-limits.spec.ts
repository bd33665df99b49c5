/** @module-tag thorough */
import { afterAll, beforeAll, expect, it } from 'vitest';
import { User, type Ran } from '../../cli/user.ts';
import { edited, SHEET, withRows, workbook } from '../../unit/cli/workbooks.ts';
import { ADMIN_TOKEN, startApp, type TestApp } from '../app.ts';

const LIST = {
  rows: [
    ['Customer', 'Address'],
    ['A', '10.0.0.1'],
  ],
};

let app: TestApp;
beforeAll(async () => {
  app = await startApp();
});
afterAll(() => app.close());

const check = async (bytes: Uint8Array): Promise<Ran> => {
  using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
  return await user.run('import', user.file('list.xlsx', bytes), '--check', '--csv');
};

it('umpire import reads a workbook with 20,000 rows within its limits', async () => {
  const cell = (text: string): string => `<c t="inlineStr" s="0"><is><t>${text}</t></is></c>`;
  const rows = Array.from({ length: 19_998 }, (_, at) => {
    const texts = [`Customer ${at}`, `pve-${at}.example`, ...Array.from({ length: 8 }, () => `note ${at}`)];
    return `<row>${texts.map(cell).join('')}</row>`;
  });
  const { exitCode, out, err } = await check(withRows(rows.join(''), await workbook(LIST)));
  expect([exitCode, err]).toEqual([0, expect.stringContaining('"Address" is the address')]);
  expect(out.trim().split('\n')).toHaveLength(20_000);
});

it.each([
  ['elements that mean nothing', 'xl/sharedStrings.xml', '</sst>', '<a/>'.repeat(7e6)],
  ['widths of all columns', SHEET, '<sheetData>', `<cols>${'<col min="1" max="16384" width="9"/>'.repeat(8e5)}</cols>`],
])('umpire import reads a small workbook that is full of %s', async (_, part, before, added) => {
  const bytes = edited(await workbook(LIST), part, (xml) => xml.replace(before, added + before));
  expect(await check(bytes)).toMatchObject({ exitCode: 0, out: expect.stringContaining('10.0.0.1') });
});

const manyCells = (file: Uint8Array): Uint8Array =>
  withRows(`<row>${'<c><v>1</v></c>'.repeat(110)}</row>`.repeat(19_000), file);

const manyTabsOfOnePart = (file: Uint8Array): Uint8Array =>
  edited(withRows('<a/>'.repeat(7e6), file), 'xl/workbook.xml', (xml) =>
    xml.replace(/<sheet [^>]*>/, (tab) => tab.repeat(100)),
  );

it.each([
  ['400 MiB of memory', manyCells],
  ['10 s of processor time', manyTabsOfOnePart],
])('umpire import refuses a small workbook that would take more than %s', async (limit, enlarge) => {
  const bytes = enlarge(await workbook(LIST));
  expect(bytes.length).toBeLessThan(500_000);
  expect(await check(bytes)).toMatchObject({ exitCode: 2, err: expect.stringContaining(`takes more than ${limit}.`) });
});
